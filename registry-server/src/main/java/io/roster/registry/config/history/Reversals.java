package io.roster.registry.config.history;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Coordination;
import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.Znodes;
import io.roster.http.stream.WriterThreads;
import io.roster.registry.config.ConfigTree;
import io.roster.registry.config.ConfigWriter;
import io.roster.registry.config.StepGuard;
import io.roster.registry.config.ValueRules;
import io.roster.registry.config.VersionReader;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.changes.ChangeLog;
import io.roster.registry.shared.changes.Reversal;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Plans undos and rollbacks from the current history, and writes them.
 */
@Component
@RequiredArgsConstructor
class Reversals {

	private final Coordination coordination;

	private final ConfigTree tree;

	private final VersionReader versions;

	private final ConfigWriter writer;

	private final ValueRules rules;

	private final ChangeLog changes;

	private final WriterThreads threads;

	/** Plans the undo of a step, by default of the latest. */
	CompletableFuture<ReversalPlan> planUndo(String application, @Nullable String version, boolean closeGaps) {
		return Tasks
			.withTimeout(
					readHistory(application)
						.thenApplyAsync(
								(history) -> validate(Undo.plan(history, history.requireStep(version),
										this.changes::hasTransaction, Instant.now(), closeGaps)),
								this.threads::execute));
	}

	/** Returns the guard for a plan that is made afterwards. */
	CompletableFuture<StepGuard> readGuard(String application) {
		return Tasks.withTimeout(this.tree.catchUp()
			.thenApplyAsync((done) -> StepGuard.of(this.tree, application), this.threads::execute));
	}

	/** Plans the rollback to the values that the target names. */
	CompletableFuture<ReversalPlan> planRollback(String application, Reversal target) {
		return Tasks.withTimeout(readHistory(application).thenCompose(this::prepareRollback)
			.thenApplyAsync((rollback) -> validate(rollback.plan(target)), this.threads::execute));
	}

	private CompletableFuture<Rollback> prepareRollback(ApplicationHistory history) {
		return ForgottenProperties.read(history, this.tree, Znodes.of(this.coordination))
			.thenApplyAsync(
					(forgotten) -> new Rollback(history, forgotten, this.changes::hasTransaction, Instant.now()),
					this.threads::execute);
	}

	private CompletableFuture<ApplicationHistory> readHistory(String application) {
		return this.tree.read()
			.thenCompose((snapshot) -> this.changes.caughtUp().thenApply((done) -> snapshot.requireWhole()))
			.thenApplyAsync((snapshot) -> new ApplicationHistory(snapshot, this.versions, application),
					this.threads::execute);
	}

	private ReversalPlan validate(ReversalPlan plan) {
		this.rules.validate(plan.edits());
		return plan;
	}

	/**
	 * Returns the preview, or throws the exception that {@link #write} would fail with.
	 */
	ReversalView preview(String application, ReversalPlan plan, Author author) {
		this.writer.validate(plan.edits(), author);
		return ReversalView.of(application, plan, null);
	}

	/** Writes the plan as one marked step, unless it has no edits. */
	CompletableFuture<ReversalView> write(String application, ReversalPlan plan, Author given, Reversal reversal,
			StepGuard guard) {
		if (plan.edits().isEmpty()) {
			return CompletableFuture.completedFuture(ReversalView.of(application, plan, null));
		}
		Author author = (given.reason() != null) ? given : new Author(given.by(), reversal.defaultReason());
		return this.writer.write(plan.edits(), author, reversal, guard)
			.thenApply((step) -> ReversalView.of(application, plan, step));
	}

}
