package io.roster.registry.instances.check;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.instances.check.ChecksView.UnreachableInstances;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.Probe;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.RegistrationOwner;
import io.roster.registry.instances.registration.Replica;
import io.roster.registry.instances.replicas.CheckReport;
import io.roster.registry.instances.replicas.JoinedReplica;
import io.roster.registry.instances.replicas.ReplicaMembership;
import io.roster.registry.instances.replicas.WorkShares.CheckDuty;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Two replicas, and instances that the first is responsible for. A replica that is cut
 * off from an instance cannot resolve its name.
 */
@Tag("slow")
class CutReplicaTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	/** Enough instances to fill the sample, so that the evidence soon suffices. */
	private static final String[] ALL = { "a", "b", "c", "d", "e", "f", "g", "h", "i", "j" };

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final List<Checker> checkers = new ArrayList<>();

	private volatile int status = 200;

	private int nextId;

	private HttpServer endpoint;

	private Checker first;

	private Checker second;

	@BeforeEach
	void start() throws Exception {
		this.endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.endpoint.createContext("/", (exchange) -> {
			exchange.sendResponseHeaders(this.status, -1);
			exchange.close();
		});
		this.endpoint.start();
		this.first = new Checker("first");
		this.second = new Checker("second");
		await().atMost(BOUND)
			.until(() -> this.checkers.stream().allMatch((each) -> each.replicas.reports().size() == 2));
	}

	@AfterEach
	void stop() {
		this.checkers.forEach(Checker::close);
		this.endpoint.stop(0);
		this.ensemble.close();
	}

	@Test
	void theSecondReplicaChecksTheInstancesAndTheFirstIsNamedUntilTheRepair() throws Exception {
		register(100, ALL);
		awaitUp(ALL);
		this.first.cutOff.addAll(List.of(ALL));
		awaitUnreachable(ALL.length);
		awaitUp(ALL);
		this.first.cutOff.clear();
		awaitQuiet();
		awaitUp(ALL);
	}

	@Test
	@Tag("variant")
	void theSecondReplicaNoticesAStartASicknessAndADeath() throws Exception {
		this.first.cutOff.add("a");
		register(100, "a");
		awaitUp("a");
		awaitUnreachable(1);
		this.status = 503;
		awaitUp();
		this.status = 200;
		awaitUp("a");
		this.second.cutOff.add("a");
		awaitUp();
		this.second.cutOff.clear();
		awaitUp("a");
		this.first.cutOff.clear();
		await().atMost(BOUND).until(() -> unreachable().isEmpty());
	}

	@Test
	@Tag("variant")
	void wrongFailuresAreCorrectedWithoutWaitingForTheInterval() throws Exception {
		this.first.cutOff.addAll(List.of(ALL));
		register(Duration.ofHours(1).toMillis(), ALL);
		awaitUp(ALL);
	}

	@Test
	void aDeadInstanceIsNotBlamedOnAReplica() throws Exception {
		register(100, "a", "b");
		awaitUp("a", "b");
		this.second.cutOff.add("a");
		this.first.cutOff.add("a");
		awaitUp("b");
		int calls = this.second.calls.get();
		await().atMost(BOUND).failFast(() -> !unreachable().isEmpty()).until(() -> this.second.calls.get() > calls + 3);
		this.first.cutOff.clear();
		awaitUp("a", "b");
		awaitQuiet();
	}

	@Test
	@Tag("variant")
	void besideOnlyAReplicaWithUnreadableDataTheFirstDecidesAgain() throws Exception {
		JoinedReplica.joinWithUnreadableData(this.first.replica.coordination);
		await().atMost(BOUND).until(() -> !this.first.replicas.knowsAllOffers());
		this.first.cutOff.add("a");
		register(100, "a");
		awaitUp("a");
		this.checkers.remove(this.second);
		this.second.close();
		awaitUp();
	}

	private void register(long intervalMs, String... hosts) throws Exception {
		int port = this.endpoint.getAddress().getPort();
		for (String host : hosts) {
			RegistrationKey key = Stream.generate(() -> new RegistrationKey("consul", "", "id-" + this.nextId++))
				.filter((each) -> this.first.replicas.dutyFor(each.registrationId()) != CheckDuty.NONE)
				.findFirst()
				.orElseThrow();
			Probe probe = new Probe(host, port, false, "/", "GET", Map.of(), intervalMs, 10_000, 1, 1);
			HealthCheck check = new HealthCheck("c", "c", HealthCheck.State.CRITICAL, "", 0, 0, 600_000, probe);
			ClientRegistration registration = new ClientRegistration("maps", InstanceData.at(host, port),
					Duration.ofMinutes(10), JsonNodeFactory.instance.objectNode(), List.of(check));
			this.first.replica.registrations.register(key, registration, RegistrationOwner.SERVER)
				.get(30, TimeUnit.SECONDS);
		}
	}

	private void awaitUp(String... hosts) {
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(this.first.replica.directory.instances("maps").instances()).isNotEmpty()
				.filteredOn(Instance::routable)
				.map(Instance::address)
				.containsExactlyInAnyOrder(hosts));
	}

	private void awaitUnreachable(int count) {
		for (Checker checker : this.checkers) {
			await().atMost(BOUND)
				.untilAsserted(
						() -> assertThat(new ChecksController(checker.replicas).checks().unreachable()).singleElement()
							.satisfies((finding) -> {
								assertThat(finding.replica()).isEqualTo("first");
								assertThat(finding.instances()).isEqualTo(count);
								assertThat(finding.example()).matches("[a-j]:" + this.endpoint.getAddress().getPort());
							}));
		}
	}

	private List<UnreachableInstances> unreachable() {
		return new ChecksController(this.second.replicas).checks().unreachable();
	}

	private void awaitQuiet() {
		await().atMost(BOUND)
			.untilAsserted(() -> assertThat(this.second.replicas.reports()).containsOnly(CheckReport.EMPTY));
	}

	private final class Checker {

		private final Set<String> cutOff = ConcurrentHashMap.newKeySet();

		private final AtomicInteger calls = new AtomicInteger();

		private final Replica replica;

		private final ReplicaMembership replicas;

		private final CheckRounds rounds;

		Checker(String name) throws Exception {
			this.replica = new Replica(CutReplicaTests.this.ensemble.connectString(), System::nanoTime,
					Replica.limits(DataSize.ofKilobytes(768), DataSize.ofMegabytes(32)));
			this.replicas = JoinedReplica.join(this.replica.coordination);
			this.rounds = new CheckRounds(this.replica.states, this.replica.registrations, this.replicas,
					new ProbeAddresses(true, (port) -> false, this::resolve), () -> name);
			this.rounds.start();
			CutReplicaTests.this.checkers.add(this);
		}

		private InetAddress resolve(String host) throws UnknownHostException {
			this.calls.incrementAndGet();
			if (this.cutOff.contains(host)) {
				throw new UnknownHostException(host);
			}
			return InetAddress.getLoopbackAddress();
		}

		void close() {
			this.rounds.stop();
			this.rounds.close();
			this.replicas.close();
			this.replica.close();
		}

	}

}
