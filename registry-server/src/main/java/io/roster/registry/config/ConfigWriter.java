package io.roster.registry.config;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Coordination;
import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.http.problem.ProblemException;
import io.roster.http.stream.WriterThreads;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.changes.ChangeLog;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.data.Stat;

import org.springframework.stereotype.Component;

/**
 * Changes values in one {@link Transaction}, and repeats it if somebody else was first.
 */
@Slf4j
@Component
@RequiredArgsConstructor
class ConfigWriter {

	/** How often a change is tried anew because others change the same value. */
	private static final int TRIES = 5;

	private static final Set<Outcome> CHANGED_IN_BETWEEN = Set.of(Outcome.BAD_VERSION, Outcome.EXISTS, Outcome.NO_NODE,
			Outcome.NOT_EMPTY);

	private final Coordination coordination;

	private final ConfigTree tree;

	private final OldVersions oldVersions;

	private final ChangeLog changes;

	private final WriterThreads threads;

	/**
	 * Makes edits, all or none.
	 * @param edits at least one, and each property once
	 * @return fails with a {@link ProblemException} if a condition does not hold, if
	 * there is no property to delete, or if the edits are too large
	 */
	CompletableFuture<StepView> write(List<Edit> edits, Author author) {
		Znodes znodes = Znodes.of(this.coordination);
		return Tasks.withCause(
				Tasks.bounded(commit(znodes, edits, author, TRIES).thenCompose((reply) -> written(znodes, reply)))
					.thenCompose((step) -> finish(znodes, edits).handle((done, failure) -> step)));
	}

	/**
	 * Whoever has the answer finds the change here. The change is made, so a failure does
	 * not count: the next change deletes the versions that are left.
	 */
	private CompletableFuture<Void> finish(Znodes znodes, List<Edit> edits) {
		CompletableFuture<Void> trimmed = CompletableFuture.allOf(edits.stream()
			.map((edit) -> this.oldVersions.trim(edit.key(), znodes))
			.toArray(CompletableFuture<?>[]::new));
		return Tasks.bounded(trimmed.exceptionally((failure) -> null).thenCompose((done) -> this.tree.caughtUp()));
	}

	/** Fails as {@link #write} would, and changes no value. */
	void check(List<Edit> edits, Author author) {
		new Transaction(this.tree, this.changes, Znodes.of(this.coordination), author, edits).operations();
	}

	private CompletableFuture<Reply> commit(Znodes znodes, List<Edit> edits, Author author, int tries) {
		return this.tree.caughtUp()
			.thenComposeAsync((done) -> new Transaction(this.tree, this.changes, znodes, author, edits).commit(),
					this.threads::execute)
			.thenCompose((reply) -> {
				if (tries > 1 && CHANGED_IN_BETWEEN.contains(reply.outcome())) {
					log.debug("The configuration was changed in between", reply.failure());
					return commit(znodes, edits, author, tries - 1);
				}
				return CompletableFuture.completedFuture(reply.required());
			});
	}

	private static CompletableFuture<StepView> written(Znodes znodes, Reply reply) {
		return znodes.read(reply.nodes().get(reply.nodes().size() - 1).path()).thenApply((read) -> {
			Stat stat = PropertyNodes.stat(read.node());
			return new StepView(Long.toString(stat.getCzxid()), Instant.ofEpochMilli(stat.getCtime()));
		});
	}

}
