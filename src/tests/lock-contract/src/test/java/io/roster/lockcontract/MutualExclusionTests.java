package io.roster.lockcontract;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What every {@link Way} to take a lock must guarantee, with a real lock service and
 * ZooKeeper. At most one client holds the lock, and the lock becomes free again.
 */
@ExtendWith(SharedServers.Resolver.class)
class MutualExclusionTests {

	/** How long a wrong grant has to show. A task tries twice in this time. */
	private static final Duration OBSERVATION = Duration.ofSeconds(2);

	private static final Duration SHORT_CUT = Duration.ofSeconds(2);

	/** One way of each family. The disturbances of the other ways are variants. */
	private static final String MAIN_WAYS = "METHOD|MONO|CRON|ZOOKEEPER_REGISTRY|LEADER_ELECTION|COMMAND";

	@TempDir
	static Path folder;

	private static LocalEnsemble ensemble;

	private static RunningApplication lockService;

	private final String lock = "invoice-" + UUID.randomUUID();

	private final List<Contender> contenders = new ArrayList<>();

	private final Credentials holderCredentials = new Credentials();

	private TcpProxy holderToService;

	private TcpProxy holderToZooKeeper;

	@BeforeAll
	static void awaitServers(SharedServers servers) {
		ensemble = servers.ensemble();
		lockService = servers.lockService();
		lockService.awaitReady();
	}

	@BeforeEach
	void startProxies() {
		this.holderToService = new TcpProxy(lockService.uri("").getAuthority());
		this.holderToZooKeeper = new TcpProxy(ensemble.connectString());
	}

	@AfterEach
	void stopContenders() {
		this.holderCredentials.resume();
		try {
			this.contenders.forEach(Contender::finish);
			this.contenders.forEach(Contender::stop);
		}
		finally {
			this.holderToService.close();
			this.holderToZooKeeper.close();
		}
	}

	@ParameterizedTest
	@EnumSource
	void contendersWorkOneAfterAnother(Way way) throws IOException {
		List<Contender> remaining = new ArrayList<>(List.of(start(way), start(way), start(way)));
		while (!remaining.isEmpty()) {
			Contender holder = Conditions.await(way + ": a contender works")
				.until(() -> remaining.stream().filter(Contender::isWorking).findAny(), Optional::isPresent)
				.orElseThrow();
			remaining.remove(holder);
			awaitWaiters(way, remaining.size());
			Conditions.assertThroughout(OBSERVATION, way + ": the others wait",
					() -> remaining.stream().noneMatch(Contender::isWorking));
			assertThat(holder.reportsHeld()).as("%s: the holder reports its lock", way).isTrue();
			holder.finish();
		}
		awaitFreeLock(way);
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = MAIN_WAYS)
	void shortCutLeavesOneHolder(Way way) throws IOException {
		Contender holder = startHolder(way);
		Contender next = startWaiter(way);
		cutOffHolder();
		assertNoOverlap(way, holder, next, SHORT_CUT);
		reconnectHolder();
		// A lock that is no longer renewed expires in this time.
		assertNoOverlap(way, holder, next, Settings.TTL.plus(OBSERVATION));
		if (!way.has(Way.Trait.RESIGNS_IN_DOUBT)) {
			assertThat(holder.reportsHeld()).as("%s: the holder has kept its lock", way).isTrue();
		}
		assertLockPassesOn(way, holder, next);
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = MAIN_WAYS)
	@Tag("variant")
	void shortCutInOtherWays(Way way) throws IOException {
		shortCutLeavesOneHolder(way);
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = MAIN_WAYS)
	void cutBeyondTheTtlEndsTheHold(Way way) throws IOException {
		Contender holder = startHolder(way);
		Contender next = startWaiter(way);
		cutOffHolder();
		Conditions.await(way + ": the lock expires").until(next::isWorking);
		if (way.has(Way.Trait.REPORTS_LOSS_LATE)) {
			Conditions.await(way + ": the former holder reports the loss").until(() -> !holder.reportsHeld());
		}
		assertThat(holder.reportsHeld()).as("%s: the former holder reports its lock", way).isFalse();
		reconnectHolder();
		// ZooKeeper's client pauses for up to two seconds before it connects again.
		Conditions.assertThroughout(OBSERVATION.plusSeconds(2), way + ": the lock stays lost",
				() -> !holder.reportsHeld());
		assertLockPassesOn(way, holder, next);
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = MAIN_WAYS)
	@Tag("variant")
	void cutBeyondTheTtlInOtherWays(Way way) throws IOException {
		cutBeyondTheTtlEndsTheHold(way);
	}

	@ParameterizedTest
	@EnumSource(names = { "LOCK_CLIENT", "METHOD", "MONO", "HTTP_REGISTRY", "LEADER_ELECTION" })
	void hangingCredentialsEndTheHold(Way way) throws IOException {
		Contender holder = startHolder(way);
		Contender next = startWaiter(way);
		this.holderCredentials.hang();
		Conditions.await(way + ": the lock expires").until(next::isWorking);
		// This comes first, because a question to the holder also checks its deadline.
		Conditions.await(way + ": the loss listener is called").until(this.holderCredentials::isLossReported);
		assertThat(holder.reportsHeld()).as("%s: the former holder reports its lock", way).isFalse();
		this.holderCredentials.resume();
		assertLockPassesOn(way, holder, next);
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = MAIN_WAYS)
	void cancelledWaiterLeavesAndCancelledHolderKeepsTheLockWhileItWorks(Way way) throws IOException {
		Contender holder = startHolder(way);
		startWaiter(way).cancel();
		awaitWaiters(way, 0);
		Contender next = startWaiter(way);
		holder.cancel();
		assertNoOverlap(way, holder, next, OBSERVATION);
		assertLockPassesOn(way, holder, next);
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = MAIN_WAYS)
	@Tag("variant")
	void cancellationInOtherWays(Way way) throws IOException {
		cancelledWaiterLeavesAndCancelledHolderKeepsTheLockWhileItWorks(way);
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = MAIN_WAYS)
	void stopOfTheHolderPassesTheLockOn(Way way) throws IOException {
		Contender holder = startHolder(way);
		Contender next = startWaiter(way);
		CompletableFuture<Void> stopped = CompletableFuture.runAsync(holder::stop, (task) -> new Thread(task).start());
		if (way.has(Way.Trait.RELEASES_AT_STOP)) {
			Conditions.await(way + ": the stop releases the lock").until(next::isWorking);
			assertThat(holder.reportsHeld()).as("%s: the stopped holder reports its lock", way).isFalse();
		}
		else {
			assertNoOverlap(way, holder, next, OBSERVATION);
		}
		assertLockPassesOn(way, holder, next);
		assertThat(stopped).succeedsWithin(Settings.BOUND);
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = MAIN_WAYS)
	@Tag("variant")
	void stopOfTheHolderInOtherWays(Way way) throws IOException {
		stopOfTheHolderPassesTheLockOn(way);
	}

	private static void assertNoOverlap(Way way, Contender holder, Contender next, Duration time) {
		// In this order, a handover between the two reads does not look like an overlap.
		Conditions.assertThroughout(time, way + ": at most one contender works",
				() -> !next.isWorking() || !holder.isWorking());
	}

	private void assertLockPassesOn(Way way, Contender holder, Contender next) {
		holder.finish();
		Conditions.await(way + ": the next contender holds the lock").until(next::reportsHeld);
		assertThat(holder.isWorking()).as("%s: the former holder works", way).isFalse();
		Conditions.assertThroughout(OBSERVATION, way + ": a late release leaves the next holder alone",
				next::reportsHeld);
		assertThat(queue().path("holders")).as("%s: the holders", way).hasSize(1);
		next.finish();
		awaitFreeLock(way);
	}

	private Contender startHolder(Way way) throws IOException {
		Contender holder = start(way, URI.create("http://" + this.holderToService.connectString()),
				this.holderToZooKeeper.connectString(), this.holderCredentials);
		Conditions.await(way + ": the first contender holds the lock").until(holder::reportsHeld);
		return holder;
	}

	private Contender startWaiter(Way way) throws IOException {
		Contender waiter = start(way);
		awaitWaiters(way, 1);
		return waiter;
	}

	private Contender start(Way way) throws IOException {
		return start(way, lockService.uri(""), ensemble.connectString(), new Credentials());
	}

	private Contender start(Way way, URI service, String zooKeeper, Credentials credentials) throws IOException {
		Contender contender = way.start(new Settings(this.lock, service, zooKeeper, folder, credentials));
		this.contenders.add(contender);
		return contender;
	}

	private void cutOffHolder() {
		this.holderToService.cut();
		this.holderToZooKeeper.cut();
	}

	private void reconnectHolder() {
		this.holderToService.mend();
		this.holderToZooKeeper.mend();
	}

	private void awaitWaiters(Way way, int count) {
		if (!way.has(Way.Trait.POLLS)) {
			Conditions.await(way + ": the waiters")
				.untilAsserted(() -> assertThat(queue().path("waiters")).hasSize(count));
		}
	}

	private void awaitFreeLock(Way way) {
		URI leases = lockService.uri("/api/v1/locks/" + this.lock + "/leases");
		Conditions.await(way + ": the lock is free")
			.pollInterval(Duration.ofSeconds(1))
			.until(() -> Http.post(leases, "{\"owner\":\"last\",\"wait\":\"0s\"}").status(), (status) -> status == 201);
	}

	private JsonNode queue() {
		Http.Answer answer = Http.get(lockService.uri("/api/v1/locks/" + this.lock));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		return answer.json();
	}

}
