package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.balance.Attempts;
import io.roster.discovery.spring.calls.CalledServices;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.CompletionContext.Status;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class InFlightRequestsTests {

	private final ServiceBalancers balancers = new ServiceBalancers(new CalledServices(System::nanoTime),
			UnaryOperator.identity(), null, (instance, ejection) -> {
			}, true);

	private final InFlightRequests requests = new InFlightRequests(this.balancers, ObservationRegistry.NOOP, null);

	private final ServiceInstance instance = new DefaultServiceInstance("a", "bikes", "127.0.0.1", 1, false);

	private final Response<ServiceInstance> response = new DefaultResponse(this.instance);

	@Test
	void requestsWithEqualContentAreCountedEach() {
		Request<Object> one = begin();
		Request<Object> other = begin();
		assertThat(one).isEqualTo(other);
		assertThat(inFlight()).isEqualTo(2);
		this.requests.onComplete(new CompletionContext<>(Status.SUCCESS, one, this.response));
		assertThat(inFlight()).isOne();
		this.requests.onComplete(new CompletionContext<>(Status.FAILED, new IOException(), other, this.response));
		assertThat(inFlight()).isZero();
	}

	@Test
	void aRefusingInstanceIsEjected() {
		ServiceInstance other = new DefaultServiceInstance("b", "bikes", "127.0.0.1", 2, false);
		Request<Object> request = begin();
		this.requests.onComplete(
				new CompletionContext<>(Status.FAILED, new ConnectException("refused"), request, this.response));
		assertThat(choose(List.of(this.instance, other))).contains(other);
		assertThat(choose(List.of(this.instance, other))).contains(other);
	}

	@Test
	void aRetriedRequestCountsOnce() {
		Request<Object> request = begin();
		this.requests.onStartRequest(request, this.response);
		assertThat(inFlight()).isOne();
	}

	@Test
	@Tag("slow")
	void anAbandonedRequestEndsWhenItIsGarbageCollected() {
		begin();
		begin();
		assertThat(inFlight()).isEqualTo(2);
		await().atMost(Duration.ofSeconds(30)).until(() -> {
			System.gc();
			this.requests.onStart(new DefaultRequest<>());
			return inFlight() == 0;
		});
	}

	private Request<Object> begin() {
		choose(List.of(this.instance));
		Request<Object> request = new DefaultRequest<>("content");
		this.requests.onStart(request);
		this.requests.onStartRequest(request, this.response);
		return request;
	}

	private int inFlight() {
		return this.balancers.of("bikes").inFlight(this.instance);
	}

	private Optional<ServiceInstance> choose(List<ServiceInstance> instances) {
		return this.balancers.of("bikes").choose(instances, instances, new Attempts(1, false), null);
	}

}
