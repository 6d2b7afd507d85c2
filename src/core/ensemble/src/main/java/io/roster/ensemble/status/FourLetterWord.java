package io.roster.ensemble.status;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

import org.jspecify.annotations.Nullable;

/**
 * ZooKeeper's four-letter words over the client port. Each is a connection of its own,
 * which the server closes after its answer.
 */
final class FourLetterWord {

	/** What a member says that runs but has found no leader. */
	private static final String NOT_SERVING = "not currently serving requests";

	private static final String NOT_ALLOWED = "is not executed because it is not in the whitelist";

	private static final int MAX_ANSWER = 1 << 20;

	private FourLetterWord() {
	}

	/**
	 * Asks, and blocks until the answer is there.
	 * @param address the member
	 * @param word the four letters
	 * @param deadline when to give up, by {@link System#nanoTime()}
	 * @param tls gives the trusted certificates, and perhaps a key, for a member that
	 * requires TLS; null for others
	 * @return the answer
	 * @throws IOException if there is none in time
	 */
	static Answer ask(MemberAddress address, String word, long deadline, @Nullable Supplier<SSLContext> tls)
			throws IOException {
		try {
			return askOnce(address, word, deadline, tls);
		}
		catch (SSLException | SocketException ex) {
			if (tls == null || ex instanceof ConnectException || ex.getCause() instanceof CertificateException) {
				throw ex;
			}
			return askWithoutTls(address, word, deadline, ex);
		}
	}

	/**
	 * While an ensemble changes to TLS, some members do not offer it yet. The words have
	 * no secret.
	 */
	private static Answer askWithoutTls(MemberAddress address, String word, long deadline, IOException withTls)
			throws IOException {
		try {
			Answer answer = askOnce(address, word, deadline, null);
			// A member that requires TLS sends nothing, or an alert.
			if (!answer.text().isEmpty() && Character.isLetter(answer.text().charAt(0))) {
				return answer;
			}
		}
		catch (IOException ex) {
			withTls.addSuppressed(ex);
		}
		throw withTls;
	}

	private static Answer askOnce(MemberAddress address, String word, long deadline, @Nullable Supplier<SSLContext> tls)
			throws IOException {
		try (Socket socket = new Socket()) {
			socket.connect(address.resolve(), remainingMillis(deadline));
			if (tls == null) {
				return ask(socket, word, deadline);
			}
			socket.setSoTimeout(remainingMillis(deadline));
			try (SSLSocket encrypted = encrypt(socket, address, tls.get())) {
				return ask(encrypted, word, deadline);
			}
		}
	}

	private static Answer ask(Socket socket, String word, long deadline) throws IOException {
		socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
		socket.getOutputStream().flush();
		ByteArrayOutputStream answer = new ByteArrayOutputStream();
		byte[] buffer = new byte[4096];
		while (answer.size() < MAX_ANSWER) {
			socket.setSoTimeout(remainingMillis(deadline));
			int read = socket.getInputStream().read(buffer);
			if (read < 0) {
				break;
			}
			answer.write(buffer, 0, read);
		}
		return new Answer(answer.toString(StandardCharsets.UTF_8));
	}

	private static SSLSocket encrypt(Socket socket, MemberAddress address, SSLContext context) throws IOException {
		SSLSocket encrypted = (SSLSocket) context.getSocketFactory()
			.createSocket(socket, address.host(), address.port(), true);
		SSLParameters parameters = encrypted.getSSLParameters();
		parameters.setEndpointIdentificationAlgorithm("HTTPS");
		encrypted.setSSLParameters(parameters);
		return encrypted;
	}

	private static int remainingMillis(long deadline) throws SocketTimeoutException {
		long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
		if (millis < 1) {
			throw new SocketTimeoutException("No answer in time");
		}
		return (int) Math.min(millis, Integer.MAX_VALUE);
	}

	/**
	 * What came back.
	 *
	 * @param text all of it
	 */
	record Answer(String text) {

		boolean isServing() {
			return !this.text.contains(NOT_SERVING);
		}

		boolean isAllowed() {
			return !this.text.contains(NOT_ALLOWED);
		}

		boolean isUseful() {
			return isServing() && isAllowed() && !this.text.isBlank();
		}

	}

}
