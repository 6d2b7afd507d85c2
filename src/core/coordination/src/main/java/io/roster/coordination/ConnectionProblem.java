package io.roster.coordination;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Objects;
import java.util.function.IntPredicate;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

import org.apache.zookeeper.client.ConnectStringParser;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out why a client gets no connection although servers listen: TLS on one side
 * alone, or a certificate. ZooKeeper's client does not tell. So this opens a connection
 * of its own to each server, and blocks for some seconds if the servers are silent.
 */
public final class ConnectionProblem {

	private static final Logger logger = LoggerFactory.getLogger(ConnectionProblem.class);

	private static final int TIMEOUT = 2_000;

	/** "This ZooKeeper instance is not currently serving requests". */
	private static final char NOT_SERVING = 'T';

	private static final String SETTING = "roster.zookeeper.ssl.bundle";

	private final InetSocketAddress server;

	private final @Nullable ClientTls tls;

	private ConnectionProblem(InetSocketAddress server, @Nullable ClientTls tls) {
		this.server = server;
		this.tls = tls;
	}

	/**
	 * Asks the servers one after the other, until one has a problem with TLS.
	 * @param connectString the servers
	 * @param tls how the client encrypts its connections; {@code null} if it does not
	 * @return what is wrong, and which setting to correct, without a full stop;
	 * {@code null} if no server has a problem with TLS
	 */
	public static @Nullable String find(String connectString, @Nullable ClientTls tls) {
		return new ConnectStringParser(connectString).getServerAddresses()
			.stream()
			.map((server) -> new ConnectionProblem(server, tls).find())
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	private @Nullable String find() {
		if (this.tls != null) {
			return findWithTls(this.tls);
		}
		return (isSilent() && speaksTls()) ? at("accepts only TLS, and this process uses none. Set " + SETTING
				+ " to the name of an SSL bundle that trusts ZooKeeper's certificate") : null;
	}

	private @Nullable String findWithTls(ClientTls settings) {
		SSLContext context;
		try {
			context = settings.contexts().get();
		}
		catch (RuntimeException ex) {
			return "The keys or certificates for TLS with ZooKeeper cannot be used (" + ex.getMessage() + "). Correct "
					+ settings.setting();
		}
		try {
			greet(context, settings);
			return null;
		}
		catch (IOException ex) {
			return explain(ex, settings);
		}
	}

	private @Nullable String explain(IOException failure, ClientTls settings) {
		String message = String.valueOf(failure.getMessage());
		if (has(failure, CertificateExpiredException.class) || has(failure, CertificateNotYetValidException.class)) {
			return at("has a certificate that is not valid now (" + deepest(failure)
					+ "). Renew the certificate of the server");
		}
		if (message.contains("No subject alternative") || message.contains("No name matching")) {
			return at("has a certificate for another host (" + message
					+ "). Connect to a name in the certificate (spring.cloud.zookeeper.connect-string), or renew the certificate");
		}
		if (has(failure, CertificateException.class)) {
			return at("has a certificate that this process does not trust (" + message
					+ "). Correct the trusted certificates of " + settings.setting());
		}
		if (message.contains("certificate") || message.contains("unknown_ca")) {
			return at("refuses the certificate of this process, or misses one (" + message
					+ "). Correct the key and the certificate of " + settings.setting());
		}
		if (!message.contains("fatal alert") && !(failure instanceof SocketTimeoutException) && servesPlainText()) {
			return at("does not use TLS, and this process does. Connect to the TLS port of the ensemble, or remove "
					+ SETTING);
		}
		// Without a reason of TLS, nobody listens, or the server stops.
		return (failure instanceof SSLException && !has(failure, EOFException.class))
				? at("accepts no TLS connection of this process (" + message + "). Correct " + settings.setting())
				: null;
	}

	private String at(String what) {
		return "ZooKeeper at " + this.server.getHostString() + ":" + this.server.getPort() + " " + what;
	}

	private static boolean has(@Nullable Throwable failure, Class<? extends Throwable> type) {
		return failure != null && (type.isInstance(failure) || has(failure.getCause(), type));
	}

	private static String deepest(Throwable failure) {
		Throwable cause = failure.getCause();
		return (cause != null) ? deepest(cause) : String.valueOf(failure.getMessage());
	}

	/** Connects as the client does. With TLS 1.3, a refusal comes after the handshake. */
	private void greet(SSLContext context, @Nullable ClientTls settings) throws IOException {
		try (Socket plain = open();
				SSLSocket socket = (SSLSocket) context.getSocketFactory()
					.createSocket(plain, this.server.getHostString(), this.server.getPort(), true)) {
			SSLParameters parameters = socket.getSSLParameters();
			parameters.setEndpointIdentificationAlgorithm("HTTPS");
			if (settings != null && !settings.protocols().isEmpty()) {
				parameters.setProtocols(settings.protocols().toArray(String[]::new));
			}
			if (settings != null && !settings.ciphers().isEmpty()) {
				parameters.setCipherSuites(settings.ciphers().toArray(String[]::new));
			}
			socket.setSSLParameters(parameters);
			socket.startHandshake();
			awaitRefusal(socket);
		}
	}

	private static void awaitRefusal(Socket socket) throws IOException {
		try {
			// The server waits for a request, or ends the connection without a reason.
			int unexpected = socket.getInputStream().read();
			logger.debug("The server has sent {}", unexpected);
		}
		catch (SocketTimeoutException ex) {
			logger.debug("The server accepts the connection", ex);
		}
	}

	/** Whether there is TLS, trusted or not. */
	private boolean speaksTls() {
		try {
			greet(SSLContext.getDefault(), null);
			return true;
		}
		catch (SSLException ex) {
			return has(ex, CertificateException.class) || String.valueOf(ex.getMessage()).contains("fatal alert");
		}
		catch (IOException | NoSuchAlgorithmException ex) {
			return false;
		}
	}

	/** Whether somebody listens who does not answer without TLS. */
	private boolean isSilent() {
		return answersWith((first) -> first < ' ');
	}

	/**
	 * Whether the server serves without TLS. One without a quorum ends connections for
	 * this reason alone.
	 */
	private boolean servesPlainText() {
		return answersWith((first) -> first >= ' ' && first != NOT_SERVING);
	}

	/** Returns {@code false} if nobody listens. */
	private boolean answersWith(IntPredicate first) {
		try (Socket socket = open()) {
			return first.test(firstLetter(socket));
		}
		catch (IOException ex) {
			return false;
		}
	}

	/** A server without TLS answers each four-letter word, allowed or not. */
	private static int firstLetter(Socket socket) {
		try {
			socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
			return socket.getInputStream().read();
		}
		catch (IOException ex) {
			return -1;
		}
	}

	private Socket open() throws IOException {
		Socket socket = new Socket();
		try {
			socket.setSoTimeout(TIMEOUT);
			socket.connect(new InetSocketAddress(this.server.getHostString(), this.server.getPort()), TIMEOUT);
			return socket;
		}
		catch (IOException ex) {
			socket.close();
			throw ex;
		}
	}

}
