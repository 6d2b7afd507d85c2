package io.roster.locks.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

import io.roster.coordination.znode.Outcome;
import io.roster.locks.DeadlockList;
import io.roster.locks.LockList;
import io.roster.locks.LockView;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.lease.ReplicaState;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.NodeReader;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.QueueViews;
import io.roster.locks.store.StoreRequest;
import org.jspecify.annotations.Nullable;

/**
 * Shows the queues to onlookers, and first reads from the ensemble what the queues do not
 * know. Thread-safe.
 */
final class QueueReader implements NodeReader {

	private final Replica replica;

	private final ReplicaState state;

	QueueReader(Replica replica) {
		this.replica = replica;
		this.state = replica.state;
	}

	@Override
	public void read(Collection<QueueNode> nodes, Collection<String> locks, Consumer<Boolean> then) {
		this.replica.executor.execute(() -> {
			List<Step.Read> reads = new ArrayList<>();
			if (!nodes.isEmpty()) {
				reads.add(new Step.Read(List.copyOf(nodes), List.of(), null));
			}
			// Each by a request of its own: others may keep much data in their znodes.
			locks.forEach((lock) -> reads.add(new Step.Read(List.of(), List.of(lock), null)));
			if (reads.isEmpty()) {
				then.accept(true);
			}
			List<Outcome> outcomes = new ArrayList<>();
			reads.forEach((read) -> this.replica.store.send(read.toStore(this.state.queues()), (reply) -> {
				this.state.takeZnodes(read.nodes(), read.locks(), reply.znodes());
				outcomes.add(reply.outcome());
				if (outcomes.size() == reads.size()) {
					then.accept(!outcomes.contains(Outcome.LOST));
				}
			}));
		});
	}

	/**
	 * Finds a node after the ensemble has caught up, and reads whose it is.
	 * @return the node, if it is there
	 */
	CompletableFuture<Optional<QueueNode>> locate(NodeKey key) {
		return this.replica.call((call) -> this.replica.store.send(new StoreRequest.Sync(), (synced) -> {
			Consumer<Boolean> complete = (answered) -> {
				if (answered) {
					call.complete(Optional.ofNullable(this.state.queues().find(key)));
				}
				else {
					call.completeExceptionally(LocksUnavailableException.because("the ensemble could not be asked"));
				}
			};
			QueueNode node = this.state.queues().find(key);
			if (synced.isDone() && node != null && node.type() == QueueNode.Type.UNREAD) {
				read(List.of(node), List.of(), complete);
			}
			else {
				complete.accept(synced.isDone());
			}
		}));
	}

	CompletableFuture<LockView> view(String lock, int most) {
		return look((views) -> views.outdatedNodes(lock, most), lock, (views) -> views.lock(lock, most));
	}

	CompletableFuture<LockList> locks(@Nullable String owner, boolean orName, int most) {
		return look((views) -> views.unnamed(owner != null), null, (views) -> views.locks(owner, orName, most));
	}

	CompletableFuture<DeadlockList> deadlocks() {
		return look((views) -> List.of(), "", (views) -> this.replica.deadlocks.found());
	}

	private <T> CompletableFuture<T> look(Function<QueueViews, List<QueueNode>> outdated, @Nullable String lock,
			Function<QueueViews, T> view) {
		RuntimeException reason = this.replica.whyUnavailable();
		if (reason != null) {
			return this.replica.isLoaded() ? CompletableFuture.completedFuture(view.apply(this.replica.views()))
					: CompletableFuture.failedFuture(reason);
		}
		QueueViews views = this.replica.views();
		List<QueueNode> nodes = outdated.apply(views);
		List<String> locks = views.outdatedLocks(lock);
		if (nodes.isEmpty() && locks.isEmpty()) {
			return CompletableFuture.completedFuture(view.apply(views));
		}
		return this.replica.<Boolean>call((call) -> read(nodes, locks, call::complete))
			.thenApply((answered) -> view.apply(this.replica.views()));
	}

}
