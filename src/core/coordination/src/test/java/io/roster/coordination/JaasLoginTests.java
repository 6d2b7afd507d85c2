package io.roster.coordination;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;

import io.roster.coordination.handle.HandleFactory;
import io.roster.coordination.handle.KnownAddressFactory;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Processes whose JAAS configuration has a section for ZooKeeper's client. */
@Isolated("a JVM has one JAAS configuration")
class JaasLoginTests {

	private static final Duration BOUND = Duration.ofSeconds(20);

	private static final String FIPS = "zookeeper.fips-mode";

	private static final String SASL = "zookeeper.sasl.client";

	private final Map<String, Map<String, String>> sections = new HashMap<>(
			Map.of("Client", Map.of("username", "a", "password", "b")));

	@BeforeEach
	void configure() {
		Configuration.setConfiguration(new Configuration() {
			@Override
			public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
				Map<String, String> options = JaasLoginTests.this.sections.get(name);
				return (options == null) ? null
						: new AppConfigurationEntry[] { new AppConfigurationEntry(DigestLoginModule.class.getName(),
								LoginModuleControlFlag.REQUIRED, options) };
			}
		});
	}

	@AfterEach
	void reset() {
		Configuration.setConfiguration(null);
		System.clearProperty(FIPS);
		System.clearProperty(SASL);
	}

	@Test
	void aLoginThatTheClientCannotUseIsLeftOutWithAWarning() {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				LogLines log = LogLines.of(Coordination.class);
				Coordination coordination = connect(ensemble)) {
			assertThat(coordination.ensurePath("/written")).succeedsWithin(BOUND);
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(log.lines()).filteredOn((line) -> line.contains("JAAS"))
					.singleElement()
					.asString()
					.contains("'Client'", "-D" + SASL + "=false", "-D" + FIPS + "=false"));
		}
	}

	@Test
	void aClientWithACustomHostProviderSkipsAnUnusableLogin() throws Exception {
		HandleFactory handles = new HandleFactory(
				(servers, config) -> new StaticHostProvider(new ConnectStringParser(servers).getServerAddresses()));
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ZooKeeper handle = handles.newZooKeeper(ensemble.connectString(), 10_000, (event) -> {
				}, false)) {
			await().atMost(BOUND).ignoreExceptions().until(() -> handle.exists("/", false) != null);
			assertThat(handle.getClientConfig().isSaslClientEnabled()).isFalse();
		}
	}

	/** A login with Kerberos needs the reverse lookup. */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aClientWithKnownAddressesUsesAUsableLoginAndKeepsTheReverseLookup(boolean usable) throws Exception {
		System.setProperty(FIPS, String.valueOf(!usable));
		if (usable) {
			this.sections.put("Server", Map.of("user_a", "b"));
		}
		CuratorFrameworkFactory.Builder builder = CuratorFrameworkFactory.builder();
		KnownAddressFactory.applyTo(builder, UnaryOperator.identity());
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ZooKeeper handle = builder.getZookeeperFactory()
					.newZooKeeper(ensemble.connectString(), 10_000, (event) -> {
					}, false)) {
			await().atMost(BOUND).ignoreExceptions().until(() -> handle.exists("/", false) != null);
			ZKClientConfig config = handle.getClientConfig();
			assertThat(config.isSaslClientEnabled()).isEqualTo(usable);
			assertThat(config.getProperty(ZKClientConfig.ZK_SASL_CLIENT_CANONICALIZE_HOSTNAME)).isNull();
		}
	}

	@Test
	void aLoginThatWorksIsUsed() {
		System.setProperty(FIPS, "false");
		this.sections.put("Server", Map.of("user_a", "b"));
		try (LocalEnsemble ensemble = LocalEnsemble.start(1); Coordination coordination = connect(ensemble)) {
			assertThat(coordination.ensurePath("/written")).succeedsWithin(BOUND);
			assertThat(Objects.requireNonNull(coordination.currentHandle()).getSaslClient().isComplete()).isTrue();
			assertThat(coordination.connectionProblem()).isNull();
		}
	}

	/** A process that has asked for SASL never goes on without it. */
	@ParameterizedTest
	@CsvSource({ FIPS + ", false", SASL + ", true" })
	void aLoginThatFailsIsNamed(String property, String value) {
		System.setProperty(property, value);
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				LogLines log = LogLines.of(Coordination.class);
				Coordination coordination = connect(ensemble)) {
			await().atMost(BOUND)
				.untilAsserted(() -> assertThat(log.lines()).anyMatch((line) -> line.contains("JAAS")));
			assertThat(coordination.connectionProblem()).contains("JAAS", "'Client'", "-D" + SASL + "=false");
			assertThat(coordination.sessionId()).isEmpty();
		}
	}

	/** ZooKeeper's client takes this exception for a missing section. */
	@Test
	void aConfigurationThatRejectsTheSectionDoesNotPreventTheConnection() {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1)) {
			failLookups(new IllegalArgumentException("No such section"));
			try (Coordination coordination = connect(ensemble)) {
				assertThat(coordination.ensurePath("/written")).succeedsWithin(BOUND);
			}
		}
	}

	@Test
	void aFailingCheckOfTheLoginDoesNotStopTheHeartbeat() throws Exception {
		ZKClientConfig withoutLogin = new ZKClientConfig();
		withoutLogin.setProperty(SASL, "false");
		AtomicLong now = new AtomicLong();
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				CuratorFramework client = CuratorFrameworkFactory.builder()
					.connectString(ensemble.connectString())
					.retryPolicy(new RetryOneTime(100))
					.zkClientConfig(withoutLogin)
					.build()) {
			failLookups(new IllegalStateException("Not initialized"));
			client.start();
			try (Coordination coordination = Coordination.over(client,
					new CoordinationOptions(now::get, Duration.ofMillis(100)))) {
				Mirror mirror = Expect.loaded(coordination.mirror("/quiet", MirrorOptions.withData()));
				for (int i = 0; i < 2; i++) {
					now.addAndGet(Duration.ofMinutes(1).toNanos());
					Expect.soon(() -> assertThat(mirror.stale()).isFalse());
				}
			}
		}
	}

	private static void failLookups(RuntimeException failure) {
		Configuration.setConfiguration(new Configuration() {
			@Override
			public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
				throw failure;
			}
		});
	}

	private static Coordination connect(LocalEnsemble ensemble) {
		return Coordination.connect(ensemble.connectString(), Clients.SESSION);
	}

}
