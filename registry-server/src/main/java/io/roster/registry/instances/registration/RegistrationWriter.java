package io.roster.registry.instances.registration;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.roster.coordination.znode.CommitWindow;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.instances.registration.RegistrationPlan.Kind;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.jspecify.annotations.Nullable;

/**
 * Writes registrations with optimistic locking: plans a transaction, commits it, and
 * after a conflict reads the registration again and retries. This class is thread-safe
 * and non-blocking.
 */
@RequiredArgsConstructor
final class RegistrationWriter {

	private static final int MAX_ATTEMPTS = 10;

	/**
	 * The maximum number of times per TTL that heartbeats write a record.
	 */
	private static final int WRITES_PER_TTL = 3;

	private static final Reply NOTHING_SENT = Reply.done(List.of());

	private final RegistrationLimits limits;

	private final LongSupplier ticker;

	/**
	 * Map from record path to the ticker time at which this replica sent its last
	 * confirmed write.
	 */
	private final Map<String, Long> lastWrites = new ConcurrentHashMap<>();

	/**
	 * Plans and commits a write, with up to {@link #MAX_ATTEMPTS} attempts in case of
	 * conflicts. Sends nothing for an empty plan or an early heartbeat. If the planner or
	 * a limit rejects the first attempt, the exception is thrown directly.
	 * @param write the write to perform
	 * @param found the registration on which the first attempt is based
	 * @return a future with the last attempt, which may have ended in a conflict. It
	 * fails if ZooKeeper rejects the write, if the planner or a limit rejects a retry, or
	 * if the reply is lost
	 */
	CompletableFuture<WriteResult> write(WriteRequest write, StoredRegistration found) {
		return attempt(write, found, 1);
	}

	private CompletableFuture<WriteResult> attempt(WriteRequest write, StoredRegistration found, int number) {
		boolean isLast = number == MAX_ATTEMPTS;
		RegistrationPlan plan = write.planner().plan(found, isLast);
		long now = this.ticker.getAsLong();
		if (plan.ops().isEmpty()) {
			return CompletableFuture.completedFuture(new WriteResult(plan, NOTHING_SENT, now));
		}
		String recordPath = Objects.requireNonNull(found.recordPath());
		Long lastWrite = this.lastWrites.get(recordPath);
		if (lastWrite != null && isEarlyHeartbeat(plan, now - lastWrite)) {
			return CompletableFuture.completedFuture(new WriteResult(plan, NOTHING_SENT, lastWrite));
		}
		return commitWithinLimits(write, found, plan).thenCompose((reply) -> {
			if (plan.kind() == Kind.END) {
				// Even if the reply is lost, the next heartbeat must go to ZooKeeper.
				clearLastWrite(recordPath);
			}
			boolean isDone = reply.requireDecided().isDone();
			boolean shouldRetry = !isDone && !isLast && plan.kind().isRetriedAfter(reply.outcome());
			if (shouldRetry) {
				return write.reread().get().thenCompose((current) -> attempt(write, current, number + 1));
			}
			if (isDone && plan.result().isComplete()) {
				this.lastWrites.put(recordPath, now);
			}
			else if (plan.kind() == Kind.HEARTBEAT) {
				clearLastWrite(recordPath);
			}
			return CompletableFuture.completedFuture(new WriteResult(plan, reply, now));
		});
	}

	private static boolean isEarlyHeartbeat(RegistrationPlan plan, long nanosSinceWrite) {
		RegistrationRecord record = plan.result().record();
		return plan.kind() == Kind.HEARTBEAT && record != null
				&& nanosSinceWrite < record.ttl().toNanos() / WRITES_PER_TTL;
	}

	private CompletableFuture<Reply> commitWithinLimits(WriteRequest write, StoredRegistration found,
			RegistrationPlan plan) {
		RegistrationOwner chargedOwner = write.chargedOwner();
		if (chargedOwner == null) {
			return commit(write.znodes(), plan);
		}
		return this.limits.write(chargedOwner.name(), found, plan.result(), () -> commit(write.znodes(), plan));
	}

	/**
	 * Commits a plan without checking limits or retrying conflicts. A change creates
	 * missing parent znodes, and a removal falls back to plain deletes if a quota rejects
	 * it.
	 */
	static CompletableFuture<Reply> commit(Znodes znodes, RegistrationPlan plan) {
		for (Op op : plan.ops()) {
			CommitWindow.makeRoom(znodes, op.getPath(), writtenBytes(op));
		}
		return switch (plan.kind()) {
			case CHANGE -> znodes.commit(plan.ops(), plan.result().layout().parents());
			case END -> znodes.commitOrDelete(plan.ops(), plan.plainDeletes());
			case HEARTBEAT, DISCARD -> znodes.commit(plan.ops());
		};
	}

	private static int writtenBytes(Op op) {
		Object request = op.toRequestRecord();
		if (request instanceof CreateRequest create) {
			return create.getData().length;
		}
		return (request instanceof SetDataRequest write) ? write.getData().length : 0;
	}

	/**
	 * Discards the time of the last write of a record that may have been deleted, so that
	 * the next heartbeat is not skipped.
	 */
	void clearLastWrite(String recordPath) {
		this.lastWrites.remove(recordPath);
	}

	/**
	 * Strategy that plans the transaction for each attempt of a write.
	 */
	@FunctionalInterface
	interface Planner {

		/**
		 * Returns the plan for the current state of the registration, or throws an
		 * exception to reject the write.
		 * @param isLastTry whether no retry follows a conflict, so that the plan should
		 * omit optional operations that may cause one
		 */
		RegistrationPlan plan(StoredRegistration found, boolean isLastTry);

	}

	/**
	 * A request to write a registration.
	 *
	 * @param znodes the session for all attempts
	 * @param chargedOwner the caller whose share of the {@link RegistrationLimits} is
	 * charged, or {@code null} for a write that is always allowed, such as the result of
	 * a check
	 * @param reread reads the registration again after a conflict
	 * @param planner plans each attempt
	 */
	record WriteRequest(Znodes znodes, @Nullable RegistrationOwner chargedOwner,
			Supplier<CompletableFuture<StoredRegistration>> reread, Planner planner) {
	}

	/**
	 * The result of the last attempt of a write.
	 *
	 * @param plan the plan of the attempt
	 * @param reply ZooKeeper's reply, or a successful reply if nothing had to be sent
	 * @param sentAt the ticker time at which the attempt was sent. For a skipped
	 * heartbeat, the time of the previous write
	 */
	record WriteResult(RegistrationPlan plan, Reply reply, long sentAt) {
	}

}
