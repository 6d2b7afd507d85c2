package io.roster.coordination.znode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Subscription;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.thread.Timeouts;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;

/**
 * A log of past events that all processes share. Each record is a persistent,
 * {@linkplain ZnodeGrant#PRIVATE private} znode that is written once. The oldest records
 * are deleted, so current state must be stored elsewhere. Thread-safe and non-blocking.
 */
public final class Journal implements AutoCloseable {

	private static final Comparator<Node> LATEST_FIRST = Comparator.comparingLong(Node::czxid).reversed();

	/** About 10 KB, because ZooKeeper keeps its last 500 transactions in the heap. */
	private static final int DELETES_PER_TRANSACTION = 200;

	private final Mirror mirror;

	private volatile CompletableFuture<Void> deletion = CompletableFuture.completedFuture(null);

	private final Supplier<Znodes> znodes;

	/**
	 * Creates a journal of the records below the given znode, and opens a mirror of them.
	 * @param coordination the connection
	 * @param root the path of the znode, which does not have to exist
	 */
	public Journal(Coordination coordination, String root) {
		this(coordination.mirror(root, MirrorOptions.withData()));
	}

	/** Requests fail while the mirror is not in sync. */
	private Journal(Mirror mirror) {
		this(mirror, () -> Znodes.inStepWith(mirror));
	}

	/**
	 * Creates a journal of the records in the given mirror.
	 * @param mirror a mirror with data, which is closed with this journal
	 * @param znodes the supplier of znode operations on the mirror's session
	 */
	public Journal(Mirror mirror, Supplier<Znodes> znodes) {
		this.mirror = mirror;
		this.znodes = znodes;
	}

	/**
	 * Returns the mirror that holds the records.
	 * @return the mirror, which is closed with this journal
	 */
	public Mirror mirror() {
		return this.mirror;
	}

	/**
	 * Returns all records known to this process, newest first.
	 * @return the records, or an empty list before the first read
	 */
	public List<Node> latest() {
		return latest((_) -> true);
	}

	/**
	 * Returns some of the records known to this process, newest first.
	 * @param isWanted selects the records
	 * @return the records, or an empty list before the first read
	 */
	public List<Node> latest(Predicate<Node> isWanted) {
		return records().stream().filter(isWanted).sorted(LATEST_FIRST).toList();
	}

	private Collection<Node> records() {
		return this.mirror.snapshot().children(this.mirror.root());
	}

	/**
	 * Returns an operation that appends a record. The caller includes it in the
	 * transaction of the recorded change, so that neither exists without the other.
	 * <p>
	 * If the journal's root is missing, this method sends a request to create it. The
	 * transaction must therefore follow soon, on the same connection.
	 * @param prefix the name of the record, to which ZooKeeper appends a sequence number
	 * @param data the content of the record
	 * @return the create operation
	 */
	public Op append(String prefix, byte[] data) {
		Znodes session = this.znodes.get();
		if (this.mirror.snapshot().node(this.mirror.root()).isEmpty()) {
			// ZooKeeper processes this request before the caller's transaction.
			var _ = session.ensure(this.mirror.root(), ZnodeGrant.PRIVATE);
		}
		return session.createOp(this.mirror.child(prefix), data, ZnodeGrant.PRIVATE, CreateMode.PERSISTENT_SEQUENTIAL);
	}

	/**
	 * Writes a record with a fixed name, creating the root if necessary. If several
	 * processes write the same record, the first one wins.
	 * @param name the name of the record, which must be the same in all processes
	 * @param data the content of the record
	 * @return the reply, with {@link RequestOutcome#EXISTS} if another process was first
	 */
	public CompletableFuture<Reply> write(String name, byte[] data) {
		Znodes session = this.znodes.get();
		return session.commit(
				List.of(session.createOp(this.mirror.child(name), data, ZnodeGrant.PRIVATE, CreateMode.PERSISTENT)),
				Map.of(this.mirror.root(), ZnodeGrant.PRIVATE));
	}

	/**
	 * Deletes the oldest records beyond the given limit, without waiting for the results.
	 * Should be called periodically.
	 * @param maxRecords the number of records to keep
	 */
	public void trim(int maxRecords) {
		if (records().size() > maxRecords) {
			delete(latest().stream().skip(maxRecords).toList());
		}
	}

	/**
	 * Deletes the records that are no longer wanted, without waiting for the results.
	 * @param isWanted is asked once for each record, newest first
	 */
	public void retain(Predicate<Node> isWanted) {
		List<Node> unwanted = new ArrayList<>();
		for (Node record : latest()) {
			if (!isWanted.test(record)) {
				unwanted.add(record);
			}
		}
		delete(unwanted);
	}

	/**
	 * Returns whether the mirror still has records whose deletion is on its way. A caller
	 * that trims often should wait for that: a second deletion of the same records fails,
	 * and is then repeated for each single record.
	 * @return {@code true} until the last deletion has ended, and the mirror has caught
	 * up
	 */
	public boolean isDeleting() {
		return !this.deletion.isDone();
	}

	private void delete(List<Node> records) {
		for (int from = 0; from < records.size(); from += DELETES_PER_TRANSACTION) {
			// ZooKeeper answers in order, so the last transaction ends last.
			this.deletion = deleteTogether(
					records.subList(from, Math.min(from + DELETES_PER_TRANSACTION, records.size())));
		}
	}

	private CompletableFuture<Void> deleteTogether(List<Node> records) {
		Znodes session = this.znodes.get();
		List<Op> deletes = records.stream().map((record) -> Op.delete(record.path(), Znodes.ANY_VERSION)).toList();
		return Timeouts.failAfter(Duration.ofMinutes(1), session.commit(deletes).thenCompose((reply) -> {
			// One record that is gone or cannot be deleted must not keep the others.
			if (deletes.size() > 1 && !reply.isDone() && reply.outcome() != RequestOutcome.LOST) {
				for (Node record : records) {
					var _ = session.delete(record.path());
				}
			}
			return this.mirror.caughtUp();
		}));
	}

	/**
	 * Subscribes to the journal. Both callbacks normally run on ZooKeeper's event thread
	 * and must not block.
	 * @param onLoaded the callback to run once all records have been read. If they
	 * already have been, it runs immediately, usually on the calling thread. Runs again
	 * if the ensemble loses its data
	 * @param onAdded the callback that receives each record added afterwards
	 * @return a subscription that removes the callbacks when closed
	 */
	public Subscription follow(Runnable onLoaded, Consumer<Node> onAdded) {
		AtomicBoolean isRead = new AtomicBoolean();
		return this.mirror.subscribe((event) -> {
			if (event instanceof MirrorEvent.Synced synced) {
				boolean isFirstSync = !isRead.getAndSet(true);
				if (isFirstSync || synced.rebuilt()) {
					onLoaded.run();
					return;
				}
			}
			for (NodeChange change : event.changes()) {
				if (change instanceof NodeChange.Created && !change.node().path().equals(this.mirror.root())) {
					onAdded.accept(change.node());
				}
			}
		});
	}

	@Override
	public void close() {
		this.mirror.close();
	}

}
