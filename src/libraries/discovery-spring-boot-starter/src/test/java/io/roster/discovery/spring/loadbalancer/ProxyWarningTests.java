package io.roster.discovery.spring.loadbalancer;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests for {@link ProxyWarning}. No request is sent to the instances or the proxy. */
@NullMarked
@ExtendWith(OutputCaptureExtension.class)
class ProxyWarningTests {

	private static final String WARNING = "proxy settings apply to the instance";

	private final Properties original = System.getProperties();

	@BeforeEach
	void setProxy() {
		System.setProperties((Properties) this.original.clone());
		System.clearProperty("https.proxyHost");
		System.setProperty("http.proxyHost", "proxy.invalid");
		System.setProperty("http.nonProxyHosts", "*-service|198.51.100.*");
	}

	@AfterEach
	void restoreProperties() {
		System.setProperties(this.original);
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void theLoadBalancerNamesTheProxyAndTheSetting(CapturedOutput output) {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				ConfigurableApplicationContext caller = TestApplication
					.application(ensemble,
							"spring.cloud.discovery.client.simple.instances.bike-service[0].uri=http://192.0.2.1:80")
					.run("--spring.application.name=caller")) {
			await().untilAsserted(() -> {
				assertThat(caller.getBean(LoadBalancerClient.class).choose("bike-service")).isNotNull();
				assertThat(output).contains(WARNING + " 192.0.2.1 of bike-service", "proxy.invalid",
						"http.nonProxyHosts");
			});
		}
	}

	@Test
	void onlyTheFirstProxiedInstanceIsReported(CapturedOutput output) {
		ProxyWarning warning = new ProxyWarning(Runnable::run);
		warning.onListChanged("a", List.of(instance("198.51.100.1", false), instance("127.0.0.1", false),
				instance("192.0.2.1", true), instance("not a host", false)));
		assertThat(output).doesNotContain(WARNING);
		warning.onListChanged("a", List.of(instance("192.0.2.2", false), instance("192.0.2.3", false)));
		warning.onListChanged("b", List.of(instance("192.0.2.4", false)));
		assertThat(output).containsOnlyOnce(WARNING);
	}

	@Test
	void nothingIsCheckedForKnownHostsOrWithoutAProxy() {
		List<Runnable> checks = new ArrayList<>();
		ProxyWarning warning = new ProxyWarning(checks::add);
		warning.onListChanged("a", List.of(instance("198.51.100.1", false)));
		warning.onListChanged("a", List.of(instance("198.51.100.1", false)));
		System.clearProperty("http.proxyHost");
		warning.onListChanged("a", List.of(instance("192.0.2.1", false)));
		assertThat(checks).hasSize(1);
	}

	private static ServiceInstance instance(String host, boolean secure) {
		return new DefaultServiceInstance(host, "a", host, 8080, secure);
	}

}
