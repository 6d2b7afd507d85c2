package io.roster.registry.instances.check;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.coordination.Coordination;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Replicas that divide the checks.
 */
class CheckingReplicasTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final List<String> IDS = IntStream.range(0, 1_000).mapToObj((number) -> "rest-" + number).toList();

	@Test
	void replicasDivideTheChecksAndTakeOverFromAStoppedReplica() {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Coordination one = Coordination.connect(ensemble.connectString(), Duration.ofSeconds(10));
				Coordination other = Coordination.connect(ensemble.connectString(), Duration.ofSeconds(10))) {
			try (CheckingReplicas first = new CheckingReplicas(one);
					CheckingReplicas second = new CheckingReplicas(other)) {
				await().atMost(BOUND)
					.untilAsserted(() -> assertThat(IDS)
						.allMatch((id) -> first.isResponsibleFor(id) != second.isResponsibleFor(id)));
				long part = IDS.stream().filter(first::isResponsibleFor).count();
				assertThat(part).isBetween(350L, 650L);
				other.close();
				await().atMost(BOUND).untilAsserted(() -> assertThat(IDS).allMatch(first::isResponsibleFor));
				assertThat(IDS).noneMatch(second::isResponsibleFor);
			}
		}
	}

}
