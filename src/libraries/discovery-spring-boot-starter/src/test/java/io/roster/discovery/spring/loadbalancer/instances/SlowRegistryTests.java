package io.roster.discovery.spring.loadbalancer.instances;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Which lookups of a quiet caller wait for the response of another registry. */
@Tag("slow")
class SlowRegistryTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final Duration PAUSE = Duration.ofMillis(1200);

	private static final Duration LONG_TTL = Duration.ofHours(1);

	private static final List<ServiceInstance> IN_DIRECTORY = at(1);

	private volatile List<ServiceInstance> listed = at(2);

	private final Mono<List<ServiceInstance>> query = Mono.fromSupplier(() -> this.listed);

	private final OtherRegistries slow = new OtherRegistries("stock",
			this.query.delaySubscription(Duration.ofMillis(200)));

	@Test
	void aSlowRegistryIsQueriedInTheBackground() {
		List<ServiceInstance> first = lookUpAndChange(this.slow);
		assertThat(afterAPause(this.slow, IN_DIRECTORY, LONG_TTL)).isCompletedWithValue(first);
		await().atMost(BOUND).until(() -> this.slow.recent(IN_DIRECTORY, LONG_TTL).block(BOUND), this.listed::equals);
	}

	@Test
	void aSlowRegistryIsAwaitedAfterTheTtlOfTheCache() {
		lookUpAndChange(this.slow);
		assertThat(afterAPause(this.slow, IN_DIRECTORY, Duration.ofSeconds(1))).succeedsWithin(BOUND)
			.isEqualTo(this.listed);
	}

	@Test
	void aSlowRegistryIsAwaitedAfterAChangeInTheDirectory() {
		lookUpAndChange(this.slow);
		assertThat(afterAPause(this.slow, at(9), LONG_TTL)).succeedsWithin(BOUND).isEqualTo(this.listed);
	}

	/** Repeats, because a busy machine can make any response slow. */
	@Test
	void aQuickRegistryIsAwaitedAfterEachPause() {
		await().atMost(BOUND).untilAsserted(() -> {
			OtherRegistries quick = new OtherRegistries("stock", this.query);
			lookUpAndChange(quick);
			assertThat(afterAPause(quick, IN_DIRECTORY, LONG_TTL)).succeedsWithin(BOUND).isEqualTo(this.listed);
		});
	}

	private List<ServiceInstance> lookUpAndChange(OtherRegistries others) {
		List<ServiceInstance> first = Objects.requireNonNull(others.recent(IN_DIRECTORY, LONG_TTL).block(BOUND));
		this.listed = at(first.get(0).getPort() + 1);
		return first;
	}

	private static CompletableFuture<List<ServiceInstance>> afterAPause(OtherRegistries others,
			List<ServiceInstance> routable, Duration cacheTtl) {
		return await().pollDelay(PAUSE).until(() -> others.recent(routable, cacheTtl).toFuture(), Objects::nonNull);
	}

	private static List<ServiceInstance> at(int port) {
		return List.of(new DefaultServiceInstance("stock-" + port, "stock", "127.0.0.1", port, false));
	}

}
