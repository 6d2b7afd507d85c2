package io.roster.config.spring;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** An application runs while its ensemble loses all data, and gets it back. */
@Tag("slow")
class ConfigLossTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private ConfigOperator operator = connect();

	private ConfigurableApplicationContext application;

	@BeforeEach
	void start() throws Exception {
		// The next ensemble has lower zxids.
		for (int i = 0; i < 60; i++) {
			this.operator.write("host=mq-1", "pay/limit=7", "late=1");
		}
		this.application = this.operator.run(NoBeans.class, "host=localhost",
				"spring.cloud.zookeeper.session-timeout=4s");
	}

	@AfterEach
	void stop() {
		this.application.close();
		this.operator.client().close();
		this.ensemble.close();
	}

	@Test
	void valuesStayBeforeAndDuringTheRestore() throws Exception {
		loseAllData();
		await().atMost(BOUND).until(() -> value("late") == null || this.operator.shown("late").contains("lost"));
		assertThat(value("host")).isEqualTo("mq-1");
		this.operator.write("host=mq-0", "pay=");
		awaitValue("host", "mq-0");
		assertThat(value("pay.limit")).isEqualTo("7");
		assertThat(value("pay")).isNull();
		this.operator.push("pay/limit=7");
		assertThat(this.operator.shown("pay.limit")).doesNotContain("lost");
		this.operator.push("pay/limit", "pay");
		assertThat(value("pay.limit")).isNull();
		assertThat(value("late")).isEqualTo("1");
		assertThat(this.operator.shown("late")).startsWith("restart");
	}

	@Test
	@Tag("variant")
	void changesArriveIfTheRestoreEndedBeforeTheApplicationWasBack() throws Exception {
		loseAllData();
		this.operator.write("host=mq-0", "pay/limit=7", "late=1");
		awaitValue("host", "mq-0");
		for (int i = 2; i < 5; i++) {
			this.operator.push("host=mq-" + i);
			assertThat(value("host")).isEqualTo("mq-" + i);
		}
	}

	/** The old revision is higher, and would show each new value as in use. */
	@Test
	@Tag("variant")
	void theReportOfTheLostTreeDoesNotReachTheNewOne() throws Exception {
		CompletableFuture<Boolean> mayReport = new CompletableFuture<>();
		this.application.addApplicationListener((event) -> {
			if (event instanceof EnvironmentChangeEvent) {
				mayReport.join();
			}
		});
		loseAllData();
		long version = this.operator.write("host=mq-0");
		awaitValue("host", "mq-0");
		long reported = this.operator.revision();
		mayReport.complete(true);
		assertThat(reported).isLessThan(version);
		await().atMost(BOUND).until(() -> this.operator.revision() >= version);
	}

	@Test
	void aDeletedTreeIsADeletion() throws Exception {
		delete("/shop/host", "/shop/pay/limit", "/shop/pay", "/shop/late", "/shop", "");
		awaitValue("host", "localhost");
	}

	@Test
	@Tag("variant")
	void aDeletionBetweenTwoSessionsIsADeletion() throws Exception {
		this.ensemble.closeSession(
				this.application.getBean(CuratorFramework.class).getZookeeperClient().getZooKeeper().getSessionId());
		delete("/shop/host", "/shop/pay/limit", "/shop/pay", "/shop/late", "/shop");
		awaitValue("host", "localhost");
	}

	private void delete(String... paths) throws Exception {
		this.operator.client()
			.getZookeeperClient()
			.getZooKeeper()
			.multi(Stream.of(paths).map((path) -> Op.delete("/config" + path, -1)).toList());
	}

	private void loseAllData() throws Exception {
		this.operator.client().close();
		this.ensemble.stop(1);
		this.ensemble.start(1, true);
		this.ensemble.awaitQuorum(BOUND);
		this.operator = connect();
		ConfigOperator.createBuckets(this.operator.client());
	}

	private ConfigOperator connect() {
		CuratorFramework client = CuratorFrameworkFactory.newClient(this.ensemble.connectString(),
				new RetryOneTime(100));
		client.start();
		return new ConfigOperator(this.ensemble, client, "shop");
	}

	private void awaitValue(String name, String value) {
		await().atMost(BOUND).untilAsserted(() -> assertThat(value(name)).isEqualTo(value));
	}

	private @Nullable String value(String name) {
		return this.application.getEnvironment().getProperty(name);
	}

	static class NoBeans {

	}

}
