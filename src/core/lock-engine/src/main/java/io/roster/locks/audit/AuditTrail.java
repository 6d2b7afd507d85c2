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
import java.util.function.Predicate;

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
 * A listener for a replica's lock events that logs every grant, expiry, revocation and
 * forced release. It also keeps the most recent grants and expiries in memory for
 * queries.
 * <p>
 * Log lines are written on a dedicated thread, because the threads that update the queues
 * must not perform I/O. That thread wakes up once for all lines of a short interval. If
 * logging cannot keep up, lines are dropped and counted. This class is thread-safe.
 */
public final class AuditTrail implements Consumer<LockEvent>, AutoCloseable {

	/** The audit logger. Setting its level above INFO disables all audit lines. */
	private static final Logger audit = LoggerFactory.getLogger("io.roster.locks.audit");

	private static final int MAX_QUEUED_LINES = 10_000;

	private static final Duration FLUSH_DELAY = Duration.ofMillis(20);

	private final Clock clock;

	/**
	 * The most recent records, kept per type so that frequent grants do not evict
	 * expiries.
	 */
	private final Map<AuditRecord.Change, Deque<AuditRecord>> recentRecords = new EnumMap<>(AuditRecord.Change.class);

	private final AtomicLong droppedLines = new AtomicLong();

	private final Queue<AuditRecord> logQueue = new ArrayBlockingQueue<>(MAX_QUEUED_LINES);

	private final AtomicBoolean isFlushScheduled = new AtomicBoolean();

	private final TaskThread writer = new TaskThread("roster-locks-audit");

	/**
	 * Creates an empty audit trail.
	 * @param clock the clock for the timestamps of the records
	 */
	public AuditTrail(Clock clock) {
		this.clock = clock;
	}

	/**
	 * Queues the record of an audited event for logging and schedules a flush, unless the
	 * audit log is disabled. If the queue is full, the line is dropped and counted. Even
	 * with a disabled log, a grant or an expiry is retained in memory, where it may evict
	 * the oldest of its type. Events that are not audited are ignored.
	 */
	@Override
	public void accept(LockEvent event) {
		AuditRecord record = toRecord(event, this.clock.instant());
		if (record == null) {
			return;
		}
		boolean isOperatorAction = record.change() == AuditRecord.Change.REVOKED
				|| record.change() == AuditRecord.Change.FORCED;
		if (!isOperatorAction) {
			synchronized (this.recentRecords) {
				Deque<AuditRecord> recordsOfType = this.recentRecords.computeIfAbsent(record.change(),
						(_) -> new ArrayDeque<>());
				recordsOfType.addLast(record);
				if (recordsOfType.size() > AuditRecords.MAX_RECORDS) {
					recordsOfType.removeFirst();
				}
			}
		}
		log(record);
	}

	/** Queues the line of a record, unless the audit log is disabled. */
	public void log(AuditRecord record) {
		if (audit.isInfoEnabled()) {
			if (!this.logQueue.offer(record)) {
				this.droppedLines.incrementAndGet();
			}
			if (this.isFlushScheduled.compareAndSet(false, true)) {
				this.writer.runAfter(FLUSH_DELAY, this::flush);
			}
		}
	}

	/** Runs on the writer thread. */
	private void flush() {
		this.isFlushScheduled.set(false);
		for (AuditRecord record = this.logQueue.poll(); record != null; record = this.logQueue.poll()) {
			write(record);
		}
	}

	/**
	 * Converts an event to an audit record, with the placeholder revision 0 for a
	 * revocation. Returns {@code null} unless the event is a grant, an expiry, a
	 * revocation or a forced release.
	 */
	static @Nullable AuditRecord toRecord(LockEvent event, Instant at) {
		return switch (event) {
			case LockEvent.Granted granted -> AuditRecord.ofLock(Long.toString(granted.revision()), at,
					AuditRecord.Change.GRANTED, granted.lease().lock(), null, granted.lease().lease(),
					granted.lease().owner(), granted.lease().fencingToken(), null, granted.principal(), null, null);
			case LockEvent.Revoked revoked ->
				AuditRecord.ofLock("0", at, AuditRecord.Change.REVOKED, revoked.lock(), revoked.node(), revoked.lease(),
						revoked.owner(), null, revoked.reason(), revoked.principal(), revoked.by(), null);
			case LockEvent.Ended ended -> toEndRecord(ended, at);
			case LockEvent.Answered _, LockEvent.RenewalRefused _ -> null;
		};
	}

	private static @Nullable AuditRecord toEndRecord(LockEvent.Ended ended, Instant at) {
		if (ended.cause() == LockEvent.Cause.RELEASED) {
			return null;
		}
		AuditRecord.Change change = AuditRecord.Change.EXPIRED;
		LeaseState state = null;
		if (ended.cause() == LockEvent.Cause.FORCED) {
			change = AuditRecord.Change.FORCED;
			state = (ended.held() != null) ? LeaseState.HELD : LeaseState.WAITING;
		}
		return AuditRecord.ofLock(Long.toString(ended.revision()), at, change, ended.lock(), ended.node(),
				ended.lease(), ended.owner(), null, ended.reason(), ended.principal(), ended.by(), state);
	}

	private void write(AuditRecord record) {
		long missing = this.droppedLines.getAndSet(0);
		if (missing > 0) {
			audit.warn("{} lines of the audit trail were left out, because logging could not keep up", missing);
		}
		boolean granted = record.change() == AuditRecord.Change.GRANTED;
		Map<String, @Nullable String> values = new LinkedHashMap<>();
		values.put("lock", record.lock());
		values.put("task", record.task());
		values.put("application", record.application());
		values.put("run", record.run());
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
		for (Map.Entry<String, @Nullable String> entry : values.entrySet()) {
			line = line.addKeyValue(entry.getKey(), entry.getValue());
			message.append(' ')
				.append(entry.getKey())
				.append('=')
				.append(quoteIfNecessary(String.valueOf(entry.getValue())));
		}
		line.log(message.toString());
	}

	/** The values come from clients, which must not be able to forge a log line. */
	private static String quoteIfNecessary(String value) {
		StringBuilder quoted = new StringBuilder();
		for (int codePoint : value.codePoints().toArray()) {
			if (codePoint == '"' || codePoint == '\\') {
				quoted.append('\\').append((char) codePoint);
			}
			else if (codePoint == ' ' || ReadableNames.isVisible(codePoint)) {
				quoted.appendCodePoint(codePoint);
			}
			else {
				quoted.append("\\u%04x".formatted(codePoint));
			}
		}
		boolean isWord = value.contentEquals(quoted) && value.indexOf(' ') < 0 && value.indexOf('=') < 0;
		return isWord ? value : "\"" + quoted + "\"";
	}

	/**
	 * Returns the revision of the latest grant or expiry that this replica has recorded,
	 * or -1 if there is none.
	 */
	public long revision() {
		return copyRecentRecords().stream().mapToLong(AuditTrail::revision).max().orElse(-1);
	}

	private List<AuditRecord> copyRecentRecords() {
		synchronized (this.recentRecords) {
			return this.recentRecords.values().stream().flatMap(Deque::stream).toList();
		}
	}

	/**
	 * Merges the stored operator actions with the records in memory, and returns one page
	 * of the result. The records of a revision are never split across pages, so a page
	 * may exceed the limit. Records in memory that are newer than both
	 * {@code revisionBeforeRead} and all stored records are omitted.
	 * @param stored the operator actions that were read from the ensemble
	 * @param revisionBeforeRead the value of {@link #revision()} before that read. The
	 * stored records are complete up to this revision
	 * @param isWanted selects the records
	 * @param after the revision after which the page begins
	 * @param limit the page size
	 * @return the oldest matching records, in order of revision
	 */
	public AuditPage page(List<AuditRecord> stored, long revisionBeforeRead, Predicate<AuditRecord> isWanted,
			long after, int limit) {
		long completeRevision = Math.max(revisionBeforeRead,
				stored.stream().mapToLong(AuditTrail::revision).max().orElse(-1));
		// Operator actions go first, so that each precedes the grant that it caused.
		List<AuditRecord> all = new ArrayList<>(stored);
		// Omit later records, which may follow an operator action that has not been read.
		for (AuditRecord record : copyRecentRecords()) {
			if (revision(record) <= completeRevision) {
				all.add(record);
			}
		}
		all.removeIf((record) -> revision(record) <= after || !isWanted.test(record));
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

	/**
	 * Stops the writer thread, waiting up to one second for the queued lines. These lines
	 * are lost if logging is blocked.
	 */
	@Override
	public void close() {
		this.writer.finish(Duration.ofSeconds(1));
	}

}
