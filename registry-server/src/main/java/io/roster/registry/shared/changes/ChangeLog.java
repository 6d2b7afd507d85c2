package io.roster.registry.shared.changes;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.Journal;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.problem.Problem;
import jakarta.annotation.PreDestroy;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The log of recent changes made by operators. Each record is a znode that is created in
 * the same transaction as the change, so no change goes unrecorded. All replicas share
 * the same records.
 */
@Slf4j
@Component
public class ChangeLog {

	/** The number of entries and of steps for the {@link Retention}. */
	private static final int RETAINED = 1000;

	/** The maximum number of records of one area. */
	static final int MAX_RECORDS = RETAINED + RETAINED * Retention.ENTRIES_PER_STEP;

	private static final String ROOT = ZnodeRoots.ROSTER + "/changes";

	private final Journal journal;

	private final JsonMapper json;

	/**
	 * Creates the log, and starts mirroring its records below {@code /roster/changes}.
	 */
	ChangeLog(Coordination coordination, JsonMapper json) {
		this.journal = new Journal(coordination, ROOT);
		this.json = json;
	}

	/**
	 * Returns the operation that records the given change. The caller must add it to the
	 * transaction that makes the change. If the root znode of the log is missing, this
	 * method also sends a request to create it.
	 * @param change the change to record
	 * @return the operation
	 */
	public Op toOperation(ChangeLogEntry change) {
		return this.journal.append("change-", this.json.writeValueAsBytes(change));
	}

	/**
	 * Returns the operation that records one part of the change of a host, like
	 * {@link #toOperation(ChangeLogEntry)}.
	 * @param change the change of one instance
	 * @param id the id that all parts share
	 * @return the operation
	 */
	public Op toOperation(ChangeLogEntry change, HostChangeId id) {
		return this.journal.append(id.recordPrefix(), this.json.writeValueAsBytes(change));
	}

	/**
	 * Returns the operation that records the first part of an undo or a rollback, like
	 * {@link #toOperation(ChangeLogEntry)}. The mark counts for the whole transaction.
	 * @param change the change of one property
	 * @param reversal the mark of the step
	 * @return the operation
	 */
	public Op toOperation(ChangeLogEntry change, Reversal reversal) {
		return this.journal.append(reversal.recordPrefix(), this.json.writeValueAsBytes(change));
	}

	/**
	 * Fails with {@link Problem#NOT_READ_YET} if the log has not been loaded from
	 * ZooKeeper yet.
	 */
	void requireLoaded() {
		Problem.requireLoaded(this.journal.mirror().snapshot().loaded(), this.journal.mirror()::refusal);
	}

	/**
	 * Returns the changes in this replica's copy of the log, skipping invalid records.
	 * @return the changes, newest first, or an empty stream if the log has not been
	 * loaded yet
	 */
	public Stream<ChangeView> latest() {
		return parse(this.journal.latest());
	}

	/**
	 * Returns the changes that have caused events, like {@link #latest()}. Parses no
	 * other records.
	 * @param revisions the ids of the events' transactions
	 * @return the changes, newest first
	 */
	public Stream<ChangeView> ofTransactions(Stream<String> revisions) {
		Set<Long> zxids = revisions.map(Long::valueOf).collect(Collectors.toSet());
		return parse(this.journal.latest((record) -> zxids.contains(record.czxid())));
	}

	private Stream<ChangeView> parse(List<Node> records) {
		Map<Long, Reversal> marks = new HashMap<>();
		records.forEach((node) -> addMark(node, marks));
		return records.stream().flatMap((node) -> parse(node, marks.get(node.czxid())).stream());
	}

	/**
	 * Returns the time before which the {@link Retention} may have dropped changes, or
	 * {@code null} if it has dropped none.
	 */
	@Nullable Instant completeSince() {
		List<Node> records = this.journal.latest();
		Stat oldestCertain = (records.size() >= RETAINED) ? records.get(RETAINED - 1).stat() : null;
		return (oldestCertain != null) ? Instant.ofEpochMilli(oldestCertain.getCtime()) : null;
	}

	/**
	 * Returns a future that completes when this replica's copy has all changes that
	 * ZooKeeper has announced to it.
	 * @return the future
	 */
	public CompletableFuture<Void> caughtUp() {
		return this.journal.mirror().caughtUp();
	}

	/**
	 * Returns whether this replica's copy has an entry of the given transaction.
	 * @param revision the id of the transaction
	 * @return {@code false} if no operator made it, or if its entries have been deleted
	 */
	public boolean hasTransaction(String revision) {
		Collection<Node> records = this.journal.mirror().snapshot().children(ROOT);
		return records.stream().anyMatch((record) -> Long.toString(record.czxid()).equals(revision));
	}

	/**
	 * Subscribes to new changes. Both callbacks run on ZooKeeper's event thread and must
	 * not block.
	 * @param onLoaded called once the log has been loaded, or immediately if it already
	 * is. Called again if the ensemble loses its data
	 * @param listener called for each subsequent change, except for invalid records
	 * @return a subscription that stops the notifications when closed
	 */
	public Subscription subscribe(Runnable onLoaded, Consumer<ChangeView> listener) {
		Map<Long, Reversal> marks = new ConcurrentHashMap<>();
		return this.journal.follow(onLoaded, (node) -> {
			marks.keySet().retainAll(Set.of(node.czxid()));
			addMark(node, marks);
			parse(node, marks.get(node.czxid())).ifPresent(listener);
		});
	}

	private static void addMark(Node node, Map<Long, Reversal> marksByTransaction) {
		Reversal mark = Reversal.markIn(node.name());
		if (mark != null) {
			marksByTransaction.put(node.czxid(), mark);
		}
	}

	private Optional<ChangeView> parse(Node node, @Nullable Reversal mark) {
		byte[] data = node.data();
		Stat stat = node.stat();
		if (data == null || data.length == 0 || stat == null) {
			return Optional.empty();
		}
		try {
			ChangeLogEntry change = this.json.readValue(data, ChangeLogEntry.class);
			return Optional.of(ChangeView.of(node.czxid(), Instant.ofEpochMilli(stat.getCtime()), change,
					HostChangeId.valueIn(node.name()), mark));
		}
		catch (JacksonException ex) {
			log.debug("{} does not contain a valid change record", node.path(), ex);
			return Optional.empty();
		}
	}

	/**
	 * Deletes the records that the {@link Retention} does not select, without waiting for
	 * the results.
	 */
	@Scheduled(fixedDelay = 60_000)
	synchronized void deleteOldest() {
		if (this.journal.isDeleting()) {
			return;
		}
		Retention retention = new Retention(RETAINED);
		this.journal.retain((record) -> retention.keeps(record.czxid(), HostChangeId.valueIn(record.name())));
	}

	/** A minute of large steps would have more records than the heap holds. */
	@Scheduled(fixedDelay = 1000)
	void deleteOldestEarly() {
		if (this.journal.mirror().snapshot().size() > MAX_RECORDS + RETAINED) {
			deleteOldest();
		}
	}

	@PreDestroy
	void close() {
		this.journal.close();
	}

}
