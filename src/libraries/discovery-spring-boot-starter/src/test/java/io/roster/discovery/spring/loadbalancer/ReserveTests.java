package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;
import static org.awaitility.Awaitility.await;

/**
 * No request fails while an instance anywhere answers, and none crosses while one at home
 * is usable.
 */
@Tag("slow")
class ReserveTests {

	private static final String MAIN_CLIENTS = "REST_CLIENT|WEB_CLIENT|FEIGN|WEBMVC_GATEWAY|WEBFLUX_GATEWAY";

	private static final AtomicInteger services = new AtomicInteger();

	private static LocalEnsemble ensemble;

	private static Callers callers;

	/** The others have no suspects. */
	private static Callers patient;

	private final String service = "peers-" + services.getAndIncrement();

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		callers = Callers.withGateways(ensemble);
		patient = Callers.withoutGateways(ensemble, List.of("roster.discovery.suspect-grace=10m"));
	}

	@AfterAll
	static void stop() {
		patient.close();
		callers.close();
		ensemble.close();
	}

	@ParameterizedTest
	@EnumSource(mode = Mode.MATCH_ALL, names = MAIN_CLIENTS)
	void requestsGoToTheReserveOnlyWhileAllLocalInstancesAreDead(ClientKind client) throws Exception {
		assertReserveIsUsedOnlyWhileLocalInstancesAreDead(client);
	}

	@ParameterizedTest
	@Tag("variant")
	@EnumSource(mode = Mode.MATCH_NONE, names = MAIN_CLIENTS)
	void theOtherClientsUseTheReserveInTheSameWay(ClientKind client) throws Exception {
		assertReserveIsUsedOnlyWhileLocalInstancesAreDead(client);
	}

	private void assertReserveIsUsedOnlyWhileLocalInstancesAreDead(ClientKind client) throws Exception {
		try (Peer home = Peer.answeringAtOnce();
				Peer abroad = Peer.answeringAtOnce();
				Peer back = Peer.answeringAtOnce()) {
			// A dead instance of the reserve is ejected like any other.
			reserve(Map.of("dead", InstanceData.at("127.0.0.1", RefusingPort.shared()), "alive",
					InstanceData.at("127.0.0.1", abroad.port())));
			String first = callers.register(this.service, home.port());
			assertThat(answers(client)).containsOnly(home.port());

			callers.consumer().getBean(CuratorFramework.class).delete().forPath(first);
			callers.awaitInstances(this.service, 0);
			assertThat(answers(client)).containsOnly(abroad.port());

			reserve(Map.of("alive", InstanceData.at("127.0.0.1", abroad.port())));
			// More than a request has attempts.
			for (int i = 0; i < 12; i++) {
				callers.register(this.service, RefusingPort.shared());
			}
			assertThat(answers(client)).containsOnly(abroad.port());

			callers.register(this.service, back.port());
			await().until(() -> client.call(callers, HttpMethod.GET, this.service) == back.port());
		}
	}

	@ParameterizedTest
	@Tag("variant")
	@EnumSource
	void theLastLocalInstanceComesBeforeTheReserve(ClientKind client) throws Exception {
		try (Peer home = Peer.answeringAtOnce(); Peer abroad = Peer.answeringAtOnce()) {
			reserve(Map.of("alive", InstanceData.at("127.0.0.1", abroad.port())));
			for (int i = 0; i < 12; i++) {
				callers.register(this.service, Peer.refusingPort());
			}
			callers.register(this.service, home.port());
			assertThat(answers(client)).containsOnly(home.port());
		}
	}

	@ParameterizedTest
	@Tag("variant")
	@EnumSource
	void anUploadThatAllLocalInstancesDropEjectsNoInstance(ClientKind client) throws Exception {
		try (Peer.Dropping one = Peer.dropping();
				Peer.Dropping other = Peer.dropping();
				ScriptedPeer abroad = new ScriptedPeer((request, answer) -> answer.ok())) {
			reserve(Map.of("alive", InstanceData.at("127.0.0.1", abroad.port())));
			callers.replaceInstances(this.service, one, "1", List.of(other));
			assertThat(catchException(
					() -> client.send(callers, HttpMethod.PUT, ClientKind.uri(this.service), "a".repeat(200_000))))
				.isNotNull();
			await().until(() -> one.dropped() + other.dropped() > 0 && callers.inFlight(this.service) == 0);
			assertThat(callers.ejected(this.service)).isEmpty();
			assertThat(abroad.requests()).isEmpty();
		}
	}

	@Test
	void reserveCopiesForOlderCallersGetNoRequestWhileALocalInstanceIsUsable() throws Exception {
		try (Peer home = Peer.answeringAtOnce(); Peer abroad = Peer.answeringAtOnce()) {
			InstanceData copy = InstanceData.at("127.0.0.1", abroad.port())
				.withMetadata(Map.of(ReserveFormat.CENTRE_KEY, "west"));
			callers.consumer()
				.getBean(CuratorFramework.class)
				.create()
				.creatingParentsIfNeeded()
				.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
				.forPath("/servers/" + this.service, InstanceFormat.write(this.service, "copy", Instant.now(), copy));
			callers.awaitInstances(this.service, 1);
			assertThat(answers(ClientKind.REST_CLIENT)).containsOnly(abroad.port());
			callers.register(this.service, home.port());
			assertThat(answers(ClientKind.REST_CLIENT)).containsOnly(home.port());
		}
	}

	@Test
	void theReserveComesBeforeSuspectsAndTheyComeBeforeADeadReserve() throws Exception {
		try (Peer home = Peer.answeringAtOnce(); Peer abroad = Peer.answeringAtOnce()) {
			reserve(Map.of("alive", InstanceData.at("127.0.0.1", abroad.port())));
			List<String> paths = List.of(patient.register(this.service, home.port()),
					patient.register(this.service, home.port()));
			assertThat(answers(patient, ClientKind.REST_CLIENT)).containsOnly(home.port());

			for (String path : paths) {
				patient.consumer().getBean(CuratorFramework.class).delete().forPath(path);
			}
			await()
				.untilAsserted(() -> assertThat(answers(patient, ClientKind.REST_CLIENT)).containsOnly(abroad.port()));

			// More than a request has attempts.
			reserve(IntStream.range(0, 12)
				.boxed()
				.collect(Collectors.toMap(String::valueOf,
						(id) -> InstanceData.at("127.0.0.1", RefusingPort.shared()))));
			await().until(() -> answers(patient, ClientKind.REST_CLIENT).stream().allMatch((to) -> to == home.port()));
		}
	}

	@Test
	void aLaneWithMoreDeadInstancesThanAttemptsFallsBackToLocalInstances() throws Exception {
		try (Peer home = Peer.answeringAtOnce(); Peer abroad = Peer.answeringAtOnce()) {
			reserve(Map.of("alive", InstanceData.at("127.0.0.1", abroad.port())));
			callers.register(this.service, home.port());
			for (int i = 0; i < 12; i++) {
				callers.register(this.service + "@canary", RefusingPort.shared());
			}
			URI uri = ClientKind.uri(this.service);
			assertThat(IntStream.range(0, 20)
				.map((call) -> Objects.requireNonNull(callers.restClient("restClientBuilder", uri)
					.get()
					.uri(uri)
					.header("baggage", "lane=canary")
					.retrieve()
					.body(Integer.class))))
				.containsOnly(home.port());
		}
	}

	private void reserve(Map<String, InstanceData> instances) throws Exception {
		callers.consumer()
			.getBean(CuratorFramework.class)
			.create()
			.orSetData()
			.creatingParentsIfNeeded()
			.forPath(ReserveFormat.ROOT + "/" + this.service + "/west", ReserveFormat.write(instances).data());
	}

	private List<Integer> answers(ClientKind client) {
		return answers(callers, client);
	}

	private List<Integer> answers(Callers from, ClientKind client) {
		return IntStream.range(0, 20).mapToObj((call) -> client.call(from, HttpMethod.GET, this.service)).toList();
	}

}
