package io.roster.footprint;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An outside host. It has a P-521 certificate, which the JDK accepts and Netty's
 * BoringSSL does not.
 */
final class Partner implements AutoCloseable {

	private static final String PASSWORD = "example";

	private final Set<URI> refused = ConcurrentHashMap.newKeySet();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final HttpsServer server;

	/**
	 * Starts the host, and writes {@code partner.pem} and {@code partner.key} into the
	 * folder.
	 */
	Partner(Path folder) throws Exception {
		keytool(folder, "-genkeypair -keyalg EC -groupname secp521r1 -dname CN=partner -ext san=ip:127.0.0.1");
		keytool(folder, "-exportcert -rfc -file partner.pem");
		KeyStore store = KeyStore.getInstance(folder.resolve("partner.p12").toFile(), PASSWORD.toCharArray());
		String key = Base64.getMimeEncoder().encodeToString(store.getKey("mykey", PASSWORD.toCharArray()).getEncoded());
		Files.writeString(folder.resolve("partner.key"),
				"-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n");
		KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		keys.init(store, PASSWORD.toCharArray());
		SSLContext tls = SSLContext.getInstance("TLS");
		tls.init(keys.getKeyManagers(), null, null);
		this.server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		this.server.setHttpsConfigurator(new HttpsConfigurator(tls));
		this.server.createContext("/echo", (exchange) -> answer(exchange, 200,
				exchange.getRequestMethod() + " " + new TreeSet<>(exchange.getRequestHeaders().keySet())));
		this.server.createContext("/trace",
				(exchange) -> answer(exchange, 200, String.valueOf(exchange.getRequestHeaders().get("traceparent"))));
		this.server.createContext("/redirect", Partner::redirect);
		this.server.createContext("/busy-once", this::refuseOnce);
		this.server.setExecutor(this.threads);
		this.server.start();
	}

	String url() {
		return "https://127.0.0.1:" + this.server.getAddress().getPort();
	}

	private static void redirect(HttpExchange exchange) throws IOException {
		exchange.getResponseHeaders().set("Location", "/echo");
		answer(exchange, 302, "moved");
	}

	/** Refuses the first request for each URI, which shows whether a client retries. */
	private void refuseOnce(HttpExchange exchange) throws IOException {
		if (this.refused.add(exchange.getRequestURI())) {
			answer(exchange, 503, "busy");
		}
		else {
			answer(exchange, 200, "retried");
		}
	}

	private static void answer(HttpExchange exchange, int status, String text) throws IOException {
		try (exchange) {
			exchange.getRequestBody().readAllBytes();
			byte[] body = text.getBytes(StandardCharsets.UTF_8);
			exchange.sendResponseHeaders(status, body.length);
			exchange.getResponseBody().write(body);
		}
	}

	private static void keytool(Path folder, String arguments) throws Exception {
		String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
		List<String> command = new ArrayList<>(List.of(keytool, "-keystore", "partner.p12", "-storepass", PASSWORD));
		command.addAll(List.of(arguments.split(" ")));
		Process process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
	}

	@Override
	public void close() {
		this.server.stop(0);
		this.threads.shutdownNow();
	}

}
