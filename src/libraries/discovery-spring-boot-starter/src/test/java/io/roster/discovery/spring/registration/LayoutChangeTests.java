package io.roster.discovery.spring.registration;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.roster.discovery.spring.Load;
import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A fleet changes from one layout to the other, and back, while it works. */
@Tag("slow")
@Tag("long")
class LayoutChangeTests {

	private static final String BY_SERVICE = "roster.discovery.layout=by-service";

	/** A request that finds no instance, or a stopped one, fails. */
	private static final String NO_FAILOVER = "roster.discovery.failover.enabled=false";

	/** For callers to learn that an instance leaves. */
	private static final String GRACE = "roster.discovery.drain-grace=4s";

	@Test
	void callersOfBothLayoutsFailNoRequestWhileInstancesChangeOneByOne() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ConfigurableApplicationContext before = TestApplication.startConsumer(ensemble, NO_FAILOVER);
				ConfigurableApplicationContext after = TestApplication.startConsumer(ensemble, NO_FAILOVER, BY_SERVICE);
				Load load = new Load()) {
			List<ConfigurableApplicationContext> instances = new ArrayList<>();
			instances.add(TestApplication.start(ensemble, "fleet", GRACE));
			instances.add(TestApplication.start(ensemble, "fleet", GRACE));
			awaitInstances(before, after);
			load.start("before", 2, () -> call(before));
			load.start("after", 2, () -> call(after));
			for (String layout : List.of(BY_SERVICE, "roster.discovery.layout=sequential")) {
				for (int i = 0; i < 2; i++) {
					instances.get(i).close();
					instances.set(i, TestApplication.start(ensemble, "fleet", GRACE, layout));
					awaitInstances(before, after);
				}
				assertThat(after.getBean(CuratorFramework.class).getChildren().forPath("/servers"))
					.hasSize(layout.equals(BY_SERVICE) ? 0 : 2);
			}
			for (ConfigurableApplicationContext each : instances) {
				String port = TestApplication.port(each);
				await().until(() -> load.answers("before", port) > 10 && load.answers("after", port) > 10);
			}
			assertThat(load.stop()).as("failed requests").isEmpty();
			instances.forEach(ConfigurableApplicationContext::close);
		}
	}

	private static String call(ConfigurableApplicationContext caller) {
		RestClient client = TestApplication.client(caller);
		return Objects.requireNonNull(client.get().uri("http://fleet/port").retrieve().body(String.class));
	}

	private static void awaitInstances(ConfigurableApplicationContext... callers) {
		for (ConfigurableApplicationContext each : callers) {
			DiscoveryClient client = each.getBean(DiscoveryClient.class);
			await().until(() -> client.getInstances("fleet").size() == 2);
		}
	}

}
