package io.roster.registry.config;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Coordination;
import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.Znodes;
import io.roster.http.problem.ProblemException;
import io.roster.http.stream.WriterThreads;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.changes.ChangeLog;
import io.roster.registry.shared.changes.Reversal;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Applies edits to the configuration in a single {@link Transaction}, and retries after a
 * concurrent modification.
 */
@Slf4j
@Component
@RequiredArgsConstructor
public class ConfigWriter {

	private static final int MAX_ATTEMPTS = 5;

	private static final Set<RequestOutcome> CONFLICT_OUTCOMES = Set.of(RequestOutcome.BAD_VERSION,
			RequestOutcome.EXISTS, RequestOutcome.NO_NODE, RequestOutcome.NOT_EMPTY);

	private final Coordination coordination;

	private final ConfigTree tree;

	private final OldVersions oldVersions;

	private final ConfigBudget budget;

	private final ChangeLog changes;

	private final WriterThreads threads;

	/**
	 * Applies the edits atomically, together with their history records and change log
	 * entries, within a timeout. Then trims the history of the properties and lets the
	 * mirrors catch up, ignoring a failure of either step.
	 * @param edits at least one edit, and at most one per property
	 * @return a future with the version and time of the change. It fails with a
	 * {@link ProblemException} if a precondition is not met, a property to delete does
	 * not exist, or the edits are too large for a transaction or for the budget
	 */
	CompletableFuture<StepView> write(List<Edit> edits, Author author) {
		return write(edits, author, null, StepGuard.NONE);
	}

	/**
	 * Applies the edits like {@link #write(List, Author)}, and marks the step as an undo
	 * or a rollback. Also fails if the guard no longer holds.
	 */
	public CompletableFuture<StepView> write(List<Edit> edits, Author author, @Nullable Reversal reversal,
			StepGuard guard) {
		Znodes znodes = Znodes.of(this.coordination);
		CompletableFuture<StepView> committed = commit(znodes, edits, author, reversal, guard, MAX_ATTEMPTS)
			.thenCompose((reply) -> readCommittedVersion(znodes, reply));
		CompletableFuture<StepView> finished = Tasks.withTimeout(committed)
			.thenCompose((step) -> trimHistoryAndCatchUp(znodes, edits).handle((done, failure) -> step));
		return Tasks.withCause(finished);
	}

	/**
	 * Catches up so that a client can read its own write from this replica. The caller
	 * can ignore a failure, because the change is already committed, and the next change
	 * deletes any leftover versions.
	 */
	private CompletableFuture<Void> trimHistoryAndCatchUp(Znodes znodes, List<Edit> edits) {
		return Tasks.withTimeout(this.oldVersions.trim(edits.stream().map(Edit::key).toList(), znodes));
	}

	/**
	 * Validates the edits without changing any value. Throws the exception with which
	 * {@link #write} would reject them.
	 */
	public void validate(List<Edit> edits, Author author) {
		new Transaction(this.tree.latest(), this.budget, this.changes, Znodes.of(this.coordination), author, null,
				StepGuard.NONE, edits)
			.operations();
	}

	private CompletableFuture<Reply> commit(Znodes znodes, List<Edit> edits, Author author, @Nullable Reversal reversal,
			StepGuard guard, int attemptsLeft) {
		return this.tree.read()
			.thenComposeAsync((snapshot) -> new Transaction(snapshot, this.budget, this.changes, znodes, author,
					reversal, guard, edits)
				.commit(), this.threads::execute)
			.thenCompose((reply) -> {
				if (attemptsLeft > 1 && CONFLICT_OUTCOMES.contains(reply.outcome())) {
					log.debug("Retrying after a concurrent change of the configuration", reply.failure());
					return commit(znodes, edits, author, reversal, guard, attemptsLeft - 1);
				}
				return CompletableFuture.completedFuture(reply.requireSuccess());
			});
	}

	private static CompletableFuture<StepView> readCommittedVersion(Znodes znodes, Reply reply) {
		String recordPath = reply.nodes().get(reply.nodes().size() - 1).path();
		return znodes.read(recordPath).thenApply((read) -> {
			Stat stat = PropertyNodes.stat(read.node());
			return new StepView(Long.toString(stat.getCzxid()), Instant.ofEpochMilli(stat.getCtime()));
		});
	}

}
