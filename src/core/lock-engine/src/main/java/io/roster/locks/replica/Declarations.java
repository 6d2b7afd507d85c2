package io.roster.locks.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.roster.coordination.znode.Outcome;
import io.roster.locks.DeclareResult;
import io.roster.locks.LockKind;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import io.roster.locks.store.StoreReply;
import io.roster.locks.store.StoreReply.StoredZnode;
import io.roster.locks.store.StoreRequest;
import io.roster.locks.store.StoreRequest.Change;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares what a lock is. A lock's own znode is written when it is made: another kind,
 * or fewer permits, is another znode, made in the transaction that deletes the empty one,
 * so that a node can never stand in a queue whose kind changes under it. More permits are
 * given in place. Confined to the serial executor.
 */
final class Declarations {

	private static final Logger log = LoggerFactory.getLogger(Declarations.class);

	/** A raise needs a node that stays for a round trip. */
	private static final int TRIES = 20;

	/** Longer than ZooKeeper takes to delete the containers that it has listed. */
	private static final Duration SWEPT_FOR = Duration.ofMinutes(5);

	private final Replica replica;

	/** From here on an empty queue gets a new counter. */
	private final long highCounter;

	/** By lock, what was declared in place of somebody else's znode. */
	private final Map<String, LockConfig> replaced = new HashMap<>();

	/** The locks whose counters are high. */
	private final Set<String> high = new HashSet<>();

	Declarations(Replica replica, long highCounter) {
		this.replica = replica;
		this.highCounter = highCounter;
	}

	/** Repeated by its caller, it finds what it has done. */
	void declare(String lock, LockConfig wanted, CompletableFuture<DeclareResult> call) {
		declare(lock, wanted, call, TRIES);
	}

	private void declare(String lock, LockConfig wanted, CompletableFuture<DeclareResult> call, int tries) {
		if (!call.isDone()) {
			this.replica.store.send(new StoreRequest.Sync(), (synced) -> this.replica.store
				.send(new StoreRequest.Read(List.of(path(lock))), (read) -> declare(lock, wanted, call, tries, read)));
		}
	}

	private void declare(String lock, LockConfig wanted, CompletableFuture<DeclareResult> call, int tries,
			StoreReply read) {
		if (!read.isDone()) {
			fail(call, read);
			return;
		}
		StoredZnode znode = read.znodes().get(0);
		LockConfig stands = LockConfig.parse(znode.data());
		// Somebody may come between this look and the write. More permits are given even
		// then.
		boolean mayBeUsed = wanted.raises(stands);
		QueueNode witness = witness(lock);
		Consumer<StoreReply> then = (reply) -> written(lock, wanted, call, reply, mayBeUsed, tries);
		if (znode.isMissing()) {
			commit(declaration(lock, wanted), then);
		}
		else if (stands.equals(wanted)) {
			call.complete(new DeclareResult.Declared(kind(wanted), wanted.permitsOrOne()));
		}
		else if (witness != null && mayBeUsed) {
			raise(lock, witness, wanted, znode, then);
		}
		else if (LockConfig.isOwn(znode.data())) {
			commit(anew(lock, wanted, znode.version()), then);
		}
		else {
			replaceForeign(lock, znode.version(), wanted, then);
		}
	}

	private String path(String lock) {
		return this.replica.queues().path(lock);
	}

	private void commit(List<Change> changes, Consumer<StoreReply> then) {
		this.replica.store.send(new StoreRequest.Commit(changes, false), then);
	}

	/** Made and written to at once, so that no replica takes it for an idle lock. */
	private List<Change> declaration(String lock, LockConfig config) {
		Change create = new Change.CreateLock(path(lock), config.bytes());
		return config.declared() ? List.of(create, new Change.Update(path(lock), config.bytes(), 0)) : List.of(create);
	}

	/** The znode is made again, if it is empty: so its counter starts over too. */
	private List<Change> anew(String lock, LockConfig config, int version) {
		List<Change> changes = new ArrayList<>(List.of(new Change.Remove(path(lock), version)));
		changes.addAll(declaration(lock, config));
		return changes;
	}

	/**
	 * Curator's recipes make locks as containers, which a client cannot tell from other
	 * znodes. ZooKeeper lists those that are empty, and deletes them one after the other
	 * by their path, whatever stands there by then. So what replaces one is made again if
	 * that happens.
	 */
	private void replaceForeign(String lock, int version, LockConfig wanted, Consumer<StoreReply> then) {
		this.replaced.put(lock, wanted);
		this.replica.after(SWEPT_FOR, () -> this.replaced.remove(lock, wanted));
		commit(anew(lock, wanted, version), (reply) -> {
			if (!reply.isDone() && !reply.isLost()) {
				this.replaced.remove(lock, wanted);
			}
			then.accept(reply);
		});
	}

	/** The znode of a lock is gone. */
	void deleted(String lock) {
		LockConfig config = this.replaced.get(lock);
		if (config != null) {
			commit(declaration(lock, config), (reply) -> {
				if (reply.isDone()) {
					log.info("Lock {} was declared again: ZooKeeper had deleted it as an empty container", lock);
				}
			});
		}
	}

	/** A deletion may have been missed. */
	void resynced() {
		Queues queues = this.replica.queues();
		List.copyOf(this.replaced.keySet()).stream().filter((lock) -> queues.find(lock) == null).forEach(this::deleted);
	}

	/** The youngest node: it is the likeliest to be there still. */
	private @Nullable QueueNode witness(String lock) {
		LockQueue queue = this.replica.queues().find(lock);
		return (queue != null && !queue.line().isEmpty()) ? queue.line().get(queue.line().lastKey()) : null;
	}

	/**
	 * Gives a semaphore more permits in place. A version alone does not tell a znode from
	 * one that was made later under its path, perhaps as a mutex. But a node that stood
	 * in the queue when the znode was read, and stands there still, says that it is the
	 * same: what is not empty cannot be deleted, and no node is made twice.
	 */
	private void raise(String lock, QueueNode witness, LockConfig wanted, StoredZnode read, Consumer<StoreReply> then) {
		commit(List.of(new Change.Check(this.replica.queues().path(witness), StoreRequest.ANY),
				new Change.Update(path(lock), wanted.bytes(), read.version())), then);
	}

	private void written(String lock, LockConfig wanted, CompletableFuture<DeclareResult> call, StoreReply reply,
			boolean mayBeUsed, int tries) {
		if (reply.isDone()) {
			log.info("Lock {} was declared a {} of {}", lock, wanted.kind(), wanted.permitsOrOne());
			call.complete(new DeclareResult.Declared(kind(wanted), wanted.permitsOrOne()));
		}
		else if (reply.outcome() == Outcome.NOT_EMPTY && !mayBeUsed) {
			this.replica.reader.read(List.of(), List.of(lock), (answered) -> {
				LockQueue queue = this.replica.queues().find(lock);
				call.complete((queue != null) ? new DeclareResult.InUse(queue.kind(), queue.permits())
						: new DeclareResult.InUse(LockKind.MUTEX, 1));
			});
		}
		else if (!reply.isLost() && tries > 1) {
			// Somebody else has made, removed or written to it in between.
			declare(lock, wanted, call, tries - 1);
		}
		else {
			fail(call, reply);
		}
	}

	private static LockKind kind(LockConfig config) {
		return (config.kind() != null) ? config.kind() : LockKind.MUTEX;
	}

	private static void fail(CompletableFuture<?> call, StoreReply reply) {
		call.completeExceptionally((reply.failure() != null && !reply.isLost()) ? reply.failure()
				: LocksUnavailableException.because("the ensemble could not be asked"));
	}

	/** Something has happened to a node. */
	void changed(QueueNode node) {
		if (node.name().sequence() >= this.highCounter) {
			this.high.add(node.lock());
		}
	}

	/**
	 * The sequence counter of a queue is a signed 32-bit number: an empty queue whose
	 * counter is high starts over. Any replica may do it; a queue that is not empty any
	 * more is left alone.
	 */
	void startOver() {
		for (String lock : this.high.isEmpty() ? List.<String>of() : List.copyOf(this.high)) {
			LockQueue queue = this.replica.queues().find(lock);
			if (queue == null || queue.isEmpty()) {
				this.high.remove(lock);
				startOver(lock);
			}
		}
	}

	private void startOver(String lock) {
		this.replica.store.send(new StoreRequest.Read(List.of(path(lock))), (read) -> {
			LockQueue queue = this.replica.queues().find(lock);
			StoredZnode znode = read.isDone() ? read.znodes().get(0) : null;
			if (znode != null && !znode.isMissing() && queue != null && queue.isEmpty()) {
				commit(anew(lock, LockConfig.parse(znode.data()), znode.version()), (reply) -> {
					if (reply.isDone()) {
						log.info("The sequence numbers of lock {} start over", lock);
					}
				});
			}
		});
	}

}
