package io.roster.locks.audit;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Mirror;
import io.roster.coordination.Node;
import io.roster.coordination.znode.Journal;
import io.roster.locks.AuditRecord;
import io.roster.locks.LockEvent;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.store.StoreRequest.Change;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The most recent audit records of operator actions, stored in ZooKeeper. Each record is
 * written in the same transaction as its action, so that neither exists without the
 * other. This class is thread-safe.
 */
public final class AuditRecords implements AutoCloseable {

	/**
	 * The parent path of the records, which is independent of the root path of the locks.
	 */
	public static final String ROOT = "/roster/audit";

	/**
	 * The number of records to retain, both in the ensemble and in a replica's memory.
	 */
	static final int MAX_RECORDS = 1000;

	private static final Logger log = LoggerFactory.getLogger(AuditRecords.class);

	/** By default, Jackson ignores the fields that a later version adds. */
	private static final JsonMapper JSON = JsonMapper.shared();

	private static final Executor POLL_DELAY_EXECUTOR = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS,
			Runnable::run);

	private final Journal journal;

	private final Clock clock;

	/**
	 * Creates an instance that stores its records in the given journal.
	 * @param journal the journal at {@link #ROOT}, which is closed together with this
	 * object
	 * @param clock the clock for the timestamps of the records
	 */
	public AuditRecords(Journal journal, Clock clock) {
		this.journal = journal;
		this.clock = clock;
	}

	/**
	 * Creates the change that writes the audit record for an event. The caller must add
	 * the change to the transaction that performs the action. If {@link #ROOT} is
	 * missing, this method also sends a request to create it.
	 */
	public Change.CreateRecord toChange(LockEvent event) {
		AuditRecord record = Objects.requireNonNull(AuditTrail.toRecord(event, this.clock.instant()));
		return toChange(record);
	}

	/** Creates the change that writes a record, like {@link #toChange(LockEvent)}. */
	public Change.CreateRecord toChange(AuditRecord record) {
		return new Change.CreateRecord(this.journal.append("record-", JSON.writeValueAsBytes(record)));
	}

	/**
	 * Deletes the oldest records beyond {@link #MAX_RECORDS}, without waiting for
	 * ZooKeeper.
	 */
	public void trim() {
		this.journal.trim(MAX_RECORDS);
	}

	/**
	 * Reads the stored records, newest first, skipping invalid ones. The result is at
	 * least as recent as anything that this process has previously received from the
	 * ensemble.
	 * @return a future with the records, which waits until the mirror has first been
	 * loaded or refused. It then fails with a {@link LocksUnavailableException} if there
	 * is no connection or the ensemble denies access
	 */
	public CompletableFuture<List<AuditRecord>> read() {
		Mirror mirror = this.journal.mirror();
		return whenCaughtUp(mirror).thenApply((_) -> {
			if (mirror.stale()) {
				String reason = Objects.requireNonNullElse(mirror.refusal(), "the ensemble could not be asked");
				throw LocksUnavailableException.because(reason);
			}
			return this.journal.latest().stream().map(AuditRecords::parse).filter(Objects::nonNull).toList();
		});
	}

	/**
	 * Completes normally even if the mirror cannot catch up, so the caller must check
	 * whether it is stale. Does not sync with the ensemble. Polls at first, because
	 * shortly after startup it is not yet known whether access is denied.
	 */
	private static CompletableFuture<Void> whenCaughtUp(Mirror mirror) {
		if (mirror.refusal() != null || mirror.firstSnapshot().isDone()) {
			return mirror.caughtUp();
		}
		CompletableFuture<Void> delay = CompletableFuture.runAsync(() -> {
		}, POLL_DELAY_EXECUTOR);
		return delay.thenCompose((_) -> whenCaughtUp(mirror));
	}

	private static @Nullable AuditRecord parse(Node node) {
		if (node.data() == null) {
			return null;
		}
		return parse(node.path(), node.data(), node.czxid());
	}

	/**
	 * Parses a stored record. Logs a warning if the data cannot be parsed.
	 * @param path the path of the znode
	 * @param data the data of the znode
	 * @param czxid the transaction that created the znode, which becomes the revision of
	 * the record
	 * @return the record, or {@code null} if the data is not an audit record
	 */
	public static @Nullable AuditRecord parse(String path, byte[] data, long czxid) {
		try {
			AuditRecord record = JSON.readValue(data, AuditRecord.class);
			return (record != null) ? record.at(czxid) : null;
		}
		catch (JacksonException ex) {
			log.warn("{} is not a valid audit record: {}", path, new String(data, StandardCharsets.UTF_8), ex);
			return null;
		}
	}

	@Override
	public void close() {
		this.journal.close();
	}

}
