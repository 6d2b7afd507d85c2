package io.roster.locks.lease;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.locks.AcquireResult;
import io.roster.locks.LockKind;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.NodeName;
import io.roster.locks.queue.QueueNode;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the {@link LeaseProtocol} for nodes of another kind than their lock. The
 * clients of each kind of lock do not see the nodes of the others: Curator's mutex, write
 * lock and read lock are all granted at the same time in one queue.
 */
final class KindRules {

	/** How often nodes may turn out to be of a kind that the lock no longer is. */
	private static final int MAX_MOVES = 3;

	private KindRules() {
	}

	/**
	 * A lock has become another kind while the nodes were made. What was asked for can be
	 * had there too, at the end of the queue.
	 */
	static @Nullable Step recreateAsOtherKind(RuleInput input, LeaseNodes leaseNodes) {
		if (input.openAcquires().isEmpty() || input.lease().moves >= MAX_MOVES
				|| input.openAcquires().stream().noneMatch((request) -> request.hasWrittenTo(leaseNodes))) {
			return null;
		}
		for (QueueNode node : leaseNodes.nodes()) {
			if (fitsAsAnotherKind(input.queue(node), node)) {
				return new Step.Delete(leaseNodes.nodes(), input.lease().lastOwnWrite.version(), Step.Reason.MISPLACED,
						List.of());
			}
		}
		return null;
	}

	/** The lock was declared as another kind, or older nodes are of another one. */
	static @Nullable Step refuseWrongKind(RuleInput input, LeaseNodes leaseNodes) {
		List<PendingRequest.Acquire> acquires = input.openAcquires();
		if (!acquires.isEmpty()) {
			for (QueueNode node : leaseNodes.nodes()) {
				LockKind kind = kindAgainst(input.queue(node), node);
				if (kind != null) {
					return new Step.Refuse(acquires.get(0), new AcquireResult.WrongKind(kind));
				}
			}
		}
		return null;
	}

	/** The kind for which a node must not be in a queue, {@code null} if it may. */
	private static @Nullable LockKind kindAgainst(LockQueue queue, QueueNode node) {
		LockKind declared = queue.declared();
		LockKind kind = (declared != null) ? declared : node.name().kind();
		boolean fits = kind.named() == node.name().kind() && kind.has(node.mode());
		return fits ? olderKind(queue, node, node.name().kind()) : kind;
	}

	/** Whether a node that must not be in a queue could be there as another kind. */
	private static boolean fitsAsAnotherKind(LockQueue queue, QueueNode node) {
		LockKind wanted = queue.kindFor(node.mode());
		return wanted.named() != node.name().kind() && wanted.has(node.mode()) && kindAgainst(queue, node) != null
				&& olderKind(queue, node, wanted.named()) == null;
	}

	/** The kind of an older node that is not of the given kind, if there is any. */
	private static @Nullable LockKind olderKind(LockQueue queue, QueueNode node, LockKind kind) {
		int others = (kind == LockKind.READ_WRITE) ? queue.line().size() + queue.released().size() - queue.readWrites()
				: queue.readWrites();
		if (others == 0) {
			return null;
		}
		return Stream.of(queue.line(), queue.released())
			.flatMap((nodes) -> nodes.headMap(node.name()).entrySet().stream())
			.map(Map.Entry::getKey)
			.map(NodeName::kind)
			.filter((other) -> other != kind)
			.findFirst()
			.orElse(null);
	}

}
