package io.roster.locks.replica;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.roster.duration.Durations;
import io.roster.locks.AcquireRequest;
import io.roster.locks.ClientKind;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.Lease;
import io.roster.locks.LeaseState;
import io.roster.locks.LockNames;
import io.roster.locks.Mode;
import io.roster.locks.Place;
import io.roster.locks.queue.ApiDurations;
import io.roster.locks.queue.FencingFloor;
import io.roster.locks.queue.FencingTokenCalculator;
import io.roster.locks.queue.FloorHistory;
import io.roster.locks.queue.LeaseData;
import io.roster.locks.queue.Queues;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The parts that need no ensemble. */
class PartsTests {

	private static final JsonMapper JSON = JsonMapper.shared();

	private final List<String> done = new ArrayList<>();

	@Test
	void tokensGrowWithTheTransactionAndWithTheEpoch() {
		FencingTokenCalculator first = new FencingTokenCalculator(0);
		assertThat(first.tokenFor(4294967311L)).isEqualTo(4294967311L);
		assertThat(new FencingTokenCalculator(1).tokenFor(1)).isGreaterThan(first.tokenFor((1L << 48) - 1));
		assertThat(new FencingTokenCalculator(32_767).tokenFor((1L << 48) - 1)).isEqualTo(Long.MAX_VALUE);
		assertThat(first.matchesNode(new FencingTokenCalculator(7).tokenFor(42), 42)).isTrue();
		assertThat(first.matchesNode(new FencingTokenCalculator(7).tokenFor(42), 43)).isFalse();
	}

	@Test
	void tokensGrowWithARestoreAndNeverFall() {
		FencingTokenCalculator before = new FencingTokenCalculator(2);
		FencingTokenCalculator restored = withBase(before, 100);
		assertThat(restored.tokenFor(1)).isGreaterThan(before.tokenFor((99L << 32) + 7));
		assertThat(restored.matchesNode(restored.tokenFor(42), 42)).isTrue();
		assertThat(restored.matchesNode(before.tokenFor(42), 42)).isTrue();
		assertThat(restored.matchesNode(before.tokenFor(43), 42)).isFalse();
		assertThat(withBase(restored, 99).tokenFor(1)).isEqualTo(restored.tokenFor(1));
		assertThat(List.of("fencing-base-200", " fencing-base-", " fencing-base-2x", "lock"))
			.noneMatch(FencingFloor::isFloorZnode);
		FencingTokenCalculator last = withBase(new FencingTokenCalculator(32_767), 1_000_000_000);
		assertThatIllegalStateException().isThrownBy(() -> last.tokenFor(1))
			.withMessageContaining("fencing epoch 32767");
	}

	private static FencingTokenCalculator withBase(FencingTokenCalculator tokens, long base) {
		return tokens.withHistory(tokens.history().with(" fencing-base-" + base, 1), Queues.empty("/locks"));
	}

	/** Each election begins to count the lower half of the zxid again. */
	@Test
	void theTokenOfAnOlderNodeWithTheSameLowerHalfIsRefused() {
		FencingTokenCalculator before = withBase(new FencingTokenCalculator(0), 100);
		FencingTokenCalculator after = withBase(before, 101);
		long older = (1L << 32) + 7;
		long newer = (2L << 32) + 7;
		assertThat(after.matchesNode(after.tokenFor(newer), newer)).isTrue();
		assertThat(after.matchesNode(before.tokenFor(older), newer)).isFalse();
		assertThat(after.matchesNode(after.tokenFor(older), newer)).isFalse();
	}

	@Test
	void raisedFloorExceedsTokensOfEarlierTimesAndOfTheKnownFloor() {
		Instant now = Instant.parse("2026-01-01T01:00:00Z");
		long manyElections = 60_000L << 32;
		// A token from a second ago, in lost data of 0.1.0-preview.2.
		long lost = (3_599L << 32) + manyElections;
		assertThat(first(FencingFloor.NONE.raised(now, 1, FencingFloor.NONE, 0), 1)).isGreaterThan(lost);

		FencingFloor old = FencingFloor.NONE.raised(now, manyElections, FencingFloor.NONE, 0);
		assertThat(first(FencingFloor.NONE.raised(now.plusSeconds(1), 1, FencingFloor.NONE, 0), 1))
			.isGreaterThan(first(old, manyElections + 1000));
		assertThat(first(FencingFloor.NONE.raised(Instant.EPOCH, 1, old, manyElections), 1))
			.isGreaterThan(first(old, manyElections + 1000));

		FencingFloor full = new FencingFloor(32_767, 0);
		assertThat(full.raised(now, 1, full, 1)).isEqualTo(full);
		assertThat(full.raised(now, 1, old, 1).paths("/locks")).isEmpty();
	}

	private static long first(FencingFloor floor, long czxid) {
		return new FencingTokenCalculator(floor, FloorHistory.NONE, Map.of()).tokenFor(czxid);
	}

	@Test
	void tokensEndAt63Bits() {
		FencingTokenCalculator tokens = new FencingTokenCalculator(1);
		assertThat(tokens.tokenFor(1L << 48)).isEqualTo(tokens.tokenFor((1L << 48) - 1) + 1);
		assertThatIllegalStateException().isThrownBy(() -> new FencingTokenCalculator(32_767).tokenFor(1L << 48));
		assertThatIllegalArgumentException().isThrownBy(() -> new FencingTokenCalculator(32_768));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new LockOptions("/locks", -1, Duration.ofSeconds(4), LockLimits.defaults(), true, true));
		assertThatIllegalArgumentException().isThrownBy(() -> TestReplica.below("/"));
	}

	@Test
	void aLimitThatCanHaveNoEffectIsRefused() {
		LockLimits limits = LockLimits.defaults();
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new LockLimits(limits.minTtl(), limits.maxTtl(), limits.maxWait(), 1, 1, 201, 1, 1))
			.withMessage("the limit for the name of a lock is from 1 to 200 characters, not 201");
	}

	@Test
	void lengthErrorMentionsKeysAndValuesOnlyForMetadata() {
		assertThatThrownBy(() -> LockLimits.defaults().checkReason("x".repeat(3000)))
			.hasMessage("the reason has at most 2048 characters, this one has 3000");
		AcquireRequest request = new AcquireRequest("a", new UUID(0, 7), null, Mode.EXCLUSIVE, Duration.ofSeconds(30),
				Duration.ZERO, Map.of("key", "x".repeat(2997)), null);
		assertThatThrownBy(() -> LockLimits.defaults().check(request))
			.hasMessage("the metadata has at most 2048 characters, keys and values together, this one has 3000");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "x", "-1", "1.5", "9223372036854775808" })
	void aTokenThatIsNoNumberIsRefused(String token) {
		assertThatThrownBy(() -> FencingTokenCalculator.parse(token)).isInstanceOfSatisfying(
				InvalidLockRequestException.class, (refused) -> assertThat(refused.field()).isEqualTo("fencingToken"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "1-1-1-1-1", "123e4567-e89b-42d3-a456-42661417400", "xyz" })
	void aLeaseThatIsNoUuidIsRefused(String lease) {
		assertThatThrownBy(() -> LockNames.parseLease(lease)).isInstanceOfSatisfying(InvalidLockRequestException.class,
				(refused) -> assertThat(refused.field()).isEqualTo("lease"));
	}

	@Test
	void aLeaseIsReadWithoutRegardToCase() {
		UUID id = UUID.randomUUID();
		assertThat(LockNames.parseLease(id.toString().toUpperCase(java.util.Locale.ROOT))).isEqualTo(id);
	}

	@Test
	void dueTimersRunInOrderAndCancelledTimersDoNotRun() {
		SerialExecutor executor = new SerialExecutor(() -> {
		});
		executor.scheduleAt(30, () -> this.done.add("30"));
		executor.scheduleAt(10, () -> this.done.add("10"));
		SerialExecutor.Timer cancelled = executor.scheduleAt(20, () -> this.done.add("20"));
		executor.scheduleAt(10, () -> {
			this.done.add("10 too");
			executor.scheduleAt(5, () -> this.done.add("planned in the past"));
		});
		cancelled.cancel();
		executor.runDueTimers(9);
		assertThat(this.done).isEmpty();
		executor.runDueTimers(29);
		assertThat(this.done).containsExactly("10", "10 too", "planned in the past");
		executor.runDueTimers(30);
		assertThat(this.done).endsWith("30");
		assertThat(executor.hasTimerDueBy(1_000)).isFalse();
	}

	@Test
	void timersOutliveAClockThatRunsOver() {
		SerialExecutor executor = new SerialExecutor(() -> {
		});
		executor.scheduleAt(Long.MAX_VALUE - 5, () -> this.done.add("before"));
		executor.scheduleAt(Long.MIN_VALUE + 5, () -> this.done.add("after"));
		executor.runDueTimers(Long.MAX_VALUE);
		assertThat(this.done).containsExactly("before");
		executor.runDueTimers(Long.MIN_VALUE + 10);
		assertThat(this.done).containsExactly("before", "after");
	}

	@Test
	void nestedTaskRunsAfterTheOuterTaskAndAFailureIsIsolated() {
		SerialExecutor executor = new SerialExecutor(() -> {
		});
		executor.execute(() -> {
			executor.execute(() -> this.done.add("inner"));
			executor.afterUnlock(() -> this.done.add("afterwards"));
			this.done.add("outer");
		});
		assertThat(this.done).containsExactly("outer", "inner", "afterwards");
		executor.execute(() -> {
			executor.afterUnlock(() -> this.done.add("still told"));
			throw new IllegalStateException("a failure that this test makes");
		});
		assertThat(this.done).endsWith("still told");
	}

	@Test
	void theDataOfALeaseIsReadBackAlsoWithFieldsOfLaterVersions() {
		LeaseData data = new LeaseData("alice", Mode.EXCLUSIVE, 30_000, Map.of("ride", "7"), null, "billing", null,
				null, "key");
		assertThat(LeaseData.parse(data.bytes())).isEqualTo(data);
		assertThat(parse("{\"mode\":\"EXCLUSIVE\",\"ttlMs\":1000,\"revoked\":\"why\",\"later\":true}"))
			.isEqualTo(new LeaseData(null, Mode.EXCLUSIVE, 1000, Map.of(), "why", null, null, null, null));
		assertThat(parse("{\"mode\":\"EXCLUSIVE\",\"ttlMs\":1000,\"principal\":\"\"}"))
			.isEqualTo(new LeaseData(null, Mode.EXCLUSIVE, 1000, Map.of(), null, null, null, null, null));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "{}", "null", "10.0.0.1", "{\"mode\":\"EXCLUSIVE\"}",
			"{\"mode\":\"EXCLUSIVE\",\"ttlMs\":-1}", "{\"mode\":\"EXCLUSIVE\",\"ttlMs\":9223372036854775807}",
			"{\"mode\":\"OTHER\",\"ttlMs\":1000}", "[]", "\u0000" })
	void foreignDataIsNotParsedAsALease(String data) {
		assertThat(parse(data)).isNull();
	}

	@Test
	void aLeaseIsWrittenAsTheContractSays() {
		JsonNode held = tree(new Lease("bike-7", "id", "alice", Mode.EXCLUSIVE, LeaseState.HELD, 0, "4294967311",
				Durations.format(Duration.ofSeconds(30)), 29_990));
		assertThat(held).isEqualTo(JSON.readTree("""
				{"lock":"bike-7","lease":"id","owner":"alice","mode":"EXCLUSIVE","state":"HELD","position":0,
				"fencingToken":"4294967311","ttl":"30s","expiresInMs":29990}"""));
		JsonNode place = tree(new Place("bike-7", null, null, Mode.EXCLUSIVE, LeaseState.WAITING, 1, null, null, null,
				"lock-0000000001", ClientKind.FOREIGN, 12, null, null, null));
		assertThat(place).isEqualTo(JSON.readTree("""
				{"lock":"bike-7","mode":"EXCLUSIVE","state":"WAITING","position":1,"node":"lock-0000000001",
				"client":"foreign","sinceMs":12}"""));
	}

	@Test
	void durationsAreWrittenShort() {
		assertThat(Durations.format(Duration.ofSeconds(30))).isEqualTo("30s");
		assertThat(Durations.format(Duration.ofMillis(1500))).isEqualTo("1500ms");
		assertThat(ApiDurations.toNonNegativeMillis(-1)).isZero();
	}

	private static JsonNode tree(Object value) {
		return JSON.readTree(JSON.writeValueAsString(value));
	}

	private static @Nullable LeaseData parse(String data) {
		return LeaseData.parse(data.getBytes(StandardCharsets.UTF_8));
	}

}
