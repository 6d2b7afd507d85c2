package io.roster.discovery.spring.loadbalancer;

import java.net.URI;

import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.balance.Candidate;
import io.roster.discovery.balance.LeastRequests;
import org.junit.jupiter.api.Test;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

import static org.assertj.core.api.Assertions.assertThat;

class AttemptTests {

	/**
	 * {@code spring.cloud.discovery.client.simple} has such, from a URI without a port.
	 */
	@Test
	void anInstanceWithoutAPortIsCalledAtThatOfItsScheme() {
		ServiceInstance instance = new DefaultServiceInstance("1", "bikes", "127.0.0.1", -1, false);
		LeastRequests<ServiceInstance> balancer = new LeastRequests<>(Candidate::of, null, (ejected, ejection) -> {
		});
		try (Attempt attempt = new Attempt(null)) {
			attempt.begin(instance, balancer.begin(instance), ObservationRegistry.NOOP);
			assertThat(attempt.isTo(URI.create("http://127.0.0.1:80/"))).isTrue();
			assertThat(attempt.isTo(URI.create("http://127.0.0.1/"))).isTrue();
			assertThat(attempt.isTo(URI.create("http://127.0.0.1:8080/"))).isFalse();
		}
	}

}
