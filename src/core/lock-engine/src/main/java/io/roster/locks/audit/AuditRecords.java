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
 * The records of what operators did: the newest of them, each written in the transaction
 * that does it, so that there is none without the other. Thread-safe.
 */
public final class AuditRecords implements AutoCloseable {

	/** Where the records are, whatever the root of the locks is. */
	public static final String ROOT = "/roster/audit";

	/** How many records are kept, in the ensemble and in a replica's memory. */
	static final int KEPT = 1000;

	private static final Logger log = LoggerFactory.getLogger(AuditRecords.class);

	/** By default, Jackson ignores the fields that a later version adds. */
	private static final JsonMapper JSON = JsonMapper.shared();

	private static final Executor SOON = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

	private final Journal journal;

	private final Clock clock;

	/**
	 * The records in an ensemble.
	 * @param journal the journal at {@link #ROOT}, which this closes
	 * @param clock shows when something was done
	 */
	public AuditRecords(Journal journal, Clock clock) {
		this.journal = journal;
		this.clock = clock;
	}

	/**
	 * Makes the change that records something. Add it to the transaction that does it.
	 * @param event what is recorded
	 * @return the change
	 */
	public Change.CreateRecord toChange(LockEvent event) {
		return new Change.CreateRecord(
				this.journal.append("record-", JSON.writeValueAsBytes(AuditTrail.record(event, this.clock.instant()))));
	}

	/**
	 * Deletes the oldest records, where there are too many.
	 */
	public void trim() {
		this.journal.trim(KEPT);
	}

	/**
	 * Reads the records.
	 * @return all that are older than what the ensemble has told this process before;
	 * exceptionally with a {@link LocksUnavailableException} without a connection, or if
	 * the ensemble refuses them
	 */
	public CompletableFuture<List<AuditRecord>> read() {
		Mirror mirror = this.journal.mirror();
		return caughtUp(mirror).thenApply((done) -> {
			if (mirror.stale()) {
				String refusal = mirror.refusal();
				throw LocksUnavailableException
					.because((refusal != null) ? refusal : "the ensemble could not be asked");
			}
			return this.journal.latest().stream().map(AuditRecords::parse).filter(Objects::nonNull).toList();
		});
	}

	/** Shortly after the start, it is not known yet whether the ensemble refuses them. */
	private static CompletableFuture<Void> caughtUp(Mirror mirror) {
		return (mirror.refusal() != null || mirror.firstSnapshot().isDone()) ? mirror.caughtUp()
				: CompletableFuture.runAsync(() -> {
				}, SOON).thenCompose((waited) -> caughtUp(mirror));
	}

	private static @Nullable AuditRecord parse(Node node) {
		return (node.data() != null) ? parse(node.path(), node.data(), node.czxid()) : null;
	}

	/**
	 * Reads a record.
	 * @param path where it stands
	 * @param data what stands there
	 * @param czxid when it was written
	 * @return the record, or {@code null} if it is somebody else's data
	 */
	public static @Nullable AuditRecord parse(String path, byte[] data, long czxid) {
		try {
			AuditRecord record = JSON.readValue(data, AuditRecord.class);
			return (record != null) ? record.at(czxid) : null;
		}
		catch (JacksonException ex) {
			log.warn("{} is no record of the audit trail: {}", path, new String(data, StandardCharsets.UTF_8), ex);
			return null;
		}
	}

	@Override
	public void close() {
		this.journal.close();
	}

}
