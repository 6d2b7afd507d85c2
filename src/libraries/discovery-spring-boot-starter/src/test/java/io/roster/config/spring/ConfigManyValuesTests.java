package io.roster.config.spring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.MapPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * An application with a large configuration in the ensemble.
 */
@Tag("slow")
@Tag("variant")
class ConfigManyValuesTests {

	private static final int VALUES = 500;

	private static final int BEANS = 300;

	@Test
	void manyValuesCostLittle() throws Exception {
		List<String> own = new ArrayList<>(List.of(TestApplication.NO_SERVER, "spring.cloud.config.enabled=false"));
		for (int i = 0; i < 100; i++) {
			own.add("own.value" + i + "=${base.url:http://localhost}/" + i);
		}
		AtomicInteger refreshes = new AtomicInteger();
		try (LocalEnsemble ensemble = LocalEnsemble.start(1)) {
			write(ensemble);
			SpringApplication application = TestApplication.application(ensemble, own.toArray(String[]::new));
			application.addPrimarySources(List.of(Beans.class));
			application
				.addListeners((ApplicationListener<EnvironmentChangeEvent>) (event) -> refreshes.incrementAndGet());
			try (ConfigurableApplicationContext context = application.run("--spring.application.name=many",
					"--spring.config.import=zookeeper:", "--spring.cloud.zookeeper.config.enabled=true")) {
				AtomicInteger before = new AtomicInteger();
				await().during(Duration.ofSeconds(2)).until(() -> before.getAndSet(refreshes.get()) == refreshes.get());
				assertThat(refreshes).hasValueLessThan(10);
				assertThat(countRequests(context)).as("the values are read in batches").isLessThan(VALUES / 2);
				AtomicLong reads = countReads(context);
				for (int i = 0; i < BEANS; i++) {
					assertThat(context.getBean(Visit.class).value).isEqualTo(7);
				}
				assertThat(reads.get()).as("not all values for each bean").isLessThan(BEANS * VALUES / 10);
			}
		}
	}

	/** ZooKeeper's client publishes this count only in its description. */
	private static int countRequests(ConfigurableApplicationContext context) throws Exception {
		String description = context.getBean(CuratorFramework.class).getZookeeperClient().getZooKeeper().toString();
		return Integer.parseInt(description.replaceAll(".* sent:(\\d+) .*", "$1"));
	}

	private static AtomicLong countReads(ConfigurableApplicationContext context) {
		AtomicLong reads = new AtomicLong();
		context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("count", Map.of()) {
			@Override
			public @Nullable Object getProperty(String name) {
				reads.incrementAndGet();
				return null;
			}
		});
		return reads;
	}

	private static void write(LocalEnsemble ensemble) throws Exception {
		try (CuratorFramework operator = CuratorFrameworkFactory.newClient(ensemble.connectString(),
				new RetryOneTime(100))) {
			operator.start();
			for (int i = 0; i < VALUES; i++) {
				operator.create()
					.creatingParentsIfNeeded()
					.forPath("/config/many/imported.value" + i, String.valueOf(i).getBytes());
			}
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Beans {

		@Bean
		@Scope("prototype")
		Visit visit() {
			return new Visit();
		}

	}

	/** As a bean of a request. */
	@ConfigurationProperties("visit")
	static class Visit {

		@Value("${imported.value7}")
		private int value;

	}

}
