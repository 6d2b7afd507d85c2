package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;

/**
 * A served request that tells its attempt when something of its body has been read, and
 * so cannot be sent once more. If its client has gone, no instance is to blame for that.
 */
final class ObservedServletRequest extends HttpServletRequestWrapper {

	private final Attempt attempt;

	ObservedServletRequest(HttpServletRequest request, Attempt attempt) {
		super(request);
		this.attempt = attempt;
	}

	@Override
	public ServletInputStream getInputStream() throws IOException {
		return new ObservedInput(super.getInputStream());
	}

	private final class ObservedInput extends ServletInputStream {

		private final ServletInputStream input;

		ObservedInput(ServletInputStream input) {
			this.input = input;
		}

		@Override
		public int read() throws IOException {
			return observed(this.input::read);
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			return observed(() -> this.input.read(bytes, offset, length));
		}

		private int observed(Attempt.Sending<Integer> reading) throws IOException {
			ObservedServletRequest.this.attempt.consumed = true;
			ObservedServletRequest.this.attempt.awaitsBody = true;
			try {
				int result = reading.send();
				ObservedServletRequest.this.attempt.awaitsBody = result >= 0 && !isFinished();
				return result;
			}
			catch (IOException ex) {
				ObservedServletRequest.this.attempt.endedElsewhere(ex);
				throw ex;
			}
		}

		@Override
		public boolean isFinished() {
			return this.input.isFinished();
		}

		@Override
		public boolean isReady() {
			return this.input.isReady();
		}

		@Override
		public void setReadListener(ReadListener listener) {
			this.input.setReadListener(listener);
		}

	}

}
