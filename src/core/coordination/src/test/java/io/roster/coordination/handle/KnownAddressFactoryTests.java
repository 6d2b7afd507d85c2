package io.roster.coordination.handle;

import java.time.Duration;
import java.util.function.UnaryOperator;

import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

/** {@code JaasLoginTests} has the clients with a login. */
@Isolated("sets a system property, and looks for threads by name")
class KnownAddressFactoryTests {

	private static final Duration BOUND = Duration.ofSeconds(20);

	private static final String REVERSE_LOOKUP = ZKClientConfig.ZK_SASL_CLIENT_CANONICALIZE_HOSTNAME;

	@AutoClose
	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final CuratorFrameworkFactory.Builder builder = CuratorFrameworkFactory.builder()
		.connectString(this.ensemble.connectString())
		.retryPolicy(new RetryOneTime(100));

	@BeforeEach
	void keepAddresses() {
		KnownAddressFactory.applyTo(this.builder, UnaryOperator.identity());
	}

	@AfterEach
	void reset() {
		System.clearProperty(REVERSE_LOOKUP);
	}

	@Test
	void aClientConnectsByKnownAddressesAndRefreshesThemUntilItIsClosed() throws Exception {
		try (CuratorFramework client = this.builder.build()) {
			assertThat(connect(client)).extracting("hostProvider.resolver").isInstanceOf(KnownAddresses.class);
			assertThat(client.getCurrentConfig()).as("the ensemble tracker's configuration").isNull();
			assertThat(isRefreshing()).isTrue();
		}
		await().atMost(BOUND).until(() -> !isRefreshing());
	}

	@Test
	void aClientWithoutALoginMakesNoReverseLookup() throws Exception {
		try (CuratorFramework client = this.builder.build()) {
			assertThat(connect(client).getClientConfig().getProperty(REVERSE_LOOKUP)).isEqualTo("false");
		}
	}

	@Test
	void anExplicitSettingKeepsTheReverseLookup() throws Exception {
		System.setProperty(REVERSE_LOOKUP, "true");
		try (CuratorFramework client = this.builder.build()) {
			assertThat(connect(client).getClientConfig().getProperty(REVERSE_LOOKUP)).isEqualTo("true");
		}
	}

	@Test
	void aConnectStringWithASchemeIsRejected() {
		String connectString = "dns-srv://" + this.ensemble.connectString();
		assertThatIllegalArgumentException()
			.isThrownBy(() -> KnownAddressFactory.applyTo(this.builder.connectString(connectString), (hosts) -> hosts))
			.withMessageContainingAll("roster.zookeeper.keep-addresses", connectString);
	}

	private static ZooKeeper connect(CuratorFramework client) throws Exception {
		client.start();
		await().atMost(BOUND).ignoreExceptions().until(() -> client.checkExists().forPath("/") != null);
		return client.getZookeeperClient().getZooKeeper();
	}

	private static boolean isRefreshing() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.anyMatch((thread) -> thread.getName().equals("roster-zookeeper-addresses"));
	}

}
