package io.roster.coordination.znode;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.roster.coordination.Node;

/**
 * Looks at the paths below a znode, those near it first. What this process may not list
 * has nothing below it here.
 */
public final class SubtreeWalk {

	/** Requests that are sent before the first of them is answered. */
	private static final int AT_ONCE = 200;

	private final Znodes znodes;

	private final Executor executor;

	private final Predicate<String> visitor;

	private final BooleanSupplier isEnough;

	private final Queue<String> unread = new ArrayDeque<>();

	private SubtreeWalk(Znodes znodes, Executor executor, Predicate<String> visitor, BooleanSupplier isEnough) {
		this.znodes = znodes;
		this.executor = executor;
		this.visitor = visitor;
		this.isEnough = isEnough;
	}

	/**
	 * Looks at all paths below a znode.
	 * @param znodes the znodes
	 * @param top the path of the znode, which must be there
	 * @param executor runs the visitor, because the names of many znodes take a while
	 * @param visitor takes a path, and says whether to look below it
	 * @param isEnough asked now and then whether to end early
	 * @return whether all was looked at; exceptionally with what the ensemble says of the
	 * znode itself
	 */
	public static CompletableFuture<Boolean> below(Znodes znodes, String top, Executor executor,
			Predicate<String> visitor, BooleanSupplier isEnough) {
		SubtreeWalk walk = new SubtreeWalk(znodes, executor, visitor, isEnough);
		return znodes.list(top).thenComposeAsync((reply) -> {
			walk.visit(reply.required().nodes());
			return walk.next();
		}, executor);
	}

	private CompletableFuture<Boolean> next() {
		if (this.unread.isEmpty() || this.isEnough.getAsBoolean()) {
			return CompletableFuture.completedFuture(this.unread.isEmpty());
		}
		List<CompletableFuture<Reply>> replies = Stream.generate(this.unread::remove)
			.limit(Math.min(AT_ONCE, this.unread.size()))
			.map(this.znodes::list)
			.toList();
		return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new)).thenComposeAsync((done) -> {
			for (CompletableFuture<Reply> reply : replies) {
				Reply listed = reply.join();
				visit((listed.outcome() == Outcome.LOST) ? listed.required().nodes() : listed.nodes());
			}
			return next();
		}, this.executor);
	}

	private void visit(List<Node> nodes) {
		nodes.stream().map(Node::path).sorted().filter(this.visitor).forEach(this.unread::add);
	}

}
