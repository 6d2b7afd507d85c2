package io.roster.registry.instances.imports;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.instances.imports.ImportProperties.Registry;
import io.roster.registry.instances.replicas.JoinedReplica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Two replicas whose imports may differ. */
@Tag("slow")
class ImportSharesTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final String URL = "https://west.example.com";

	private static final List<String> SERVICES = IntStream.range(0, 200).mapToObj((number) -> "s" + number).toList();

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final JoinedReplica one = new JoinedReplica(this.ensemble.connectString());

	private final JoinedReplica other = new JoinedReplica(this.ensemble.connectString());

	private final AtomicLong nanos = new AtomicLong();

	private final ImportShares first = new ImportShares(this.one.replicas, this.nanos::get);

	private final ImportShares second = new ImportShares(this.other.replicas, this.nanos::get);

	@AfterEach
	void close() {
		this.one.close();
		this.other.close();
		this.ensemble.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "west" })
	void theOnlyReplicaWithAnImportGetsAllItsServices(String reserve) {
		Registry all = registry(URL, reserve, List.of("*"));
		this.first.offer(all);
		this.second.offer(registry("https://north.example.com", "", List.of("*")));
		await().atMost(BOUND).until(() -> this.one.replicas.offers().size() == 4);
		assertThat(share(this.first, all)).isEqualTo(SERVICES);
	}

	@Test
	void replicasDivideAReserveEvenIfTheirUrlsDiffer() {
		Registry here = registry(URL, "west", List.of("*"));
		Registry there = registry(URL + ":8443", "west", List.of("*"));
		this.first.offer(here);
		this.second.offer(there);
		await().atMost(BOUND).untilAsserted(() -> {
			assertThat(share(this.first, here)).hasSizeBetween(50, 150);
			assertThat(SERVICES).allMatch((service) -> this.first.isResponsibleFor(here, service) != this.second
				.isResponsibleFor(there, service));
		});
	}

	@Test
	void aReplicaThatNamesAServiceIsPreferredToTheWildcard() {
		Registry all = registry(URL, "", List.of("*"));
		Registry named = registry(URL, "", SERVICES.subList(0, 50));
		this.first.offer(all);
		this.second.offer(named);
		await().atMost(BOUND).untilAsserted(() -> {
			assertThat(share(this.first, all)).isEqualTo(SERVICES.subList(50, 200));
			assertThat(share(this.second, named)).isEqualTo(named.services());
		});
	}

	@Test
	void theServicesOfAReplicaThatRestartsAreNotRemoved() {
		Registry narrow = registry(URL, "west", List.of("s0"));
		this.first.offer(narrow);
		this.second.offer(registry(URL, "west", List.of("*")));
		await().atMost(BOUND).until(() -> this.one.replicas.offers().size() == 3);
		this.first.refresh();
		this.other.close();
		await().atMost(BOUND).until(() -> this.one.replicas.offers().size() == 2);
		elapse(119);
		assertThat(share(this.first, narrow)).containsExactly("s0");
		elapse(1);
		assertThat(share(this.first, narrow)).isEqualTo(SERVICES);
	}

	@Test
	void aReserveIsAbandonedTwoMinutesAfterItsLastReplica() {
		this.second.offer(registry(URL, "west", List.of("*")));
		await().atMost(BOUND).until(() -> this.one.replicas.knowsAllOffers() && !this.one.replicas.offers().isEmpty());
		elapse(600);
		assertThat(this.first.isAbandoned("north")).isTrue();
		assertThat(this.first.isAbandoned("west")).isFalse();
		this.other.close();
		await().atMost(BOUND).until(() -> this.one.replicas.offers().isEmpty());
		elapse(119);
		assertThat(this.first.isAbandoned("west")).isFalse();
		elapse(1);
		assertThat(this.first.isAbandoned("west")).isTrue();
	}

	@Test
	void aReplicaWithUnreadableDataGetsNoShareButMayHaveAnyReserve() throws Exception {
		JoinedReplica.joinWithUnreadableData(this.other.coordination);
		Registry all = registry(URL, "west", List.of("*"));
		this.first.offer(all);
		await().atMost(BOUND).untilAsserted(() -> assertThat(share(this.first, all)).isEqualTo(SERVICES));
		elapse(600);
		assertThat(this.first.isAbandoned("north")).isFalse();
	}

	private void elapse(int seconds) {
		this.nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
		this.first.refresh();
	}

	private static List<String> share(ImportShares shares, Registry registry) {
		return SERVICES.stream().filter((service) -> shares.isResponsibleFor(registry, service)).toList();
	}

	private static Registry registry(String url, String reserve, List<String> services) {
		return new Registry(URI.create(url), null, services, "", reserve);
	}

}
