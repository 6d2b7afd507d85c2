package io.roster.locks.replica;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

import io.roster.locks.DeadlockList;
import io.roster.locks.LockList;
import io.roster.locks.LockView;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.lease.ReplicaState;
import io.roster.locks.queue.NodeKey;
import io.roster.locks.queue.NodeReader;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.QueueViews;
import io.roster.locks.store.StoreReply;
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
		this.state = replica.state();
	}

	@Override
	public void read(Collection<QueueNode> nodes, Collection<String> locks, Consumer<Boolean> then) {
		this.replica.executor().execute(() -> {
			int[] unanswered = { (nodes.isEmpty() ? 0 : 1) + locks.size() };
			boolean[] lost = { false };
			Consumer<StoreReply> answered = (reply) -> {
				this.state.takeZnodes(nodes, locks, reply.znodes());
				lost[0] |= reply.isLost();
				if (--unanswered[0] == 0) {
					then.accept(!lost[0]);
				}
			};
			if (unanswered[0] == 0) {
				then.accept(true);
			}
			if (!nodes.isEmpty()) {
				ask(nodes.stream().map(this.state.queues()::path).toList(), answered);
			}
			// Each by a request of its own: others may keep much data in their znodes.
			locks.forEach((lock) -> ask(List.of(this.state.queues().path(lock)), answered));
		});
	}

	private void ask(List<String> paths, Consumer<StoreReply> answered) {
		this.replica.store().send(new StoreRequest.Read(paths), answered);
	}

	/**
	 * Finds a node after the ensemble has caught up, and reads whose it is.
	 * @return the node, if it is there
	 */
	CompletableFuture<Optional<QueueNode>> locate(NodeKey key) {
		return this.replica.call((call) -> this.replica.store().send(new StoreRequest.Sync(), (synced) -> {
			QueueNode node = this.state.queues().find(key);
			if (!synced.isDone()) {
				call.completeExceptionally(unanswered());
			}
			else if (node == null || node.type() != QueueNode.Type.UNREAD) {
				call.complete(Optional.ofNullable(node));
			}
			else {
				read(List.of(node), List.of(), (answered) -> {
					if (answered) {
						call.complete(Optional.ofNullable(this.state.queues().find(key)));
					}
					else {
						call.completeExceptionally(unanswered());
					}
				});
			}
		}));
	}

	private static LocksUnavailableException unanswered() {
		return LocksUnavailableException.because("the ensemble could not be asked");
	}

	CompletableFuture<LockView> view(String lock, int most) {
		return look((views) -> views.outdatedNodes(lock, most), lock, (views) -> views.lock(lock, most));
	}

	CompletableFuture<LockList> locks(@Nullable String owner, boolean orName, int most) {
		return look((views) -> views.unnamed(owner != null), null, (views) -> views.locks(owner, orName, most));
	}

	CompletableFuture<DeadlockList> deadlocks() {
		return look((views) -> List.of(), "", (views) -> this.replica.deadlocks().found());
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
