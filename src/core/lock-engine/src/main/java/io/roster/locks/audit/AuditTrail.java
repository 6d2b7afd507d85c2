package io.roster.locks.audit;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.roster.coordination.ReadableNames;
import io.roster.coordination.thread.TaskThread;
import io.roster.locks.AuditPage;
import io.roster.locks.AuditRecord;
import io.roster.locks.LeaseState;
import io.roster.locks.LockEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Who held what, and who was thrown out: a log line for each grant, expiry, revocation
 * and forced release, and the newest grants and expiries for those who ask. A listener to
 * what a replica does. The lines are written on a thread of their own, because the
 * threads of the queues do no I/O. That thread wakes up once for all lines of a moment.
 * When the log cannot follow, lines are left out and counted. Thread-safe.
 */
public final class AuditTrail implements Consumer<LockEvent>, AutoCloseable {

	/** Its level switches the lines off. */
	private static final Logger audit = LoggerFactory.getLogger("io.roster.locks.audit");

	private static final int MOST_UNWRITTEN = 10_000;

	private static final Duration UNTIL_WRITTEN = Duration.ofMillis(20);

	private final Clock clock;

	/** By kind, because the many grants must not push out an expiry. */
	private final Map<AuditRecord.Change, Deque<AuditRecord>> newest = new EnumMap<>(AuditRecord.Change.class);

	private final AtomicLong leftOut = new AtomicLong();

	private final Queue<AuditRecord> unwritten = new ArrayBlockingQueue<>(MOST_UNWRITTEN);

	private final AtomicBoolean isPlanned = new AtomicBoolean();

	private final TaskThread writer = new TaskThread("roster-locks-audit");

	/**
	 * An empty trail.
	 * @param clock shows when something was done
	 */
	public AuditTrail(Clock clock) {
		this.clock = clock;
	}

	@Override
	public void accept(LockEvent event) {
		AuditRecord record = record(event, this.clock.instant());
		if (record == null) {
			return;
		}
		boolean isOperators = record.change() == AuditRecord.Change.REVOKED
				|| record.change() == AuditRecord.Change.FORCED;
		if (!isOperators) {
			synchronized (this.newest) {
				Deque<AuditRecord> alike = this.newest.computeIfAbsent(record.change(), (change) -> new ArrayDeque<>());
				alike.addLast(record);
				if (alike.size() > AuditRecords.KEPT) {
					alike.removeFirst();
				}
			}
		}
		if (audit.isInfoEnabled()) {
			if (!this.unwritten.offer(record)) {
				this.leftOut.incrementAndGet();
			}
			if (this.isPlanned.compareAndSet(false, true)) {
				this.writer.runAfter(UNTIL_WRITTEN, this::writeAll);
			}
		}
	}

	private void writeAll() {
		this.isPlanned.set(false);
		for (AuditRecord record = this.unwritten.poll(); record != null; record = this.unwritten.poll()) {
			write(record);
		}
	}

	/** What an event is in the trail, or {@code null} where it is not in it. */
	static @Nullable AuditRecord record(LockEvent event, Instant at) {
		if (event instanceof LockEvent.Granted granted) {
			return new AuditRecord(Long.toString(granted.revision()), at, AuditRecord.Change.GRANTED,
					granted.lease().lock(), null, granted.lease().lease(), granted.lease().owner(),
					granted.lease().fencingToken(), null, granted.principal(), null, null);
		}
		if (event instanceof LockEvent.Revoked revoked) {
			return new AuditRecord("0", at, AuditRecord.Change.REVOKED, revoked.lock(), revoked.node(), revoked.lease(),
					revoked.owner(), null, revoked.reason(), revoked.principal(), revoked.by(), null);
		}
		if (event instanceof LockEvent.Ended ended && ended.cause() != LockEvent.Cause.RELEASED) {
			boolean forced = ended.cause() == LockEvent.Cause.FORCED;
			return new AuditRecord(Long.toString(ended.revision()), at,
					forced ? AuditRecord.Change.FORCED : AuditRecord.Change.EXPIRED, ended.lock(), ended.node(),
					ended.lease(), ended.owner(), null, ended.reason(), ended.principal(), ended.by(),
					!forced ? null : (ended.held() != null) ? LeaseState.HELD : LeaseState.WAITING);
		}
		return null;
	}

	private void write(AuditRecord record) {
		long missing = this.leftOut.getAndSet(0);
		if (missing > 0) {
			audit.warn("{} lines of the audit trail were left out, because the log did not follow", missing);
		}
		boolean granted = record.change() == AuditRecord.Change.GRANTED;
		Map<String, @Nullable String> values = new LinkedHashMap<>();
		values.put("lock", record.lock());
		values.put("lease", record.lease());
		values.put("owner", record.owner());
		values.put("principal", record.principal());
		values.put("node", record.node());
		values.put("fencingToken", record.fencingToken());
		values.put("by", record.by());
		values.put("reason", record.reason());
		values.values().removeIf(Objects::isNull);
		LoggingEventBuilder line = granted ? audit.atInfo() : audit.atWarn();
		StringBuilder message = new StringBuilder(record.change().name());
		for (Map.Entry<String, @Nullable String> each : values.entrySet()) {
			line = line.addKeyValue(each.getKey(), each.getValue());
			message.append(' ').append(each.getKey()).append('=').append(quoted(String.valueOf(each.getValue())));
		}
		line.log(message.toString());
	}

	/**
	 * In quotes where it is not one word: clients choose it, and must not forge a line.
	 */
	private static String quoted(String value) {
		StringBuilder quoted = new StringBuilder();
		value.codePoints().forEach((each) -> {
			if (each == '"' || each == '\\') {
				quoted.append('\\').append((char) each);
			}
			else if (each == ' ' || ReadableNames.isVisible(each)) {
				quoted.appendCodePoint(each);
			}
			else {
				quoted.append("\\u%04x".formatted(each));
			}
		});
		boolean isWord = value.contentEquals(quoted) && value.indexOf(' ') < 0 && value.indexOf('=') < 0;
		return isWord ? value : "\"" + quoted + "\"";
	}

	/**
	 * The revision up to which this trail has told what this replica has granted, and
	 * what has expired here.
	 * @return the revision of the newest record, -1 if there is none
	 */
	public long revision() {
		return newest().stream().mapToLong(AuditTrail::revision).max().orElse(-1);
	}

	private List<AuditRecord> newest() {
		synchronized (this.newest) {
			return this.newest.values().stream().flatMap(Deque::stream).toList();
		}
	}

	/**
	 * A part of the trail: all records of a revision come together.
	 * @param stored what operators did
	 * @param before the {@link #revision()} from before that was read: it has all of what
	 * operators did until then
	 * @param lock only of this lock, or {@code null} for all
	 * @param after only later than this revision
	 * @param limit how many
	 * @return the oldest of them
	 */
	public AuditPage page(List<AuditRecord> stored, long before, @Nullable String lock, long after, int limit) {
		long last = Math.max(before, stored.stream().mapToLong(AuditTrail::revision).max().orElse(-1));
		// An operator's deed comes before the grant that it has led to.
		List<AuditRecord> all = new ArrayList<>(stored);
		// A later one may be newer than a deed that was not read.
		newest().stream().filter((record) -> revision(record) <= last).forEach(all::add);
		all.removeIf((record) -> revision(record) <= after || (lock != null && !lock.equals(record.lock())));
		all.sort(Comparator.comparingLong(AuditTrail::revision));
		int end = Math.min(limit, all.size());
		while (end > 0 && end < all.size() && revision(all.get(end)) == revision(all.get(end - 1))) {
			end++;
		}
		return new AuditPage(all.subList(0, end), end < all.size());
	}

	private static long revision(AuditRecord record) {
		return Long.parseLong(record.revision());
	}

	/** What was granted last is still to be written. A log that stalls loses it. */
	@Override
	public void close() {
		this.writer.finish(Duration.ofSeconds(1));
	}

}
