package io.roster.discovery.directory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.InstanceVersion;
import io.roster.discovery.Nodes;
import io.roster.discovery.directory.RegisteredNodes.Changes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The rule of {@link SelfPreservation}, on a clock that is moved by hand. */
class SelfPreservationTests {

	private static final Duration GRACE = Duration.ofSeconds(30);

	private final SelfPreservation selfPreservation = new SelfPreservation(GRACE);

	private final RegisteredNodes registeredNodes = new RegisteredNodes();

	private ServiceIndex index = ServiceIndex.notLoaded().asLoaded(true);

	private List<ServiceEvent> told = List.of();

	private long now = Long.MAX_VALUE - Duration.ofSeconds(20).toNanos();

	@Test
	void losingOneOfTwoInstancesCreatesNoSuspect() {
		arrive(up(1, 8001), up(2, 8002));
		leave(up(1, 8001));
		assertThat(listed()).containsExactly("2");
	}

	@Test
	void theLastInstanceStaysAsASuspectForTheGracePeriod() {
		arrive(up(1, 8001));
		leave(up(1, 8001));
		assertThat(listed()).containsExactly("1?");
		assertThat(this.index.service("bike").instances().get(0).routable()).isTrue();
		pass(GRACE.minusMillis(1));
		assertThat(listed()).containsExactly("1?");
		pass(Duration.ofMillis(1));
		assertThat(listed()).isEmpty();
		assertThat(this.index.revisionText()).isEqualTo("0");
	}

	@Test
	void aRootThatIsDeletedByHandNeverEmptiesAList() {
		InstanceVersion[] all = upTo(5);
		arrive(all);
		for (InstanceVersion each : all) {
			leave(each);
			assertThat(listed()).isNotEmpty();
			pass(Duration.ofMillis(3));
		}
		assertThat(listed()).containsExactly("1?", "2?", "3?", "4?", "5?");
	}

	@Test
	void losingMostInstancesAtOnceCreatesSuspectsAndUpdateEvents() {
		InstanceVersion[] all = upTo(5);
		arrive(all);
		leave(all[0], all[1], all[2]);
		assertThat(listed()).containsExactly("1?", "2?", "3?", "4", "5");
		assertThat(this.told).hasSize(3).allSatisfy((event) -> {
			ServiceEvent.Updated updated = (ServiceEvent.Updated) event;
			assertThat(updated.before().suspect()).isFalse();
			assertThat(updated.after().suspect()).isTrue();
		});
	}

	@Test
	void losingHalfOfTheInstancesAtOnceCreatesNoSuspects() {
		InstanceVersion[] all = upTo(4);
		arrive(all);
		leave(all[0], all[1]);
		assertThat(listed()).containsExactly("3", "4");
	}

	@Test
	void lossesThatAreFarApartAreNotAddedUp() {
		InstanceVersion[] all = upTo(4);
		arrive(all);
		leave(all[0]);
		pass(SelfPreservation.WINDOW.plusMillis(1));
		leave(all[1]);
		pass(SelfPreservation.WINDOW.plusMillis(1));
		leave(all[2]);
		assertThat(listed()).containsExactly("4");
	}

	@Test
	void lossesInTheMinuteAfterAnOutageAreAddedUp() {
		InstanceVersion[] all = upTo(4);
		arrive(all);
		this.selfPreservation.recordEnsembleRecovery(this.now);
		pass(Duration.ofSeconds(20));
		leave(all[0]);
		pass(Duration.ofSeconds(10));
		leave(all[1]);
		pass(Duration.ofSeconds(10));
		leave(all[2]);
		assertThat(listed()).containsExactly("1?", "2?", "3?", "4");
		pass(Duration.ofSeconds(10));
		assertThat(listed()).containsExactly("2?", "3?", "4");
		pass(Duration.ofSeconds(20));
		assertThat(listed()).containsExactly("4");
	}

	@Test
	void lossesAreNoLongerAddedUpAMinuteAfterAnOutage() {
		InstanceVersion[] all = upTo(4);
		arrive(all);
		this.selfPreservation.recordEnsembleRecovery(this.now);
		pass(Duration.ofSeconds(50));
		leave(all[0]);
		pass(Duration.ofSeconds(11));
		leave(all[1]);
		pass(Duration.ofSeconds(6));
		leave(all[2]);
		assertThat(listed()).containsExactly("4");
	}

	@Test
	void drainingInstancesDoNotBecomeSuspects() {
		InstanceVersion[] all = upTo(3);
		arrive(all);
		InstanceVersion[] draining = { draining(1), draining(2), draining(3) };
		arrive(draining);
		leave(draining);
		assertThat(listed()).isEmpty();
	}

	@Test
	void deregisteredInstancesDoNotBecomeSuspects() {
		InstanceVersion[] all = upTo(3);
		arrive(all);
		Changes changes = new Changes();
		for (InstanceVersion each : all) {
			changes.recordDeregistered(each);
			this.registeredNodes.remove(each, changes);
		}
		apply(changes, false);
		assertThat(listed()).isEmpty();
	}

	@Test
	void unroutableInstancesDoNotBecomeSuspects() {
		InstanceVersion out = Nodes.sequential("bike", 1, 1, Nodes.json(8001, null, InstanceStatus.OUT_OF_SERVICE));
		InstanceVersion text = Nodes.sequential("bike", 2, 2, "bike");
		arrive(out, text, up(3, 8003), up(4, 8004));
		leave(out, text, up(3, 8003));
		assertThat(listed()).containsExactly("4");
	}

	@Test
	void aSuspectGoesAtOnceWhenItsEndpointHasANewName() {
		InstanceVersion[] all = upTo(2);
		arrive(all);
		leave(all);
		arrive(Nodes.sequential("bike", 7, 70, 8002, null));
		assertThat(listed()).containsExactly("1?", "7");
		assertThat(this.told).hasExactlyElementsOfTypes(ServiceEvent.Removed.class, ServiceEvent.Added.class);
	}

	@Test
	void aSuspectGoesAtOnceWhenItsRegistrationHasANewName() {
		InstanceVersion old = Nodes.sequential("bike", 1, 1, 8001, "uuid");
		arrive(old);
		leave(old);
		assertThat(listed()).containsExactly("1?");
		arrive(Nodes.sequential("bike", 2, 2, 9999, "uuid"));
		assertThat(listed()).containsExactly("2");
	}

	/** As with a constant {@code spring.cloud.zookeeper.discovery.instance-id}. */
	@Test
	void anInstanceWithASharedIdReplacesOnlyTheSuspectAtItsEndpoint() {
		InstanceVersion[] all = IntStream.rangeClosed(1, 3)
			.mapToObj((i) -> Nodes.sequential("bike", i, i, 8000 + i, "same"))
			.toArray(InstanceVersion[]::new);
		arrive(all);
		leave(all);
		arrive(Nodes.sequential("bike", 7, 70, 8002, "same"));
		assertThat(listed()).containsExactly("1?", "3?", "7");
	}

	@Test
	void aSuspectIsRemovedWhenAnotherInstanceTakesItsName() {
		InstanceVersion[] all = upTo(2);
		arrive(all);
		leave(all);
		arrive(Nodes.sequential("bike", 1, 70, 9999, null));
		assertThat(listed()).containsExactly("1", "2?");
	}

	@Test
	void anEnsembleRebuiltWithoutDataCausesNoDuplicateInstances() {
		InstanceVersion[] all = { Nodes.sequential("bike", 0, 100, 8000, "a"),
				Nodes.sequential("bike", 1, 101, 8001, "b"), Nodes.sequential("bike", 2, 102, 8002, "c") };
		arrive(all);
		this.selfPreservation.recordEnsembleRecovery(this.now);
		leave(all);
		assertThat(listed()).containsExactly("0?", "1?", "2?");
		arrive(Nodes.sequential("bike", 0, 5, 8001, "b"));
		assertThat(listed()).containsExactly("0", "2?");
		arrive(Nodes.sequential("bike", 1, 6, 8000, "a"));
		assertThat(listed()).containsExactly("0", "1", "2?");
		arrive(Nodes.sequential("bike", 2, 7, 8002, "c"));
		assertThat(listed()).containsExactly("0", "1", "2");
		pass(GRACE);
		assertThat(listed()).containsExactly("0", "1", "2");
	}

	@Test
	void instancesThatAreReadUnderNewNamesLeaveNoSuspects() {
		InstanceVersion[] before = upTo(3);
		arrive(before);
		Changes changes = new Changes();
		for (InstanceVersion each : before) {
			this.registeredNodes.remove(each, changes);
		}
		for (int i = 1; i <= 3; i++) {
			this.registeredNodes.put(Nodes.sequential("bike", i + 10, i + 10, 8000 + i, null), changes);
		}
		apply(changes, false);
		assertThat(listed()).containsExactly("11", "12", "13");
	}

	@Test
	void anInstanceIsNotLostIfItsEndpointIsListedUnderAnotherName() {
		InstanceVersion[] old = upTo(3);
		arrive(old);
		arrive(Nodes.sequential("bike", 11, 11, 8001, null), Nodes.sequential("bike", 12, 12, 8002, null));
		leave(old);
		assertThat(listed()).containsExactly("11", "12");
	}

	@Test
	void aZeroGracePeriodDisablesSuspects() {
		SelfPreservation none = new SelfPreservation(Duration.ZERO);
		InstanceVersion only = up(1, 8001);
		arrive(only);
		Changes changes = new Changes();
		this.registeredNodes.remove(only, changes);
		IndexBuilder.Update update = new IndexBuilder.Update(this.index);
		IndexBuilder.apply(changes, none.evaluate(changes, this.registeredNodes, this.now, false), update);
		assertThat(update.index().services()).isEmpty();
	}

	@Test
	void restoredInstancesBecomeSuspectsOnlyIfTheirServiceWouldBeEmpty() {
		InstanceVersion[] all = upTo(3);
		arrive(all);
		arrive(Nodes.sequential("car", 1, 50, 9001, null), Nodes.sequential("car", 2, 51, 9002, null),
				Nodes.sequential("car", 3, 52, 9003, null));
		Changes changes = new Changes();
		for (InstanceVersion each : all) {
			this.registeredNodes.remove(each, changes);
		}
		this.registeredNodes.remove(Nodes.sequential("car", 1, 50, 9001, null), changes);
		this.registeredNodes.remove(Nodes.sequential("car", 2, 51, 9002, null), changes);
		apply(changes, true);
		assertThat(listed()).containsExactly("1?", "2?", "3?");
		assertThat(this.index.service("car").instances()).singleElement().returns(3, Instance::sequence);
		leave(Nodes.sequential("car", 3, 52, 9003, null));
		assertThat(this.index.service("car").instances()).singleElement().returns(3, Instance::sequence);
	}

	@Test
	void suspectsEndAlsoIfALayoutIsReadForTheFirstTimeMeanwhile() {
		arrive(upTo(2));
		leave(upTo(2));
		assertThat(listed()).containsExactly("1?", "2?");
		arrive(up(3, 8003), up(4, 8004));
		Changes changes = new Changes();
		this.registeredNodes.remove(up(3, 8003), changes);
		apply(changes, true);
		assertThat(listed()).containsExactly("1?", "2?", "4");
		pass(GRACE);
		assertThat(listed()).containsExactly("4");
	}

	@Test
	void aNodeThatIsReadAgainAfterItWasMissedIsNoSuspectAnyMore() {
		InstanceVersion only = up(1, 8001);
		arrive(only);
		leave(only);
		arrive(only);
		assertThat(listed()).containsExactly("1");
		assertThat(this.told).singleElement().isInstanceOf(ServiceEvent.Updated.class);
	}

	@Test
	@Tag("slow")
	void tenThousandDeletedInstancesAllBecomeSuspects() {
		InstanceVersion[] all = upTo(10_000);
		arrive(all);
		for (InstanceVersion each : all) {
			leave(each);
		}
		assertThat(this.index.service("bike").instances()).hasSize(10_000).allMatch(Instance::suspect);
		List<InstanceVersion> back = IntStream.rangeClosed(1, 10_000)
			.mapToObj((i) -> Nodes.sequential("bike", 20_000 + i, 20_000 + i, 8000 + i, null))
			.toList();
		back.forEach(this::arrive);
		assertThat(this.index.service("bike").instances()).hasSize(10_000).noneMatch(Instance::suspect);
	}

	private static InstanceVersion up(int sequence, int port) {
		return Nodes.sequential("bike", sequence, sequence, port, null);
	}

	private static InstanceVersion draining(int sequence) {
		return Nodes.instance(String.format("/servers/bike%010d", sequence), sequence, 1,
				Nodes.json(8000 + sequence, null, InstanceStatus.DRAINING));
	}

	private static InstanceVersion[] upTo(int count) {
		return IntStream.rangeClosed(1, count).mapToObj((i) -> up(i, 8000 + i)).toArray(InstanceVersion[]::new);
	}

	private void arrive(InstanceVersion... instances) {
		Changes changes = new Changes();
		for (InstanceVersion each : instances) {
			this.registeredNodes.put(each, changes);
		}
		apply(changes, false);
	}

	private void leave(InstanceVersion... instances) {
		Changes changes = new Changes();
		for (InstanceVersion each : instances) {
			this.registeredNodes.remove(each, changes);
		}
		apply(changes, false);
	}

	private void apply(Changes changes, boolean first) {
		IndexBuilder.Update update = new IndexBuilder.Update(this.index);
		IndexBuilder.apply(changes, this.selfPreservation.evaluate(changes, this.registeredNodes, this.now, first),
				update);
		take(update);
	}

	private void pass(Duration time) {
		this.now += time.toNanos();
		IndexBuilder.Update update = new IndexBuilder.Update(this.index);
		this.selfPreservation.expire(this.now).forEach(update::remove);
		take(update);
	}

	private void take(IndexBuilder.Update update) {
		this.index = update.index();
		this.told = update.events();
	}

	private List<String> listed() {
		List<String> listed = new ArrayList<>();
		this.index.service("bike")
			.instances()
			.forEach((each) -> listed.add(each.sequence() + (each.suspect() ? "?" : "")));
		return listed;
	}

}
