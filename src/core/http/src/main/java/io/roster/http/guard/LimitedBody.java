package io.roster.http.guard;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;

import org.springframework.http.ProblemDetail;

/**
 * A request whose body can be read up to a limit, and only while there is memory for it:
 * a body is in memory until its request is served, and its sender may take any time. The
 * beginning of a body is not counted, so that ordinary requests are never refused.
 * Closing gives the memory back.
 */
public final class LimitedBody extends HttpServletRequestWrapper implements AutoCloseable {

	/** The attribute with the problem, where reading was refused. */
	public static final String REFUSED = LimitedBody.class.getName() + ".refused";

	/** More bytes than nearly every request has. */
	public static final int UNCOUNTED = 8 * 1024;

	private final long limit;

	private final Semaphore memory;

	private long read;

	private int taken;

	/**
	 * Limits a body.
	 * @param request the request
	 * @param limit how many bytes the body may have
	 * @param memory a permit for each byte that all large bodies together may have
	 */
	public LimitedBody(HttpServletRequest request, long limit, Semaphore memory) {
		super(request);
		this.limit = limit;
		this.memory = memory;
	}

	@Override
	public ServletInputStream getInputStream() throws IOException {
		return new Counted(super.getInputStream());
	}

	@Override
	public BufferedReader getReader() throws IOException {
		String encoding = getCharacterEncoding();
		return new BufferedReader(new InputStreamReader(getInputStream(),
				(encoding != null) ? Charset.forName(encoding) : StandardCharsets.UTF_8));
	}

	private void count(int bytes) throws IOException {
		if (bytes <= 0) {
			return;
		}
		this.read += bytes;
		if (this.read > this.limit) {
			throw refuse(AccessProblem.BODY_TOO_LARGE
				.because("The body has more than the %d bytes that are allowed.".formatted(this.limit)));
		}
		if (this.read > UNCOUNTED) {
			if (!this.memory.tryAcquire(bytes)) {
				throw refuse(AccessProblem.TOO_MANY_BODIES.because("Other large bodies fill the memory for them."));
			}
			this.taken += bytes;
		}
	}

	private IOException refuse(ProblemDetail problem) {
		setAttribute(REFUSED, problem);
		return new IOException(problem.getTitle());
	}

	@Override
	public void close() {
		this.memory.release(this.taken);
		this.taken = 0;
	}

	private final class Counted extends ServletInputStream {

		private final ServletInputStream body;

		Counted(ServletInputStream body) {
			this.body = body;
		}

		@Override
		public int read() throws IOException {
			int next = this.body.read();
			count((next >= 0) ? 1 : 0);
			return next;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			int count = this.body.read(bytes, offset, length);
			count(count);
			return count;
		}

		@Override
		public int available() throws IOException {
			return this.body.available();
		}

		@Override
		public boolean isFinished() {
			return this.body.isFinished();
		}

		@Override
		public boolean isReady() {
			return this.body.isReady();
		}

		@Override
		public void setReadListener(ReadListener listener) {
			this.body.setReadListener(listener);
		}

		@Override
		public void close() throws IOException {
			this.body.close();
		}

	}

}
