package io.roster.registry.ensemble.backup;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;

import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Lease;
import io.roster.locks.LockKind;
import io.roster.locks.Locks;
import io.roster.locks.RenewResult;
import io.roster.registry.access.acl.AclProperties.Team;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static io.roster.registry.ensemble.backup.Site.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Strings disasters together, each with a remedy of the manual, while clients hold locks
 * and wait. Machines stay off, and boot with wrong clocks. No token falls, a holder keeps
 * its token, no lock gets more holders than it had permits, and no number of a restored
 * backup is given again. Teams have their own tokens. An application keeps its pushed
 * value, and follows each restore. For more seeds: {@code -Ddisasters.seeds=100}.
 */
@Tag("slow")
@Tag("long")
class DisasterModelTests {

	private static final int STEPS = 27;

	private static final Duration TTL = Duration.ofMinutes(10);

	private static final List<String> LOCKS = List.of("invoice", "export");

	static LongStream seeds() {
		return LongStream.range(0, Long.getLong("disasters.seeds", 6));
	}

	/** A story mostly waits for sessions. */
	@Execution(ExecutionMode.CONCURRENT)
	@ParameterizedTest
	@MethodSource("seeds")
	void randomDisastersNeitherLowerFencingTokensNorReuseSequenceNumbers(long seed, @TempDir Path folder)
			throws Exception {
		try (Site site = new Site(folder); RunningApplication application = site.startApplication()) {
			Model model = new Model(site, application, new Random(seed * 7919));
			try {
				model.play();
			}
			catch (AssertionError | RuntimeException ex) {
				throw new AssertionError("seed " + seed + " after " + model.story + ": " + ex.getMessage(), ex);
			}
		}
	}

	private static final class Model {

		final List<String> story = new ArrayList<>();

		private final Site site;

		private final RunningApplication application;

		private final Random random;

		private final List<Backup> backups = new ArrayList<>();

		private final List<Snapshot> volumes = new ArrayList<>();

		/** In the order of their queues. */
		private final List<Client> clients = new ArrayList<>();

		/** A volume may bring back their leases. */
		private final List<Client> all = new ArrayList<>();

		/** The highest fencing token of each lock and each team. */
		private final Map<String, Long> highest = new HashMap<>();

		/** By lock, when its queue was empty last. */
		private final Map<String, Integer> permits = new HashMap<>();

		private int epoch;

		/** The last number that this ensemble has given, or a restored backup knows. */
		private int number = -1;

		/** Between a loss and its remedy, the manual promises nothing for new holders. */
		private boolean isDamaged;

		Model(Site site, RunningApplication application, Random random) {
			this.application = application;
			this.site = site;
			this.random = random;
		}

		void play() throws Exception {
			this.site.startReplicas(0);
			this.application.push();
			declare();
			for (int i = 0; i < STEPS; i++) {
				this.site.pass(Duration.ofMinutes(5));
				step();
				this.site.awaitReplicas();
				check();
				work();
			}
		}

		private void step() throws Exception {
			switch (this.random.nextInt(13)) {
				case 0, 1 -> {
					this.story.add("backup");
					this.backups.add(new Backup(this.site.backUp(), this.number, this.application.limit));
				}
				case 2, 6 -> {
					declare();
					restore();
					this.application.push();
				}
				case 3, 4 -> {
					this.story.add("copy of the volume");
					this.volumes.add(new Snapshot(this.site.copyVolume(), this.application.limit));
				}
				case 5 -> {
					int configured = this.random.nextBoolean() ? this.epoch : 0;
					this.story.add("restart with epoch " + configured);
					this.site.startReplicas(configured);
				}
				case 7 -> declare();
				case 10 -> stayOff();
				case 11 -> bootWithAWrongClock();
				case 12 -> returnToASnapshot();
				default -> {
					lose();
					this.application.push();
				}
			}
		}

		/** No lock service runs during the rollback, and nobody raises the tokens. */
		private void returnToASnapshot() throws Exception {
			Duration age = pick(List.of(Duration.ofHours(3), Duration.ofDays(400)));
			this.story.add("snapshot without a remedy after " + age);
			this.site.stopReplicas();
			Path volume = this.site.copyVolume();
			this.site.bootAfter(Duration.ofMinutes(65));
			work();
			this.site.stopReplicas();
			this.site.pass(age);
			this.site.loseVolume(volume);
			this.number = -1;
			this.site.startReplicas(0);
			List.copyOf(this.all).forEach(this::release);
		}

		private void stayOff() throws Exception {
			Duration time = pick(List.of(Duration.ofMinutes(65), Duration.ofDays(400)));
			this.story.add("off for " + time);
			this.site.bootAfter(time);
		}

		/** The manual forbids a raise of the tokens while the clock is ahead. */
		private void bootWithAWrongClock() throws Exception {
			Duration error = Duration.ofDays(pick(List.of(-20_000, -4_000, 4_000)));
			this.story.add("clock wrong by " + error.toDays() + " days");
			this.site.bootAfter(error);
			if (error.isNegative() && this.random.nextBoolean()) {
				if (this.backups.isEmpty()) {
					assertThatThrownBy(this.site::raiseTokens).hasMessageContaining("clock");
				}
				else {
					Backup backup = oftenNewest(this.backups);
					assertThat(this.site.restore(backup.file(), false).tokensRaised()).isFalse();
					this.application.limit = backup.limit();
					this.application.check();
				}
				this.site.awaitReplicas();
			}
			work();
			this.site.bootAfter(error.negated());
		}

		private void declare() {
			List.copyOf(this.clients).stream().filter((client) -> client.lock.equals("export")).forEach(this::release);
			boolean isMutex = patiently(() -> replica().view("export").get()).permits() > 1;
			this.story.add(isMutex ? "mutex" : "semaphore");
			patiently(() -> replica().declare("export", isMutex ? LockKind.MUTEX : LockKind.SEMAPHORE, isMutex ? 1 : 3)
				.get());
			this.site.awaitReplicas();
			join("export");
			join("export");
		}

		private void restore() throws Exception {
			if (this.backups.isEmpty()) {
				this.story.add("raise-tokens");
				this.site.raiseTokens();
				return;
			}
			Backup backup = oftenNewest(this.backups);
			this.story.add("restore " + this.backups.indexOf(backup));
			RestoreView plan = this.site.restore(backup.file(), true);
			RestoreView done = this.site.restore(backup.file(), false);
			assertThat(done.refused()).as("what the dry run has refused").isEqualTo(plan.refused());
			assertThat(done.tokensRaised()).isTrue();
			this.number = Math.max(this.number, backup.number());
			this.application.limit = backup.limit();
		}

		private void lose() throws Exception {
			@Nullable Snapshot volume = (this.volumes.isEmpty() || this.random.nextInt(3) == 0) ? null
					: oftenNewest(this.volumes);
			boolean isNoticed = this.random.nextInt(4) == 0;
			this.story.add(((volume != null) ? "old volume" : "empty ensemble") + (isNoticed ? ", noticed" : ""));
			if (!isNoticed) {
				this.site.stopReplicas();
			}
			this.site.loseVolume((volume != null) ? volume.volume() : null);
			this.application.limit = (volume != null) ? volume.limit() : this.application.limit;
			this.number = -1;
			if (!isNoticed) {
				this.site.startReplicas(this.epoch);
			}
			this.site.awaitReplicas();
			List.copyOf(this.all).forEach(this::release);
			if (isNoticed) {
				return;
			}
			this.isDamaged = true;
			join("invoice");
			join("invoice");
			this.isDamaged = false;
			if (this.random.nextBoolean()) {
				this.story.add("the application is back");
				this.application.check();
			}
			this.site.pass(Duration.ofMinutes(5));
			switch (this.random.nextInt(4)) {
				case 0 -> {
					this.story.add("epoch " + ++this.epoch);
					this.site.startReplicas(this.epoch);
				}
				case 1 -> {
					this.story.add("raise-tokens");
					this.site.raiseTokens();
				}
				default -> restore();
			}
		}

		private void work() throws Exception {
			for (int i = 0; i < 4; i++) {
				if (this.clients.size() > 4 || (!this.clients.isEmpty() && this.random.nextBoolean())) {
					release(this.clients.get(0));
				}
				else {
					join(pick(LOCKS));
				}
				check();
			}
			Site.TEAMS.forEach(this::takeToken);
			int next = this.site.takeNumber();
			assertThat(next).as("the next number").isGreaterThan(this.number);
			this.number = next;
		}

		private void takeToken(Team team) {
			Locks locks = this.site.replica(team);
			Client client = new Client("invoice", UUID.randomUUID());
			Lease lease = patiently(() -> (AcquireResult.Held) locks.acquire(client.request(Duration.ZERO)).get())
				.lease();
			long token = Long.parseLong(Objects.requireNonNull(lease.fencingToken()));
			assertThat(token).as("a token of " + team.path())
				.isGreaterThan(this.highest.getOrDefault(team.strippedPath(), 0L));
			this.highest.put(team.strippedPath(), token);
			patiently(() -> locks.release(client.lock, client.lease).get());
		}

		private void join(String lock) {
			if (this.clients.stream().noneMatch((client) -> client.lock.equals(lock))) {
				this.site.awaitReplicas();
				this.permits.put(lock, patiently(() -> replica().view(lock).get()).permits());
			}
			Client client = new Client(lock, new UUID(this.random.nextLong(), this.random.nextLong()));
			this.clients.add(client);
			this.all.add(client);
			patiently(() -> replica().acquire(client.request(Duration.ofMillis(1))).get());
			check();
		}

		private void release(Client client) {
			patiently(() -> replica().release(client.lock, client.lease).get());
			this.clients.remove(client);
		}

		private void check() {
			Map<String, Integer> holders = new HashMap<>();
			for (Client client : this.clients) {
				String token = renew(client).fencingToken();
				if (client.token != null) {
					assertThat(token).as("the token of a holder").isEqualTo(client.token);
				}
				else if (token != null && !this.isDamaged) {
					assertThat(Long.parseLong(token)).as("a new token")
						.isGreaterThan(this.highest.getOrDefault(client.lock, 0L));
					this.highest.put(client.lock, Long.parseLong(token));
				}
				client.token = token;
				holders.merge(client.lock, (token != null) ? 1 : 0, Integer::sum);
			}
			holders.forEach((lock, count) -> assertThat(count).as("holders of " + lock)
				.isLessThanOrEqualTo(this.permits.get(lock)));
		}

		/** A holder extends its lease, as the Java client does. */
		private Lease renew(Client client) {
			if (client.token == null) {
				return ((RenewResult.Renewed) patiently(() -> replica().renew(client.lock, client.lease, null).get()))
					.lease();
			}
			return ((AcquireResult.Held) patiently(
					() -> replica().acquire(client.request(Duration.ZERO).withFencingToken(client.token)).get()))
				.lease();
		}

		/** By the number of steps, so that a repeated call does not change the story. */
		private Locks replica() {
			return this.site.replica((this.story.size() + this.all.size()) % 2);
		}

		private <T> T oftenNewest(List<T> some) {
			return this.random.nextBoolean() ? some.get(some.size() - 1) : pick(some);
		}

		private <T> T pick(List<T> some) {
			return some.get(this.random.nextInt(some.size()));
		}

	}

	private record Backup(Path file, int number, String limit) {
	}

	private record Snapshot(Path volume, String limit) {
	}

	private static final class Client {

		final String lock;

		final UUID lease;

		@Nullable String token;

		Client(String lock, UUID lease) {
			this.lock = lock;
			this.lease = lease;
		}

		AcquireRequest request(Duration wait) {
			return AcquireRequest.exclusive(this.lock, this.lease, "model", TTL, wait);
		}

	}

}
