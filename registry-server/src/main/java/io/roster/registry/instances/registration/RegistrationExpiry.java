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
 * Takes away the registrations whose heartbeats stay away, by the rule of the leases of
 * locks: the record and its instance are deleted in one transaction, with the exact
 * version of the record that this replica has seen unchanged for a full TTL on its own
 * monotonic clock. Every replica does it, and two of them racing are harmless; a
 * heartbeat makes the deletion fail. After a start, a lost connection, or when this
 * process stood still, all TTLs begin anew, because heartbeats may have found nobody.
 * What operators have said of an expired instance stays in its record for 30 days, until
 * the client registers it again. Only for these days, wall clocks are compared. A check
 * that has failed needs no heartbeats: the time until its instance is removed stands
 * still for as long, and begins anew only after a start.
 * <p>
 * The checks of an instance have the same clock. One whose client stays silent fails, and
 * one that has failed for long takes its instance away. An instance whose checks pass
 * stays without a heartbeat.
 * <p>
 * All state is confined to a thread of its own.
 */
@Slf4j
final class RegistrationExpiry implements RegistrationListener, AutoCloseable {

	private static final String SILENT = "TTL expired";

	private static final Duration TICK = Duration.ofMillis(250);

	/** When the process was so late for a tick, heartbeats had to wait as well. */
	private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

	private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final RegistrationTable table;

	private final Registrations registrations;

	private final LongSupplier ticker;

	private final Clock clock;

	/** By record, and by the check that they are for. */
	private final Map<String, Map<String, Deadline>> deadlines = new HashMap<>();

	private final TreeSet<Deadline> ordered = new TreeSet<>();

	/** By record, the checks that had failed before the connection was lost. */
	private final Map<String, List<Deadline>> paused = new HashMap<>();

	/** What ends with this object, in order. */
	private final List<Subscription> subscriptions = new ArrayList<>();

	private final RegistrationRepair repair;

	private final Executor thread;

	private long lastTick;

	/**
	 * Does nothing before its {@link #start}.
	 * @param thread runs what it is given one at a time, in order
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

	/** Looks on a thread of its own, which ends with it. */
	static RegistrationExpiry startThread(RegistrationTable table, Registrations registrations, LongSupplier ticker,
			Clock clock) {
		TaskThread thread = new TaskThread("roster-registrations");
		RegistrationExpiry expiry = new RegistrationExpiry(table, registrations, ticker, clock, thread);
		expiry.start();
		expiry.subscriptions.add(thread::close);
		thread.repeat(expiry::tick, TICK);
		return expiry;
	}

	/** Begins to look. From then on, {@link #tick} must be called in the thread. */
	void start() {
		this.lastTick = this.ticker.getAsLong();
		this.subscriptions.add(this.table.subscribe(this));
	}

	@Override
	public void changed(Change change) {
		this.thread.execute(() -> this.repair.changed(change, this.ticker.getAsLong()));
	}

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
	 * Since the last tick this process may have stood still: that time does not count.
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

	private void resume(String path) {
		long now = this.ticker.getAsLong();
		this.paused.getOrDefault(path, List.of()).forEach((each) -> put(each.at(now + each.due())));
	}

	/** What has changed has a whole TTL from now on. */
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
			// Restarts would renew what stands for weeks.
			Duration passed = (client != null && client.isAway())
					? Duration.between(Instant.ofEpochMilli(stat.getMtime()), this.clock.instant()) : Duration.ZERO;
			put(new Deadline(node.path(), "", node.czxid(), stat.getVersion(), stat.getVersion(),
					record.ttl().minus(passed).toNanos(), 0)
				.renewed(this.ticker.getAsLong()));
			return;
		}
		for (HealthCheck check : client.checks()) {
			long ttl = TimeUnit.MILLISECONDS.toNanos(check.fails() ? check.removalMs() : check.ttlMs());
			if (ttl > 0) {
				Deadline next = new Deadline(node.path(), check.id(), node.czxid(), stat.getVersion(),
						check.fails() ? Deadline.FAILED : check.reports(), ttl, 0);
				Deadline last = before.get(check.id());
				put((last != null && last.isFor(next)) ? next.at(last.due()) : next.renewed(this.ticker.getAsLong()));
			}
		}
	}

	private void put(Deadline deadline) {
		Deadline before = this.deadlines.computeIfAbsent(deadline.path(), (path) -> new HashMap<>())
			.put(deadline.check(), deadline);
		if (before != null) {
			this.ordered.remove(before);
		}
		this.ordered.add(deadline);
	}

	private Map<String, Deadline> forget(String path) {
		Map<String, Deadline> before = Objects.requireNonNullElse(this.deadlines.remove(path), Map.of());
		this.ordered.removeAll(before.values());
		return before;
	}

	void tick() {
		long now = this.ticker.getAsLong();
		long late = now - this.lastTick;
		if (late > STALL_NANOS) {
			List.copyOf(this.ordered)
				.forEach((each) -> put(
						(each.state() == Deadline.FAILED) ? each.at(each.due() + late) : each.renewed(now)));
		}
		this.lastTick = now;
		this.repair.tick(now);
		this.registrations.endUnconfirmed();
		while (!this.ordered.isEmpty() && this.ordered.first().due() - now <= 0) {
			Deadline due = this.ordered.first();
			// Until the deletion shows, or is found to have failed.
			put(due.at(now + AGAIN_NANOS));
			if (due.check().isEmpty() || due.state() == Deadline.FAILED) {
				expire(due);
			}
			else {
				fail(due);
			}
		}
	}

	/** Another report, or another replica, may be first. */
	private void fail(Deadline due) {
		String id = RegistrationRecord.id(due.path());
		Predicate<HealthCheck> isSilent = (check) -> check.id().equals(due.check()) && check.reports() == due.state()
				&& !check.fails();
		CompletableFuture<Void> unused = this.registrations.report(id, isSilent, HealthCheck.State.CRITICAL, SILENT)
			.whenComplete((done, failure) -> {
				if (failure != null) {
					log.debug("check {} of {} is silent, which could not be written", due.check(), id, failure);
				}
			});
	}

	private void expire(Deadline due) {
		Registration found = this.table.mirrored(due.path());
		RegistrationPlan plan = found.expire(due.version(), this.table.at(found.address()));
		CompletableFuture<Void> unused = RegistrationWriter.commit(this.table.znodes(), plan)
			.thenAccept((reply) -> this.thread.execute(() -> expired(due, found, reply)));
	}

	private void expired(Deadline due, Registration found, Reply reply) {
		if (reply.isDone()) {
			found.instanceNodes()
				.forEach((instance) -> log.info("{} has expired: {} for {} ms", instance.path(),
						due.check().isEmpty() ? "no heartbeat" : "its check has failed",
						TimeUnit.NANOSECONDS.toMillis(due.ttl())));
			forget(due.path());
		}
		else if (reply.outcome() == Outcome.BAD_VERSION) {
			// Kept by a heartbeat that is about to show.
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
	 * When a record expires, or a check of it fails, unless something is written.
	 *
	 * @param path its znode
	 * @param check the check, empty for a record without checks
	 * @param czxid the transaction that made it, and its instance
	 * @param version the version of its data
	 * @param state what must stay the same until then
	 * @param ttl in nanoseconds
	 * @param due on the ticker
	 */
	private record Deadline(String path, String check, long czxid, int version, long state, long ttl,
			long due) implements Comparable<Deadline> {

		/** The state of a check that has failed. */
		static final long FAILED = -1;

		Deadline at(long time) {
			return new Deadline(this.path, this.check, this.czxid, this.version, this.state, this.ttl, time);
		}

		Deadline renewed(long now) {
			return at(now + this.ttl);
		}

		boolean isFor(Deadline other) {
			return this.czxid == other.czxid && this.state == other.state && this.ttl == other.ttl;
		}

		@Override
		public int compareTo(Deadline other) {
			// Differences, not values: a monotonic clock may run over.
			int byTime = Long.signum(this.due - other.due);
			int byPath = (byTime != 0) ? byTime : this.path.compareTo(other.path);
			return (byPath != 0) ? byPath : this.check.compareTo(other.check);
		}

	}

}
