package io.roster.command;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.concurrent.Executors;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.roster.command.terminal.InputFile;

/**
 * Runs the commands that scripts use most, so that {@code roster --prepare} can put their
 * classes into a class data sharing archive. No Roster server is running during an
 * installation, so the commands call a stub server in this process.
 */
final class TrainingRun {

	/**
	 * The stub's response to all requests, containing every field that the commands read.
	 */
	private static final String STUB_RESPONSE = """
			{"quorum":true,"findings":[],"missed":{},"refused":{},
			"members":[{"address":"127.0.0.1:2181","role":"leader","voter":true,"answers":true,"state":"serving"}],
			"services":[{"name":"training","instances":1,"up":1}],"events":[],"deadlocks":[],
			"properties":{"training":{"value":"1","version":"1"}},
			"locks":[{"name":"training","holders":1,"waiters":0}],"summary":{"Locks":"1 held"},
			"state":"HELD","fencingToken":"1","expiresInMs":30000}""";

	private static final int SWITCHING_PROTOCOLS = 101;

	private static final String WEB_SOCKET_GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

	private TrainingRun() {
	}

	/**
	 * Starts the stub server on a loopback port, and runs {@code status},
	 * {@code services}, {@code config get}, {@code locks} and {@code lock} against it.
	 * Then exits the JVM, with 0 only if all of them have succeeded.
	 * @param args ignored
	 * @throws IOException if no port is free
	 * @throws URISyntaxException if the loopback address does not fit into a URL
	 */
	public static void main(String[] args) throws IOException, URISyntaxException {
		InetAddress loopback = InetAddress.getLoopbackAddress();
		HttpServer server = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
		server.createContext("/", TrainingRun::sendStubResponse);
		server.createContext("/api/v1/connection", TrainingRun::acceptWebSocket);
		// The WebSocket occupies a thread, so more than one is needed.
		server.setExecutor(Executors.newCachedThreadPool());
		server.start();
		String url = new URI("http", null, loopback.getHostAddress(), server.getAddress().getPort(), null, null, null)
			.toString();
		int exitCode = Roster.run("status", "--url", url);
		exitCode |= Roster.run("services", "--url", url, "--json");
		exitCode |= Roster.run("config", "get", "training", "training", "--url", url);
		exitCode |= Roster.run("locks", "--url", url);
		exitCode |= Roster.run("lock", "training", "--lock-service", url, "--wait", "0s", "--", "true");
		// Loads the classes that read the files of --key-file and --cacert.
		InputFile.read(InputStream.nullInputStream(), StandardCharsets.UTF_8);
		System.exit(exitCode);
	}

	/**
	 * Completes the handshake (RFC 6455, section 4.2.2) but does not respond to messages,
	 * so that the lock client loads both its WebSocket and its HTTP classes.
	 */
	private static void acceptWebSocket(HttpExchange exchange) throws IOException {
		try (exchange) {
			String key = exchange.getRequestHeaders().getFirst("Sec-WebSocket-Key") + WEB_SOCKET_GUID;
			byte[] digest = MessageDigest.getInstance("SHA-1").digest(key.getBytes(StandardCharsets.US_ASCII));
			exchange.getResponseHeaders().set("Connection", "Upgrade");
			exchange.getResponseHeaders().set("Upgrade", "websocket");
			exchange.getResponseHeaders().set("Sec-WebSocket-Accept", Base64.getEncoder().encodeToString(digest));
			exchange.sendResponseHeaders(SWITCHING_PROTOCOLS, -1);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IOException("this Java has no SHA-1", ex);
		}
	}

	private static void sendStubResponse(HttpExchange exchange) throws IOException {
		try (exchange) {
			exchange.getRequestBody().readAllBytes();
			byte[] body = STUB_RESPONSE.getBytes(StandardCharsets.UTF_8);
			// Real servers send both chunked and fixed-length responses. A length of 0
			// selects chunked encoding.
			int length = exchange.getRequestMethod().equals("GET") ? 0 : body.length;
			exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, length);
			exchange.getResponseBody().write(body);
		}
	}

}
