package io.roster.coordination;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

import javax.net.ssl.SSLContext;

import io.roster.coordination.acl.AclKeeper;
import io.roster.coordination.acl.AclPlan;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.MemberTls;
import io.roster.ensemble.MemberTls.Mode;
import io.roster.ensemble.RefusingPort;
import io.roster.ensemble.TcpProxy;
import io.roster.ensemble.TestCertificates;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** A client and its ensemble by TLS, and what a person is told if it does not work. */
@Isolated("the settings of members with TLS are those of the whole JVM")
@Tag("slow")
class TlsTests {

	/** A busy machine needs its time for handshakes. */
	private static final Duration SESSION = Duration.ofSeconds(30);

	@TempDir
	private static Path folder;

	private static TestCertificates server;

	private static TestCertificates client;

	private static AtomicReference<SSLContext> serverContext;

	private static LocalEnsemble ensemble;

	@BeforeAll
	static void start() {
		server = TestCertificates.create(folder, "server");
		client = TestCertificates.create(folder, "client");
		serverContext = new AtomicReference<>(server.context(server, client));
		ensemble = LocalEnsemble.start(1, LocalEnsemble.FAST,
				new MemberTls(() -> serverContext.get(), Mode.REQUIRED, true));
	}

	@AfterAll
	static void stop() {
		ensemble.close();
	}

	@Test
	void nothingIsReadableOnTheWire() throws Exception {
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString())) {
			var bytes = proxy.record();
			CoordinationOptions options = CoordinationOptions.defaults()
				.withTls(ClientTls.of(() -> client.context(server)))
				.withAccess(ZnodeAccess.as(new DigestCredentials("secret-user", "secret-password")));
			try (Coordination coordination = Coordination.connect(proxy.connectString(), SESSION, options)) {
				coordination.client().create().forPath("/secret-path", "secret-data".getBytes(StandardCharsets.UTF_8));
				assertThat(coordination.client().getData().forPath("/secret-path")).asString().isEqualTo("secret-data");
			}
			assertThat(bytes.size()).isGreaterThan(1000);
			assertThat(bytes.toString(StandardCharsets.ISO_8859_1)).doesNotContain("secret");
		}
	}

	@Test
	void newCertificatesAreUsedAndTheSessionStays() throws Exception {
		TestCertificates newServer = TestCertificates.create(folder, "new-server");
		TestCertificates newClient = TestCertificates.create(folder, "new-client");
		AtomicReference<SSLContext> clientContext = new AtomicReference<>(client.context(server));
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString());
				Coordination coordination = Coordination.connect(proxy.connectString(), SESSION,
						CoordinationOptions.defaults().withTls(ClientTls.of(clientContext::get)))) {
			assertThat(coordination.awaitConnected(SESSION)).isTrue();
			long session = coordination.sessionId().orElseThrow();
			clientContext.set(newClient.context(newServer));
			serverContext.set(newServer.context(newServer, newClient));
			proxy.breakConnections();
			Expect.soon(() -> assertThat(coordination.status().reconnects()).isEqualTo(1));
			assertThat(coordination.sessionId()).hasValue(session);
		}
		finally {
			serverContext.set(server.context(server, client));
		}
	}

	/** The address 127.0.0.1 has the name localhost. */
	@Test
	@Tag("variant")
	void aCertificateForAnAddressNeedsNoNameOfTheAddress() throws Exception {
		TestCertificates byAddress = TestCertificates.create(folder, "by-address", "-ext", "san=ip:127.0.0.1");
		serverContext.set(byAddress.context(client));
		try (Coordination coordination = connect(client.context(byAddress))) {
			assertThat(coordination.awaitConnected(Duration.ofSeconds(20))).isTrue();
		}
		finally {
			serverContext.set(server.context(server, client));
		}
	}

	@Test
	void eachClientHasItsOwnSettings() throws Exception {
		try (LocalEnsemble plain = LocalEnsemble.start(1);
				Coordination open = Coordination.connect(plain.connectString(), SESSION);
				Coordination encrypted = connect(client.context(server));
				Coordination stranger = connect(TestCertificates.withoutKey(server))) {
			assertThat(open.awaitConnected(SESSION)).isTrue();
			assertThat(encrypted.awaitConnected(SESSION)).isTrue();
			awaitProblem(stranger, "refuses the certificate of this process, or misses one");
		}
	}

	@Test
	void aCertificateTakesThePlaceOfAPassword() throws Exception {
		CoordinationOptions options = CoordinationOptions.defaults()
			.withTls(ClientTls.of(() -> client.context(server)));
		try (Coordination owner = Coordination.connect(ensemble.connectString(), SESSION,
				options.withAccess(ZnodeAccess.as(new DigestCredentials("cn=client", ""))));
				Coordination stranger = connect(server.context(server))) {
			owner.client().create().forPath("/of-client", new byte[] { 1 });
			assertThat(owner.client().getData().forPath("/of-client")).containsExactly(1);
			assertThat(owner.client().getACL().forPath("/of-client"))
				.containsExactly(new ACL(Perms.ALL, new Id("x509", "CN=client")));
			assertThatExceptionOfType(NoAuthException.class)
				.isThrownBy(() -> stranger.client().getData().forPath("/of-client"));
		}
		assertThatIllegalArgumentException().isThrownBy(() -> new DigestCredentials("client", ""))
			.withMessageContaining("no password");
	}

	@Test
	void anApplicationWithACertificateKeepsAccessToItsZnodeAfterAnAclScan() throws Exception {
		DigestCredentials roster = new DigestCredentials("CN=server", "");
		DigestCredentials applications = new DigestCredentials("CN=client", "");
		ZnodeAccess ofApplication = new ZnodeAccess(List.of(applications), List.of(),
				List.of(ZnodeAccess.parse("x509:CN = server:cdrwa")));
		ZnodeAccess ofRoster = new ZnodeAccess(List.of(roster), List.of(applications), List.of());
		CoordinationOptions options = CoordinationOptions.defaults();
		try (Coordination application = Coordination.connect(ensemble.connectString(), SESSION,
				options.withTls(ClientTls.of(() -> client.context(server))).withAccess(ofApplication));
				Coordination service = Coordination.connect(ensemble.connectString(), SESSION,
						options.withTls(ClientTls.of(() -> server.context(server))).withAccess(ofRoster))) {
			application.client().create().creatingParentsIfNeeded().forPath("/apps/instance");
			AclPlan plan = AclPlan.of(ofRoster).withTree("/apps", ZnodeGrant.SHARED, 0);
			new AclKeeper(service, plan).converge().get(30, TimeUnit.SECONDS);
			application.client().setData().forPath("/apps/instance", new byte[] { 2 });
			service.client().setData().forPath("/apps/instance", new byte[] { 3 });
			assertThat(application.client().getACL().forPath("/apps/instance")).containsExactlyInAnyOrder(
					new ACL(Perms.ALL, new Id("x509", "CN=client")), new ACL(Perms.ALL, new Id("x509", "CN=server")));
		}
	}

	@Test
	void aClientNeedsNoCertificateUnlessTheMembersRequireOne() throws Exception {
		MemberTls forAll = new MemberTls(() -> serverContext.get(), Mode.REQUIRED, false);
		try (LocalEnsemble open = LocalEnsemble.start(1, LocalEnsemble.FAST, forAll);
				Coordination stranger = connect(open.connectString(), TestCertificates.withoutKey(server))) {
			assertThat(stranger.awaitConnected(SESSION)).isTrue();
			stranger.client().create().forPath("/open");
		}
	}

	@Test
	@Tag("variant")
	void theCauseOfATlsFailureIsDiagnosedAndLoggedOnce() {
		TestCertificates elsewhere = TestCertificates.create(folder, "elsewhere", "-ext", "san=dns:elsewhere.example");
		try (LogLines log = LogLines.of(Coordination.class);
				LocalEnsemble plain = LocalEnsemble.start(1);
				Coordination toPlain = connect(plain.connectString(), client.context(server));
				Coordination withoutTls = Coordination.connect(ensemble.connectString(), SESSION);
				Coordination untrusting = connect(client.context(client))) {
			awaitProblem(toPlain, plain.connectString(), "does not use TLS, and this process does",
					"roster.zookeeper.ssl.bundle");
			awaitProblem(withoutTls, ensemble.connectString(), "accepts only TLS", "roster.zookeeper.ssl.bundle");
			awaitProblem(untrusting, "does not trust", "the SSLContext of this client");
			assertThat(untrusting.mirror("/any", MirrorOptions.withData()).refusal()).contains("does not trust");
			assertThat(log.lines()).filteredOn((line) -> line.contains("accepts only TLS")).hasSize(1);
		}
		TestCertificates issuer = TestCertificates.create(folder, "issuer", "-ext", "bc:c");
		TestCertificates expired = elsewhere.signedBy(issuer, "-startdate", "-3d", "-validity", "1", "-ext",
				"san=ip:127.0.0.1");
		Expect.soon(() -> assertThat(problem(expired, issuer)).contains("not valid now", "Renew"));
		Expect.soon(() -> assertThat(problem(elsewhere, elsewhere)).contains("another host", "connect-string"));
		assertThat(ConnectionProblem.find(RefusingPort.address(), null)).isNull();
	}

	/** If it is not found at once, it is looked for again after 20 s. */
	private static void awaitProblem(Coordination coordination, String... parts) {
		Expect.within(Duration.ofSeconds(90), () -> assertThat(coordination.connectionProblem()).contains(parts));
	}

	private static @Nullable String problem(TestCertificates ofServer, TestCertificates trusted) {
		serverContext.set(ofServer.context(client));
		try {
			return ConnectionProblem.find(ensemble.connectString(), ClientTls.of(() -> client.context(trusted)));
		}
		finally {
			serverContext.set(server.context(server, client));
		}
	}

	@Test
	void anEnsembleIsEncryptedWithoutAnInterruption() throws Exception {
		MemberTls offered = new MemberTls(() -> serverContext.get(), Mode.OFFERED, false);
		MemberTls preferred = new MemberTls(offered.contexts(), Mode.PREFERRED, false);
		MemberTls required = new MemberTls(offered.contexts(), Mode.REQUIRED, true);
		try (LocalEnsemble three = LocalEnsemble.start(3)) {
			try (Coordination plain = Coordination.connect(three.connectString(), SESSION);
					Load load = new Load(plain)) {
				assertThat(EnsembleStatus
					.of(MemberAddress.parseAll(three.connectString()), List.of(), Duration.ofSeconds(20),
							() -> client.context(server))
					.members()).as("asked by one who has TLS already").allMatch(MemberStatus::isServing);
				restart(three, offered);
				load.assertOk();
			}
			try (Coordination encrypted = connect(three.connectString(), client.context(server));
					Load load = new Load(encrypted)) {
				load.assertOk();
				restart(three, preferred);
				restart(three, required);
				load.assertOk();
				assertThat(encrypted.status().sessionsLost()).isZero();
				Expect.soon(() -> assertThat(three.status().members()).allMatch(MemberStatus::isServing));
			}
		}
	}

	private static void restart(LocalEnsemble members, MemberTls tls) {
		members.memberIds().forEach((id) -> members.restart(id, tls));
	}

	private static Coordination connect(SSLContext context) {
		return connect(ensemble.connectString(), context);
	}

	private static Coordination connect(String connectString, SSLContext context) {
		return Coordination.connect(connectString, SESSION,
				CoordinationOptions.defaults().withTls(ClientTls.of(() -> context)));
	}

	/** Writes and reads all the time. */
	private static final class Load implements AutoCloseable {

		private final AtomicInteger writes = new AtomicInteger();

		private final Thread thread;

		private volatile boolean stopped;

		private volatile @Nullable Exception failure;

		Load(Coordination coordination) {
			this.thread = new Thread(() -> run(coordination.client()), "load");
			this.thread.start();
		}

		private void run(CuratorFramework curator) {
			try {
				while (!this.stopped) {
					byte[] data = Expect.bytes("data" + this.writes.get());
					curator.create().orSetData().forPath("/load", data);
					assertThat(curator.getData().forPath("/load")).isEqualTo(data);
					this.writes.incrementAndGet();
					LockSupport.parkNanos(5_000_000);
				}
			}
			catch (Exception ex) {
				this.failure = ex;
			}
		}

		void assertOk() {
			int before = this.writes.get();
			Expect.soon(() -> assertThat(this.writes.get() > before || this.failure != null).isTrue());
			assertThat(this.failure).isNull();
		}

		@Override
		public void close() throws InterruptedException {
			this.stopped = true;
			this.thread.join();
		}

	}

}
