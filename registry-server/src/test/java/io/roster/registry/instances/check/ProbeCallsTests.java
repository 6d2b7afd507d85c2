package io.roster.registry.instances.check;

import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.roster.registry.instances.model.HealthCheck.State;
import io.roster.registry.instances.model.Probe;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * Single calls to instances of all kinds.
 */
class ProbeCallsTests {

	private static final Duration LIMIT = Duration.ofSeconds(30);

	private static final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

	private final ProbeCalls local = new ProbeCalls(new ProbeAddresses(true, (port) -> false), timer);

	@AfterAll
	static void stop() {
		timer.shutdownNow();
	}

	@ParameterizedTest
	@ValueSource(strings = { "127.0.0.1", "localhost", "::1", "0.0.0.0", "::", "169.254.169.254",
			"::ffff:169.254.169.254", "fe80::1", "224.0.0.1", "2130706433" })
	void onlyInstancesAreCalled(String address) throws Exception {
		assertThat(new ProbeAddresses(false, (port) -> false).isAllowed(InetAddress.getByName(address), 9001))
			.isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "127.0.0.1", "localhost" })
	void aCallAsksWhetherItsAddressIsAllowed(String address) throws Exception {
		try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
			ProbeResult result = new ProbeCalls(new ProbeAddresses(false, (port) -> false), timer)
				.call(probe(address, server.getLocalPort(), false, null), LIMIT);
			assertThat(result.state()).isEqualTo(State.CRITICAL);
			assertThat(result.output()).contains("does not call this address");
		}
	}

	/** A resolver makes them of AAAA records, and Linux connects to the IPv4 address. */
	@ParameterizedTest
	@ValueSource(strings = { "127.0.0.1", "0.0.0.0", "169.254.169.254" })
	void noIpv4AddressIsHiddenInAnIpv6Address(String hidden) throws Exception {
		byte[] mapped = new byte[16];
		mapped[10] = -1;
		mapped[11] = -1;
		System.arraycopy(InetAddress.getByName(hidden).getAddress(), 0, mapped, 12, 4);
		InetAddress address = Inet6Address.getByAddress("instance.example", mapped, -1);
		assertThat(new ProbeAddresses(false, (port) -> false).isAllowed(address, 9001)).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "fd00:ec2::254", "fd20:ce::254", "100.100.100.200", "168.63.129.16" })
	void noCloudIsAskedForCredentials(String address) throws Exception {
		assertThat(new ProbeAddresses(true, (port) -> false).isAllowed(InetAddress.getByName(address), 9001)).isFalse();
	}

	/** Programs on the machine of registry-server may be instances. */
	@Test
	void registryServerDoesNotCallItselfAtAnAddressOfItsMachine() throws Exception {
		ProbeAddresses addresses = new ProbeAddresses(false, (port) -> port == 8760);
		List<InetAddress> machine = NetworkInterface.networkInterfaces()
			.flatMap(NetworkInterface::inetAddresses)
			.filter((address) -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
			.toList();
		assumeThat(machine).isNotEmpty();
		for (InetAddress address : machine) {
			assertThat(addresses.isAllowed(address, 8760)).as("%s", address).isFalse();
			assertThat(addresses.isAllowed(address, 9001)).as("%s", address).isTrue();
		}
		assertThat(addresses.isAllowed(InetAddress.getByName("192.0.2.1"), 8760)).isTrue();
	}

	@Test
	void allowingLocalInstancesPermitsLoopbackButNotLinkLocalAddresses() throws Exception {
		try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
			Probe probe = probe("localhost", server.getLocalPort(), false, null);
			assertThat(this.local.call(probe, LIMIT).state()).isEqualTo(State.PASSING);
		}
		assertThat(new ProbeAddresses(true, (port) -> false).isAllowed(InetAddress.getByName("169.254.169.254"), 9001))
			.isFalse();
		assertThat(new ProbeAddresses(false, (port) -> false).isAllowed(InetAddress.getByName("10.0.0.7"), 9001))
			.isTrue();
		assertThat(new ProbeAddresses(false, (port) -> false).isAllowed(InetAddress.getByName("2001:db8::1"), 9001))
			.isTrue();
	}

	@Test
	void aRequestHasTheNameOfTheInstanceAndItsHeaders() throws Exception {
		try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
			CompletableFuture<ProbeResult> result = call(new Probe("localhost", server.getLocalPort(), false,
					"/health?full=1", "HEAD", Map.of("Authorization", "Bearer x"), 1_000, 1_000, 1, 1), LIMIT);
			try (Socket socket = server.accept()) {
				byte[] bytes = new byte[4_096];
				String request = new String(bytes, 0, socket.getInputStream().read(bytes), StandardCharsets.UTF_8);
				assertThat(request)
					.startsWith("HEAD /health?full=1 HTTP/1.1\r\nHost: localhost:" + server.getLocalPort())
					.contains("\r\nConnection: close\r\n", "\r\nAuthorization: Bearer x\r\n")
					.endsWith("\r\n\r\n");
				socket.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.UTF_8));
			}
			assertThat(result.get(30, TimeUnit.SECONDS).state()).isEqualTo(State.PASSING);
			// A query can have a password, and viewers see the output.
			assertThat(result.join().output()).contains("HEAD /health at").doesNotContain("full=1");
		}
	}

	/** As with Consul, for servers with several names. */
	@Test
	void aCheckMayNameTheHost() throws Exception {
		try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
			CompletableFuture<ProbeResult> result = call(new Probe("localhost", server.getLocalPort(), false, "/",
					"GET", Map.of("host", "shop.example"), 1_000, 1_000, 1, 1), LIMIT);
			try (Socket socket = server.accept()) {
				byte[] bytes = new byte[4_096];
				String request = new String(bytes, 0, socket.getInputStream().read(bytes), StandardCharsets.UTF_8);
				assertThat(request).containsOnlyOnce("\r\nHost: shop.example\r\n")
					.doesNotContain("localhost", "host: ");
				socket.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.UTF_8));
			}
			assertThat(result.get(30, TimeUnit.SECONDS).state()).isEqualTo(State.PASSING);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "nonsense\r\n", "HTTP/1.1 20\r\n", "SSH-2.0-OpenSSH\r\n" })
	void aResponseThatIsNotHttpIsCritical(String answer) throws Exception {
		try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
			CompletableFuture<ProbeResult> result = call(probe("127.0.0.1", server.getLocalPort(), false, "/"), LIMIT);
			try (Socket socket = server.accept()) {
				socket.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
				socket.shutdownOutput();
				InputStream rest = socket.getInputStream();
				rest.readAllBytes();
			}
			assertThat(result.get(30, TimeUnit.SECONDS).state()).isEqualTo(State.CRITICAL);
		}
	}

	@Test
	void aResetIsNoFailureToConnectButARefusalIs() throws Exception {
		Probe probe;
		try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
			probe = probe("127.0.0.1", server.getLocalPort(), false, "/");
			CompletableFuture<ProbeResult> result = call(probe, LIMIT);
			try (Socket socket = server.accept()) {
				assertThat(socket.getInputStream().read()).isEqualTo('G');
				socket.setSoLinger(true, 0);
			}
			assertThat(result.get(30, TimeUnit.SECONDS).state()).isEqualTo(State.CRITICAL);
			assertThat(result.get().connectFailed()).isFalse();
			assertThat(this.local.canConnect(probe.authority(), LIMIT)).isTrue();
			assertThat(new ProbeCalls(new ProbeAddresses(false, (port) -> false), timer).canConnect(probe.authority(),
					LIMIT))
				.isFalse();
		}
		assertThat(this.local.call(probe, LIMIT).connectFailed()).isTrue();
		assertThat(this.local.canConnect(probe.authority(), LIMIT)).isFalse();
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void anAnswerThatArrivesByteByByteEndsAtTheLimit() throws Exception {
		try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
			CompletableFuture<ProbeResult> result = call(probe("127.0.0.1", server.getLocalPort(), false, "/"),
					Duration.ofSeconds(5));
			try (Socket socket = server.accept()) {
				await().atMost(Duration.ofSeconds(30))
					.pollInterval(Duration.ofMillis(20))
					.ignoreExceptionsInstanceOf(SocketException.class)
					.until(() -> result.isDone() || sends(socket, 'H'));
			}
			assertThat(result.get(30, TimeUnit.SECONDS).timedOut()).isTrue();
		}
	}

	@Test
	@Tag("slow")
	void anInstanceMayHaveACertificateOfItsOwn(@TempDir Path folder) throws Exception {
		HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		server.setHttpsConfigurator(new HttpsConfigurator(selfSigned(folder.resolve("keys"))));
		server.createContext("/", (exchange) -> {
			exchange.sendResponseHeaders(429, -1);
			exchange.close();
		});
		server.start();
		try {
			ProbeResult result = this.local.call(probe("127.0.0.1", server.getAddress().getPort(), true, "/"), LIMIT);
			assertThat(result.state()).as(result.output()).isEqualTo(State.WARNING);
		}
		finally {
			server.stop(0);
		}
	}

	private static SSLContext selfSigned(Path file) throws Exception {
		Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
				"-genkeypair", "-keyalg", "EC", "-dname", "CN=somebody", "-storetype", "PKCS12", "-storepass", "secret",
				"-keystore", file.toString())
			.start();
		assertThat(keytool.waitFor(60, TimeUnit.SECONDS)).isTrue();
		KeyStore store = KeyStore.getInstance("PKCS12");
		try (InputStream keys = Files.newInputStream(file)) {
			store.load(keys, "secret".toCharArray());
		}
		KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		factory.init(store, "secret".toCharArray());
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(factory.getKeyManagers(), null, null);
		return context;
	}

	/** Sends one byte, and is never done. */
	private static boolean sends(Socket socket, int next) throws IOException {
		socket.getOutputStream().write(next);
		return false;
	}

	private CompletableFuture<ProbeResult> call(Probe probe, Duration limit) {
		return CompletableFuture.supplyAsync(() -> this.local.call(probe, limit));
	}

	private static Probe probe(String address, int port, boolean secure, @Nullable String path) {
		return new Probe(address, port, secure, path, "GET", Map.of(), 1_000, 1_000, 1, 1);
	}

}
