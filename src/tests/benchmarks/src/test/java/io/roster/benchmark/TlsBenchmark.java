package io.roster.benchmark;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import io.roster.acceptance.RunningApplication;
import io.roster.benchmark.LoadProcess.Load;
import io.roster.benchmark.Outcomes.Told;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.MemberTiming;
import io.roster.ensemble.MemberTls;
import io.roster.ensemble.TestCertificates;
import org.awaitility.Awaitility;

/**
 * What encryption costs: clients of locks with plain connections everywhere, and then
 * with TLS between them, lock-service, and all members.
 */
final class TlsBenchmark {

	private static final Load LOAD = new Load(64, "own*", 0);

	private static final Duration ROUND = Duration.ofSeconds(20);

	private static final Duration START = Duration.ofMinutes(2);

	private final int members;

	private final Path folder;

	private final Report report;

	TlsBenchmark(int members, Path folder, Report report) {
		this.members = members;
		this.folder = folder;
		this.report = report;
	}

	void run() throws Exception {
		List<Told> plain = measurePlain();
		List<Told> encrypted = measureEncrypted();
		report("64 clients, own locks, LockClient", encrypted.get(0), plain.get(0));
		report("64 clients, own locks, over HTTP", encrypted.get(1), plain.get(1));
	}

	private List<Told> measurePlain() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(this.members, MemberTiming.DEFAULTS);
				RunningApplication service = RunningApplication.launchForSpeed("lock-service", this.folder,
						"spring.cloud.zookeeper.connect-string=" + ensemble.connectString())) {
			service.awaitReady();
			return measure(service.uri("").toString());
		}
	}

	private List<Told> measureEncrypted() throws Exception {
		TestCertificates certificate = TestCertificates.create(this.folder, "benchmark");
		Path trusted = Files.writeString(this.folder.resolve("tls.crt"), TestCertificates.certificatesPem(certificate));
		Path key = Files.writeString(this.folder.resolve("tls.key"), certificate.keyPem());
		SSLContext context = certificate.context(certificate);
		try (LocalEnsemble ensemble = LocalEnsemble.start(this.members, MemberTiming.DEFAULTS,
				new MemberTls(() -> context, MemberTls.Mode.REQUIRED, true));
				RunningApplication service = RunningApplication.launchForSpeed("lock-service", this.folder,
						"spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
						"roster.zookeeper.ssl.bundle=tls", "server.ssl.bundle=tls",
						"spring.ssl.bundle.pem.tls.keystore.certificate=" + trusted,
						"spring.ssl.bundle.pem.tls.keystore.private-key=" + key,
						"spring.ssl.bundle.pem.tls.truststore.certificate=" + trusted)) {
			trust(trusted);
			String address = service.uri("").toString().replace("http:", "https:");
			Awaitility.await().atMost(START).ignoreExceptions().until(() -> isReady(address));
			return measure(address, trusted.toString());
		}
	}

	private static boolean isReady(String address) throws IOException {
		try (HttpConnection connection = new HttpConnection(URI.create(address))) {
			return connection.send("GET", "/actuator/health/readiness", "").ok();
		}
	}

	/** Lets all connections of this process trust a certificate. */
	static void trust(Path certificate) throws IOException, GeneralSecurityException {
		KeyStore store = KeyStore.getInstance("PKCS12");
		store.load(null, null);
		try (InputStream pem = Files.newInputStream(certificate)) {
			store.setCertificateEntry("trusted", CertificateFactory.getInstance("X.509").generateCertificate(pem));
		}
		TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
		trust.init(store);
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(null, trust.getTrustManagers(), null);
		SSLContext.setDefault(context);
	}

	/** {@code LockClient}, and programs that call the REST API. */
	private static List<Told> measure(String address, String... trusted) throws Exception {
		try (LoadProcess client = new LoadProcess("client", address, trusted);
				LoadProcess http = new LoadProcess("http", address, trusted)) {
			return List.of(measure(client.awaitReady()), measure(http.awaitReady()));
		}
	}

	private static Told measure(LoadProcess process) throws Exception {
		System.out
			.println("Warm-up: " + WarmUp.run(List.of(process), List.of(LOAD), Duration.ZERO, Duration.ofMinutes(3)));
		process.run(LOAD, ROUND);
		return process.tell(LOAD);
	}

	private void report(String name, Told encrypted, Told plain) {
		this.report.row(name, "with TLS " + text(encrypted), "without " + text(plain),
				String.format(Locale.ROOT, "%.2f", (double) encrypted.done() / plain.done()));
	}

	private static String text(Told told) {
		return String.format(Locale.ROOT, "%,.0f pairs/s (%.1f/%.1f ms)", told.done() / (double) ROUND.toSeconds(),
				told.median(), told.p99());
	}

}
