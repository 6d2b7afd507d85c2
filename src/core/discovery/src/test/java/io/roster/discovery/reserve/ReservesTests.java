package io.roster.discovery.reserve;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import io.roster.coordination.Coordination;
import io.roster.discovery.InstanceData;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class ReservesTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	@Test
	void inventedNamesAreNotKeptAndHideNoReserve() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Coordination coordination = Coordination.connect(ensemble.connectString(), BOUND);
				Reserves reserves = new Reserves(coordination)) {
			assertThat(CompletableFuture.allOf(IntStream.range(0, Reserves.MAX_WATCHED_SERVICES)
				.mapToObj((i) -> reserves.read("invented-" + i))
				.toArray(CompletableFuture[]::new))).succeedsWithin(BOUND);
			assertThat(reserves.read("bikes")).isCompleted();
			assertThat(reserves.instances("bikes")).isNull();

			Set<String> changed = ConcurrentHashMap.newKeySet();
			reserves.subscribe(changed::add);
			coordination.client()
				.create()
				.creatingParentsIfNeeded()
				.forPath(ReserveFormat.ROOT + "/bikes/west",
						ReserveFormat.write(Map.of("a", InstanceData.at("127.0.0.1", 1))).data());

			await().atMost(BOUND).until(() -> changed.contains("bikes"));
			assertThat(reserves.read("bikes")).succeedsWithin(BOUND);
			assertThat(reserves.instances("bikes")).hasSize(1);
		}
	}

}
