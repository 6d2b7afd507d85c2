package io.roster.coordination.znode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

import io.roster.coordination.Node;

/**
 * A breadth-first traversal of the paths below a znode. A descendant that this process is
 * not allowed to list is treated as having no children.
 */
public final class SubtreeWalk {

	private static final int BATCH_SIZE = 200;

	/** Keeps a request with long paths below the server's {@code jute.maxbuffer}. */
	private static final int BATCH_CHARS = 50_000;

	private final Function<List<String>, CompletableFuture<List<Reply>>> listAll;

	private final Executor executor;

	private final Predicate<String> visitor;

	private final BooleanSupplier shouldStop;

	private final Queue<String> pathsToList = new ArrayDeque<>();

	private SubtreeWalk(Function<List<String>, CompletableFuture<List<Reply>>> listAll, Executor executor,
			Predicate<String> visitor, BooleanSupplier shouldStop) {
		this.listAll = listAll;
		this.executor = executor;
		this.visitor = visitor;
		this.shouldStop = shouldStop;
	}

	/**
	 * Visits the paths below a znode, breadth-first, with one request for each znode.
	 * @param znodes the znode operations to use
	 * @param top the path of the starting znode, which must exist
	 * @param executor the executor for the visitor, because processing many names takes
	 * time
	 * @param visitor the callback that receives each path and returns whether to descend
	 * into it
	 * @param shouldStop the condition for stopping early, checked before each batch
	 * @return a future for whether the traversal was complete. It fails if the starting
	 * znode cannot be listed or the connection is lost
	 */
	public static CompletableFuture<Boolean> walkBelow(Znodes znodes, String top, Executor executor,
			Predicate<String> visitor, BooleanSupplier shouldStop) {
		return new SubtreeWalk((paths) -> listEach(znodes, paths), executor, visitor, shouldStop).start(znodes, top);
	}

	/**
	 * Visits the paths like {@link #walkBelow}, but with one request for up to 200
	 * znodes. The size of a response is not known before, so this needs a separate
	 * session.
	 * @param session the session, whose limit must allow the children of 200 znodes
	 * @param top the path of the starting znode, which must exist
	 * @param executor the executor for the visitor
	 * @param visitor the callback that returns whether to descend into a path
	 * @param shouldStop the condition for stopping early, checked before each batch
	 * @return a future for whether the traversal was complete
	 */
	public static CompletableFuture<Boolean> walkInBatches(SeparateSession session, String top, Executor executor,
			Predicate<String> visitor, BooleanSupplier shouldStop) {
		return new SubtreeWalk(session::listAll, executor, visitor, shouldStop).start(session.znodes(), top);
	}

	private static CompletableFuture<List<Reply>> listEach(Znodes znodes, List<String> paths) {
		List<CompletableFuture<Reply>> replies = paths.stream().map(znodes::list).toList();
		return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
			.thenApply((done) -> replies.stream().map(CompletableFuture::join).toList());
	}

	private CompletableFuture<Boolean> start(Znodes znodes, String top) {
		return znodes.list(top).thenComposeAsync((reply) -> {
			visit(reply.requireSuccess().nodes());
			return walkRemaining();
		}, this.executor);
	}

	/** Completes with {@code false} if the walk was stopped early. */
	private CompletableFuture<Boolean> walkRemaining() {
		if (this.pathsToList.isEmpty() || this.shouldStop.getAsBoolean()) {
			return CompletableFuture.completedFuture(this.pathsToList.isEmpty());
		}
		return this.listAll.apply(takeBatch()).thenComposeAsync((replies) -> {
			for (Reply listed : replies) {
				if (listed.outcome() == RequestOutcome.LOST) {
					// Throws the failure. Other errors only skip the znode's children.
					listed.requireSuccess();
				}
				visit(listed.nodes());
			}
			return walkRemaining();
		}, this.executor);
	}

	private List<String> takeBatch() {
		List<String> batch = new ArrayList<>();
		int chars = 0;
		while (batch.size() < BATCH_SIZE && chars < BATCH_CHARS && !this.pathsToList.isEmpty()) {
			String path = this.pathsToList.remove();
			batch.add(path);
			chars += path.length();
		}
		return batch;
	}

	private void visit(List<Node> nodes) {
		List<String> paths = nodes.stream().map(Node::path).sorted().toList();
		for (String path : paths) {
			if (this.visitor.test(path)) {
				this.pathsToList.add(path);
			}
		}
	}

}
