package io.roster.discovery.directory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.InstanceVersion;
import io.roster.discovery.Nodes;
import io.roster.discovery.directory.RegisteredNodes.Changes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class RegisteredNodesTests {

	private final RegisteredNodes registeredNodes = new RegisteredNodes();

	private final SelfPreservation selfPreservation = new SelfPreservation(Duration.ZERO);

	private ServiceIndex index = ServiceIndex.notLoaded().asLoaded(true);

	@Test
	void anInstanceInBothLayoutsIsListedByItsSequentialZnode() {
		InstanceVersion curator = Nodes.curator("bike", "uuid", 1, 8001, "uuid");
		InstanceVersion sequential = Nodes.sequential("bike", 0, 2, 8001, "uuid");
		put(curator);
		assertThat(ids()).containsExactly("uuid");
		put(sequential);
		assertThat(ids()).containsExactly("bike0000000000");
		remove(sequential);
		assertThat(ids()).containsExactly("uuid");
		put(sequential);
		remove(curator);
		assertThat(ids()).containsExactly("bike0000000000");
	}

	@Test
	void theNodeOfALostSessionIsNotListedBesideTheNewOne() {
		InstanceVersion old = Nodes.sequential("bike", 0, 1, 8001, "uuid");
		InstanceVersion renewed = Nodes.sequential("bike", 1, 9, 8001, "uuid");
		put(old);
		put(renewed);
		assertThat(ids()).containsExactly("bike0000000001");
		remove(old);
		assertThat(ids()).containsExactly("bike0000000001");
		put(old);
		remove(renewed);
		assertThat(ids()).containsExactly("bike0000000000");
	}

	@Test
	void znodesAtOneEndpointAreAllListedIfTheyShareNoRegistrationId() {
		put(Nodes.sequential("bike", 0, 1, "127.0.0.1:8001"));
		put(Nodes.sequential("bike", 1, 2, "127.0.0.1:8001"));
		put(Nodes.sequential("bike", 2, 3, 8001, "one"));
		put(Nodes.sequential("bike", 3, 4, 8001, "other"));
		assertThat(ids()).hasSize(4);
	}

	@Test
	void oneRegistrationAtTwoEndpointsIsTwoInstances() {
		put(Nodes.sequential("bike", 0, 1, 8001, "same"));
		put(Nodes.sequential("bike", 1, 2, 8002, "same"));
		assertThat(ids()).hasSize(2);
	}

	@Test
	@Timeout(30)
	void tenThousandInstancesMayHaveTheSameId() {
		Changes changes = new Changes();
		for (int i = 0; i < 10_000; i++) {
			this.registeredNodes.put(Nodes.sequential("bike", i, i, 8000 + i, "same"), changes);
		}
		assertThat(changes.added()).hasSize(10_000);
	}

	@Test
	void anIdAtTwoEndpointsInTwoLayoutsIsTwoInstances() {
		put(Nodes.curator("bike", "same", 1, 8001, "same"));
		put(Nodes.sequential("bike", 0, 2, 8002, "same"));
		assertThat(ids()).hasSize(2);
	}

	@Test
	void oneIdInTwoServicesIsTwoInstances() {
		put(Nodes.curator("bike", "1", 1, 8001, "1"));
		put(Nodes.curator("car", "1", 2, 8001, "1"));
		put(Nodes.sequential("car", 0, 3, 8001, "1"));
		assertThat(ids()).containsExactly("1", "car0000000000");
	}

	@Test
	void aDirectRegistrationHidesAEurekaOrConsulRegistrationAtItsEndpoint() {
		InstanceVersion asClient = Nodes.ofClient("bike", 0, 1, 8001, 1);
		InstanceVersion itself = Nodes.sequential("bike", 1, 2, 8001, "uuid");
		put(asClient);
		put(Nodes.ofClient("bike", 2, 3, 8002, 2));
		put(Nodes.sequential("car", 0, 4, 8002, "car"));
		assertThat(ids()).containsExactly("bike0000000000", "bike0000000002", "car0000000000");
		put(itself);
		assertThat(ids()).containsExactly("bike0000000001", "bike0000000002", "car0000000000");
		remove(asClient);
		put(asClient);
		assertThat(ids()).containsExactly("bike0000000001", "bike0000000002", "car0000000000");
		remove(itself);
		assertThat(ids()).containsExactly("bike0000000000", "bike0000000002", "car0000000000");
	}

	/** What comes of many changes is what comes of the nodes that are left. */
	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5 })
	void incrementalChangesYieldTheSameIndexAsAFullRead(long seed) {
		Random random = new Random(seed);
		Map<String, InstanceVersion> standing = new HashMap<>();
		Map<String, Instance> followed = new HashMap<>();
		for (int zxid = 1; zxid <= 2_000; zxid++) {
			IndexBuilder.Update update = random.nextInt(20) == 0 ? reread(random, zxid, standing)
					: step(random, zxid, standing);
			this.index = update.index();
			update.events().forEach((event) -> follow(followed, event));
			if (zxid % 50 == 0) {
				assertThat(this.index.services()).hasSameSizeAs(anew(random, standing).services());
				assertThat(this.index.revision()).isEqualTo(anew(random, standing).revision());
				assertThat(instances(this.index)).isEqualTo(instances(anew(random, standing)));
				assertThat(followed.values()).containsExactlyInAnyOrderElementsOf(instances(this.index));
			}
		}
	}

	private static InstanceVersion any(Random random, int zxid) {
		String service = random.nextBoolean() ? "bike" : "car";
		int number = random.nextInt(8);
		String registration = random.nextInt(4) == 0 ? null : "r" + random.nextInt(4);
		int port = 8000 + random.nextInt(3);
		return switch (random.nextInt(3)) {
			case 0 -> Nodes.sequential(service, number, zxid, port, registration);
			case 1 -> Nodes.ofClient(service, number, zxid, port, random.nextInt(4));
			default -> Nodes.curator(service, "i" + number, zxid, port, registration);
		};
	}

	private IndexBuilder.Update step(Random random, int zxid, Map<String, InstanceVersion> standing) {
		Changes changes = new Changes();
		change(random, zxid, standing, changes);
		return applied(changes);
	}

	private IndexBuilder.Update reread(Random random, int zxid, Map<String, InstanceVersion> standing) {
		Changes changes = new Changes();
		for (int i = 0; i < 10; i++) {
			change(random, zxid, standing, changes);
		}
		return applied(changes);
	}

	private void change(Random random, int zxid, Map<String, InstanceVersion> standing, Changes changes) {
		InstanceVersion instance = any(random, zxid);
		InstanceVersion known = standing.get(instance.path());
		if (known != null && random.nextInt(3) > 0) {
			standing.remove(known.path());
			this.registeredNodes.remove(known, changes);
			return;
		}
		if (known != null && random.nextBoolean()) {
			String registration = random.nextBoolean() ? known.registrationId() : "r" + random.nextInt(4);
			instance = Nodes.instance(known.path(), known.czxid(), zxid,
					Nodes.json(8000 + random.nextInt(3), registration, InstanceStatus.UP));
		}
		standing.put(instance.path(), instance);
		this.registeredNodes.put(instance, changes);
	}

	private ServiceIndex anew(Random random, Map<String, InstanceVersion> standing) {
		List<InstanceVersion> all = new ArrayList<>(standing.values());
		Collections.shuffle(all, random);
		RegisteredNodes fresh = new RegisteredNodes();
		Changes changes = new Changes();
		all.forEach((each) -> fresh.put(each, changes));
		IndexBuilder.Update update = new IndexBuilder.Update(ServiceIndex.notLoaded().asLoaded(true));
		IndexBuilder.apply(changes, this.selfPreservation.evaluate(changes, fresh, 0, false), update);
		return update.index();
	}

	private static List<Instance> instances(ServiceIndex index) {
		return index.services().values().stream().flatMap((service) -> service.instances().stream()).toList();
	}

	private static void follow(Map<String, Instance> followed, ServiceEvent event) {
		if (event instanceof ServiceEvent.Removed removed) {
			assertThat(followed.remove(removed.instance().path())).isEqualTo(removed.instance());
		}
		else if (event instanceof ServiceEvent.Updated updated) {
			assertThat(followed.put(updated.after().path(), updated.after())).isEqualTo(updated.before());
		}
		else if (event instanceof ServiceEvent.Added added) {
			assertThat(followed.put(added.instance().path(), added.instance())).isNull();
		}
	}

	private void put(InstanceVersion instance) {
		Changes changes = new Changes();
		this.registeredNodes.put(instance, changes);
		this.index = applied(changes).index();
	}

	private void remove(InstanceVersion instance) {
		Changes changes = new Changes();
		this.registeredNodes.remove(instance, changes);
		this.index = applied(changes).index();
	}

	private IndexBuilder.Update applied(Changes changes) {
		IndexBuilder.Update update = new IndexBuilder.Update(this.index);
		IndexBuilder.apply(changes, this.selfPreservation.evaluate(changes, this.registeredNodes, 0, false), update);
		return update;
	}

	private List<String> ids() {
		return instances(this.index).stream().map(Instance::id).toList();
	}

}
