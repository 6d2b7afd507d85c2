package io.roster.registry.instances.registration;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.roster.coordination.Node;
import io.roster.coordination.Subscription;
import io.roster.coordination.thread.TaskThread;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.registry.instances.registration.RegistrationListener.Change;
import io.roster.registry.instances.registration.RegistrationRecord.ClientData;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Removes registrations that no longer receive heartbeats, by the same rule as for the
 * leases of locks. The record and its instance are deleted in one transaction,
 * conditional on the record version that this replica has seen unchanged for a full TTL
 * on its own monotonic clock. Every replica does this. A race between two replicas is
 * harmless, and a concurrent heartbeat makes the deletion fail.
 * <p>
 * All TTLs restart after startup, a lost connection or a stall of this process, because
 * heartbeats may not have reached any replica.
 * <p>
 * Health checks are timed on the same clock. A check fails if its client reports no
 * result in time, and a check that has failed for too long removes its instance. An
 * instance whose checks pass needs no heartbeats. The removal timer of a failed check
 * does not depend on heartbeats either, so a lost connection or a stall only pauses it.
 * It restarts only at startup.
 * <p>
 * The record of an expired instance retains the operators' edits for 30 days, or until
 * the client registers again. This is the only period for which wall clocks are compared.
 * <p>
 * All state is confined to a dedicated thread.
 */
@Slf4j
final class RegistrationExpiry implements RegistrationListener, AutoCloseable {

	/**
	 * The output of a check whose client has not reported a result in time.
	 */
	private static final String SILENT = "TTL expired";

	private static final Duration TICK = Duration.ofMillis(250);

	/**
	 * The gap between two ticks above which the process counts as stalled. Heartbeats
	 * were then delayed as well.
	 */
	private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

	private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final RegistrationTable table;

	private final Registrations registrations;

	private final LongSupplier ticker;

	private final Clock clock;

	/**
	 * The deadlines by record path and check id.
	 */
	private final Map<String, Map<String, Deadline>> deadlines = new HashMap<>();

	/**
	 * All deadlines, earliest first.
	 */
	private final TreeSet<Deadline> ordered = new TreeSet<>();

	/**
	 * The deadlines of the checks that had failed before the connection was lost, by
	 * record path. They hold the remaining time in place of a due time.
	 */
	private final Map<String, List<Deadline>> paused = new HashMap<>();

	/**
	 * The resources to close with this object, in order.
	 */
	private final List<Subscription> subscriptions = new ArrayList<>();

	private final RegistrationRepair repair;

	private final Executor thread;

	private long lastTick;

	/**
	 * Creates an instance that is inactive until {@link #start} is called.
	 * @param thread an executor that runs its tasks one at a time, in order
	 */
	RegistrationExpiry(RegistrationTable table, Registrations registrations, LongSupplier ticker, Clock clock,
			Executor thread) {
		this.table = table;
		this.registrations = registrations;
		this.ticker = ticker;
		this.clock = clock;
		this.thread = thread;
		this.repair = new RegistrationRepair(table);
	}

	/**
	 * Creates and starts an instance that ticks on a new thread. Closing the instance
	 * stops the thread.
	 */
	static RegistrationExpiry startThread(RegistrationTable table, Registrations registrations, LongSupplier ticker,
			Clock clock) {
		TaskThread thread = new TaskThread("roster-registrations");
		RegistrationExpiry expiry = new RegistrationExpiry(table, registrations, ticker, clock, thread);
		expiry.start();
		expiry.subscriptions.add(thread::close);
		thread.repeat(expiry::tick, TICK);
		return expiry;
	}

	/**
	 * Subscribes to the table. From then on, {@link #tick} must be called periodically on
	 * the executor.
	 */
	void start() {
		this.lastTick = this.ticker.getAsLong();
		this.subscriptions.add(this.table.subscribe(this));
	}

	/**
	 * Passes the change on to the {@link RegistrationRepair}.
	 */
	@Override
	public void changed(Change change) {
		this.thread.execute(() -> this.repair.changed(change, this.ticker.getAsLong()));
	}

	/**
	 * Lets the {@link RegistrationRepair} examine all registrations.
	 */
	@Override
	public void synced(List<Change> changes) {
		this.thread.execute(() -> this.repair.findBroken(this.ticker.getAsLong()));
	}

	@Override
	public void recordWritten(Node node, Supplier<@Nullable RegistrationRecord> record) {
		this.thread.execute(() -> watch(node, record.get()));
	}

	@Override
	public void recordDeleted(String recordPath) {
		this.thread.execute(() -> {
			forget(recordPath);
			this.registrations.forget(recordPath);
		});
	}

	/**
	 * Rebuilds all deadlines. TTLs restart, and the removal timers of failed checks
	 * resume.
	 */
	@Override
	public void recordsSynced(Collection<Node> records) {
		this.thread.execute(() -> {
			pause();
			for (Node node : records) {
				resume(node.path());
				watch(node, RegistrationRecord.read(node.data()));
			}
			this.paused.clear();
		});
	}

	@Override
	public void recordsDisconnected() {
		this.thread.execute(this::pause);
	}

	/**
	 * Cancels all deadlines, and saves the remaining time of failed checks for
	 * {@link #resume}. The time since the last tick does not count as elapsed, because
	 * the process may have been stalled.
	 */
	private void pause() {
		for (Deadline each : this.ordered) {
			if (each.state() == Deadline.FAILED) {
				this.paused.computeIfAbsent(each.path(), (path) -> new ArrayList<>())
					.add(each.at(each.due() - this.lastTick));
			}
		}
		this.deadlines.clear();
		this.ordered.clear();
	}

	/**
	 * Schedules the paused deadlines of a record again, with the time that they had left.
	 */
	private void resume(String path) {
		long now = this.ticker.getAsLong();
		for (Deadline deadline : this.paused.getOrDefault(path, List.of())) {
			put(deadline.at(now + deadline.due()));
		}
	}

	/**
	 * Replaces the deadlines of a record that was written or reloaded. A record without
	 * checks gets one deadline, a full TTL from now, or from its last write if the
	 * instance has already expired. Otherwise each check that can time out or has failed
	 * gets a deadline, which restarts only if the check has changed.
	 * @param node the record znode
	 * @param content the parsed record, or {@code null} if it is unreadable
	 */
	private void watch(Node node, @Nullable RegistrationRecord content) {
		Stat stat = node.stat();
		if (stat == null) {
			return;
		}
		RegistrationRecord record = Objects.requireNonNullElseGet(content,
				() -> RegistrationRecord.unreadable(node.data()));
		Map<String, Deadline> before = forget(node.path());
		ClientData client = record.client();
		if (client == null || client.checks().isEmpty()) {
			Duration remaining = record.ttl();
			if (client != null && client.isAway()) {
				// This record is kept for weeks, so restarts must not renew it.
				Duration age = Duration.between(Instant.ofEpochMilli(stat.getMtime()), this.clock.instant());
				remaining = remaining.minus(age);
			}
			Deadline deadline = new Deadline(node.path(), "", node.czxid(), stat.getVersion(), stat.getVersion(),
					remaining.toNanos(), 0);
			put(deadline.renewed(this.ticker.getAsLong()));
			return;
		}
		for (HealthCheck check : client.checks()) {
			long ttlMs = check.fails() ? check.removalMs() : check.ttlMs();
			long ttl = TimeUnit.MILLISECONDS.toNanos(ttlMs);
			if (ttl > 0) {
				long state = check.fails() ? Deadline.FAILED : check.reports();
				Deadline next = new Deadline(node.path(), check.id(), node.czxid(), stat.getVersion(), state, ttl, 0);
				Deadline last = before.get(check.id());
				if (last != null && last.isFor(next)) {
					put(next.at(last.due()));
				}
				else {
					put(next.renewed(this.ticker.getAsLong()));
				}
			}
		}
	}

	/**
	 * Schedules a deadline, replacing any previous one for the same record and check.
	 */
	private void put(Deadline deadline) {
		Deadline before = this.deadlines.computeIfAbsent(deadline.path(), (path) -> new HashMap<>())
			.put(deadline.check(), deadline);
		if (before != null) {
			this.ordered.remove(before);
		}
		this.ordered.add(deadline);
	}

	/**
	 * Cancels all deadlines of a record, and returns them by check id.
	 */
	private Map<String, Deadline> forget(String path) {
		Map<String, Deadline> before = Objects.requireNonNullElse(this.deadlines.remove(path), Map.of());
		this.ordered.removeAll(before.values());
		return before;
	}

	/**
	 * Runs the periodic work. Extends the deadlines if the process was stalled, runs due
	 * repairs, and removes unconfirmed registrations. Then expires the registrations and
	 * fails the checks whose deadlines have passed.
	 */
	void tick() {
		long now = this.ticker.getAsLong();
		long late = now - this.lastTick;
		if (late > STALL_NANOS) {
			extendDeadlinesAfterStall(now, late);
		}
		this.lastTick = now;
		this.repair.tick(now);
		this.registrations.endUnconfirmed();
		while (!this.ordered.isEmpty() && this.ordered.first().due() - now <= 0) {
			Deadline due = this.ordered.first();
			// Retry until the mirror reports the change, or the deletion is known to have
			// failed.
			put(due.at(now + AGAIN_NANOS));
			if (due.check().isEmpty() || due.state() == Deadline.FAILED) {
				expire(due);
			}
			else {
				fail(due);
			}
		}
	}

	/**
	 * Restarts all TTLs, and postpones the removal timers of failed checks by the
	 * duration of the stall.
	 */
	private void extendDeadlinesAfterStall(long now, long stallNanos) {
		for (Deadline deadline : List.copyOf(this.ordered)) {
			if (deadline.state() == Deadline.FAILED) {
				put(deadline.at(deadline.due() + stallNanos));
			}
			else {
				put(deadline.renewed(now));
			}
		}
	}

	/**
	 * Asynchronously marks a check as critical because no result was reported in time.
	 * Has no effect if a new result has arrived, or if another replica has already marked
	 * the check.
	 */
	private void fail(Deadline due) {
		String id = RegistrationRecord.id(due.path());
		Predicate<HealthCheck> isSilent = (check) -> check.id().equals(due.check()) && check.reports() == due.state()
				&& !check.fails();
		CompletableFuture<Void> unused = this.registrations.report(id, isSilent, HealthCheck.State.CRITICAL, SILENT)
			.whenComplete((done, failure) -> {
				if (failure != null) {
					log.debug("Check {} of {} has timed out, but could not be marked as failed", due.check(), id,
							failure);
				}
			});
	}

	/**
	 * Sends the transaction that removes an expired registration, and passes the reply to
	 * {@link #expired} on the executor.
	 */
	private void expire(Deadline due) {
		Registration found = this.table.mirrored(due.path());
		RegistrationPlan plan = found.expire(due.version(), this.table.at(found.address()));
		CompletableFuture<Void> unused = RegistrationWriter.commit(this.table.znodes(), plan)
			.thenAccept((reply) -> this.thread.execute(() -> expired(due, found, reply)));
	}

	/**
	 * Handles the reply to an expiry. On success, logs the expiry and cancels the
	 * record's deadlines. On a version conflict, restarts the TTL of a record without
	 * checks. Logs a warning for unexpected failures.
	 */
	private void expired(Deadline due, Registration found, Reply reply) {
		if (reply.isDone()) {
			String reason = due.check().isEmpty() ? "no heartbeat" : "its check has failed";
			long ttlMs = TimeUnit.NANOSECONDS.toMillis(due.ttl());
			for (Node instance : found.instanceNodes().toList()) {
				log.info("{} has expired: {} for {} ms", instance.path(), reason, ttlMs);
			}
			forget(due.path());
		}
		else if (reply.outcome() == Outcome.BAD_VERSION) {
			// A heartbeat has renewed the record, and the mirror is about to report it.
			Deadline still = this.deadlines.getOrDefault(due.path(), Map.of()).get(due.check());
			if (still != null && still.version() == due.version() && due.check().isEmpty()) {
				put(still.renewed(this.ticker.getAsLong()));
			}
		}
		else if (reply.outcome() != Outcome.NO_NODE && reply.outcome() != Outcome.LOST) {
			log.warn("{} has expired and cannot be deleted", due.path(), reply.failure());
		}
	}

	@Override
	public void close() {
		this.subscriptions.forEach(Subscription::close);
	}

	/**
	 * The time at which a record expires or one of its checks fails, unless a write
	 * renews it first. Deadlines are ordered by due time, path and check id.
	 *
	 * @param path the path of the record
	 * @param check the id of the check, or an empty string for a record without checks
	 * @param czxid the id of the transaction that created the record and its instance
	 * @param version the data version of the record
	 * @param state the value that must stay unchanged until the deadline: the version of
	 * the record, the report count of the check, or {@link #FAILED}
	 * @param ttl the full duration, in nanoseconds
	 * @param due the due time on the ticker
	 */
	private record Deadline(String path, String check, long czxid, int version, long state, long ttl,
			long due) implements Comparable<Deadline> {

		/** The state of a check that has failed. */
		static final long FAILED = -1;

		Deadline at(long time) {
			return new Deadline(this.path, this.check, this.czxid, this.version, this.state, this.ttl, time);
		}

		/**
		 * Returns a copy that is due a full TTL after the given time.
		 */
		Deadline renewed(long now) {
			return at(now + this.ttl);
		}

		/**
		 * Returns whether the other deadline has the same creation zxid, state and TTL,
		 * so that the running timer still applies.
		 */
		boolean isFor(Deadline other) {
			return this.czxid == other.czxid && this.state == other.state && this.ttl == other.ttl;
		}

		@Override
		public int compareTo(Deadline other) {
			// Compare the difference and not the values, because a monotonic clock may
			// overflow.
			int byTime = Long.signum(this.due - other.due);
			if (byTime != 0) {
				return byTime;
			}
			int byPath = this.path.compareTo(other.path);
			return (byPath != 0) ? byPath : this.check.compareTo(other.check);
		}

	}

}
