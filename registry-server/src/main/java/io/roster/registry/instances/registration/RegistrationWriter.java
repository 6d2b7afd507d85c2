package io.roster.registry.instances.registration;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.instances.registration.RegistrationPlan.Kind;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * The write loop of registrations: plans a transaction, commits it, and reads the
 * registration again if somebody else was first. Thread-safe; nothing in it blocks.
 */
@RequiredArgsConstructor
final class RegistrationWriter {

	private static final int TRIES = 10;

	/** A heartbeat writes a record at most this often in its TTL. */
	private static final int WRITES_PER_TTL = 3;

	private static final Reply NOTHING_SENT = Reply.done(List.of());

	private final RegistrationLimits limits;

	private final LongSupplier ticker;

	/** By record, when this replica sent its last confirmed write. */
	private final Map<String, Long> lastWrites = new ConcurrentHashMap<>();

	/**
	 * Runs the loop.
	 * @param write what to write
	 * @param found the registration that the first try is planned for
	 * @return the last try, which may have ended in a conflict; exceptionally if the
	 * planner, a limit or ZooKeeper refuses the write, or if the answer is lost
	 */
	CompletableFuture<Written> write(Write write, Registration found) {
		return attempt(write, found, 1);
	}

	private CompletableFuture<Written> attempt(Write write, Registration found, int number) {
		boolean isLast = number == TRIES;
		RegistrationPlan plan = write.planner().plan(found, isLast);
		long now = this.ticker.getAsLong();
		if (plan.ops().isEmpty()) {
			return CompletableFuture.completedFuture(new Written(plan, NOTHING_SENT, now));
		}
		String recordPath = Objects.requireNonNull(found.recordPath());
		Long lastWrite = this.lastWrites.get(recordPath);
		if (lastWrite != null && isEarlyHeartbeat(plan, now - lastWrite)) {
			return CompletableFuture.completedFuture(new Written(plan, NOTHING_SENT, lastWrite));
		}
		return commitWithinLimits(write, found, plan).thenCompose((reply) -> {
			if (plan.kind() == Kind.END) {
				// Even if the answer is lost, the next heartbeat must ask ZooKeeper.
				forget(recordPath);
			}
			boolean isDone = reply.decided().isDone();
			if (!isDone && !isLast && plan.kind().isRetriedAfter(reply.outcome())) {
				return write.reread().get().thenCompose((current) -> attempt(write, current, number + 1));
			}
			if (isDone && plan.result().isComplete()) {
				this.lastWrites.put(recordPath, now);
			}
			else if (plan.kind() == Kind.HEARTBEAT) {
				forget(recordPath);
			}
			return CompletableFuture.completedFuture(new Written(plan, reply, now));
		});
	}

	private static boolean isEarlyHeartbeat(RegistrationPlan plan, long nanosSinceWrite) {
		RegistrationRecord record = plan.result().record();
		return plan.kind() == Kind.HEARTBEAT && record != null
				&& nanosSinceWrite < record.ttl().toNanos() / WRITES_PER_TTL;
	}

	private CompletableFuture<Reply> commitWithinLimits(Write write, Registration found, RegistrationPlan plan) {
		RegistrationOwner limited = write.limited();
		if (limited == null) {
			return commit(write.znodes(), plan);
		}
		return this.limits.write(limited.name(), found, plan.result(), () -> commit(write.znodes(), plan));
	}

	/** Commits a plan without limits and retries. */
	static CompletableFuture<Reply> commit(Znodes znodes, RegistrationPlan plan) {
		return switch (plan.kind()) {
			case CHANGE -> znodes.commit(plan.ops(), plan.result().layout().parents());
			case END -> znodes.commitOrDelete(plan.ops(), plan.plainDeletes());
			case HEARTBEAT, DISCARD -> znodes.commit(plan.ops());
		};
	}

	/** Forgets the last write of a record that may be gone. */
	void forget(String recordPath) {
		this.lastWrites.remove(recordPath);
	}

	/** Plans one try, or throws to refuse the write. */
	@FunctionalInterface
	interface Planner {

		RegistrationPlan plan(Registration found, boolean isLastTry);

	}

	/**
	 * The input of the loop.
	 *
	 * @param znodes the session of all tries
	 * @param limited whose share of the {@link RegistrationLimits} counts; {@code null}
	 * for a write that is always allowed, such as the result of a check
	 * @param reread reads the registration after a conflict
	 * @param planner plans each try
	 */
	record Write(Znodes znodes, @Nullable RegistrationOwner limited, Supplier<CompletableFuture<Registration>> reread,
			Planner planner) {
	}

	/**
	 * The last try of a write.
	 *
	 * @param plan its plan
	 * @param reply ZooKeeper's answer; done if nothing had to be sent
	 * @param sent when it was sent, on the ticker. For a heartbeat that was not needed,
	 * the time of the previous write
	 */
	record Written(RegistrationPlan plan, Reply reply, long sent) {
	}

}
