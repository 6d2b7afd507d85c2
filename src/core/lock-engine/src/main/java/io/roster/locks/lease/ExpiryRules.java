package io.roster.locks.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.QueueNode;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the {@link LeaseProtocol} for nodes that nobody keeps: a delete with the
 * exact version that this replica has seen unchanged for a full TTL on its own monotonic
 * clock. Every replica does it, unless an acquire of the lease waits there. Two of them
 * racing are harmless, and a renewal makes the delete fail. No wall clock is compared
 * with another.
 * <p>
 * The TTL starts at the receipt of the last event, and the version is read soon after it,
 * where it is not known from an own write: a lock that is given back sooner costs no
 * read. If the connection is lost, the TTL stands still from the last contact with the
 * ensemble on. After a resync the version is read again, and the TTL starts anew only if
 * the lease was renewed. Nodes that are no leases never expire: their session takes them
 * away, or their owner.
 */
final class ExpiryRules {

	/**
	 * How long after its last event a node is read. A lock that is released sooner costs
	 * no read. The shortest TTL is a second by default.
	 */
	static final long READ_AFTER = TimeUnit.MILLISECONDS.toNanos(500);

	private ExpiryRules() {
	}

	/**
	 * Reads the nodes whose versions are not known, because this replica has never read
	 * them, or somebody may have written to them since: {@code expire} needs the
	 * versions. Also reads the znodes of their locks, if those are unknown or outdated.
	 */
	static @Nullable Step readOutdated(RuleInput input) {
		if (isPaused(input) || input.lease().id() == null) {
			return null;
		}
		List<QueueNode> outdated = new ArrayList<>(0);
		boolean isTime = false;
		for (QueueNode node : input.nodes()) {
			if (!node.isDataCurrent()) {
				outdated.add(node);
				isTime |= input.conditions().isPast(node.ttlStart() + READ_AFTER);
			}
		}
		if (!isTime) {
			return null;
		}
		Set<String> locks = outdated.stream().map(QueueNode::lock).collect(Collectors.toSet());
		return new Step.Read(outdated, input.outdatedLocks(locks), null);
	}

	private static boolean isPaused(RuleInput input) {
		long until = input.lease().pausedUntil;
		return until != TrackedLease.NEVER && !input.conditions().isPast(until);
	}

	/**
	 * Nodes that one transaction made end together: the delete asks for the version of
	 * the first. If any is missing, the others end one TTL after this was found, and
	 * after a sync, because the event of the missing node may be late.
	 */
	static @Nullable Step expire(RuleInput input) {
		for (LeaseNodes nodes : isPaused(input) ? List.<LeaseNodes>of() : input.nodesByTransaction()) {
			if (mayExpire(input, nodes) && input.conditions().isPast(expiresAt(input, nodes))) {
				return (nodes.isComplete() || input.lease().czxidSynced == nodes.czxid())
						? new Step.Delete(nodes.nodes(), nodes.first().version(), Step.Reason.EXPIRED, List.of())
						: new Step.Sync(List.of(), nodes.czxid());
			}
		}
		return null;
	}

	/**
	 * A node does not expire while an acquire of the same lease waits at this replica.
	 */
	private static boolean mayExpire(RuleInput input, LeaseNodes nodes) {
		boolean isKept = nodes.equals(input.leaseNodes()) && !input.lease().acquires.isEmpty();
		return !isKept && input.lease().id() != null && nodes.first().isDataCurrent() && nodes.first().data() != null;
	}

	private static long expiresAt(RuleInput input, LeaseNodes nodes) {
		long from = nodes.first().ttlStart();
		long nodeGoneAt = input.lease().nodeGoneAt;
		boolean isBroken = !nodes.isComplete() && nodeGoneAt != TrackedLease.NEVER && nodeGoneAt - from > 0;
		return (isBroken ? nodeGoneAt : from) + nodes.data().ttlNanos();
	}

	/** When these rules may apply next: the lease has a timer for the first of them. */
	static @Nullable Long nextTime(RuleInput input) {
		if (isPaused(input)) {
			return input.lease().pausedUntil;
		}
		Long first = null;
		for (QueueNode node : input.nodes()) {
			first = node.isDataCurrent() ? first : LeaseProtocol.first(first, node.ttlStart() + READ_AFTER);
		}
		for (LeaseNodes nodes : input.nodesByTransaction()) {
			first = mayExpire(input, nodes) ? LeaseProtocol.first(first, expiresAt(input, nodes)) : first;
		}
		return first;
	}

}
