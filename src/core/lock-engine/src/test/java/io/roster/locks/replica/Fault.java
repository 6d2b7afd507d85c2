package io.roster.locks.replica;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

import io.roster.locks.AcquireResult;
import io.roster.locks.LeaseState;
import io.roster.locks.LockKind;
import io.roster.locks.Mode;
import io.roster.locks.RenewResult;
import io.roster.locks.lease.TrackedLease;
import io.roster.locks.lease.LeaseProtocol;
import io.roster.locks.lease.LeaseProtocol.Conditions;
import io.roster.locks.lease.PendingRequest;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.queue.FencingTokenCalculator;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import io.roster.locks.store.StoreRequest;

/**
 * What is wrong with the replicas of a {@link Simulation}. Each fault breaks a rule that
 * the safety of the locks depends on.
 */
enum Fault implements LeaseDriver.Protocol {

	NONE,

	/** An expiry also deletes a node that was renewed meanwhile. */
	EXPIRY_OF_ANY_VERSION {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			return (super.next(lease, queues, now) instanceof Step.Delete delete)
					? new Step.Delete(delete.nodes(), StoreRequest.ANY_VERSION, delete.reason(), delete.releases())
					: super.next(lease, queues, now);
		}
	},

	/** A refusal deletes the lease, also where another replica has granted it. */
	REFUSAL_OF_ANY_VERSION {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			return (super.next(lease, queues, now) instanceof Step.Delete delete
					&& delete.reason() == Step.Reason.REFUSED)
							? new Step.Delete(delete.nodes(), StoreRequest.ANY_VERSION, delete.reason(),
									delete.releases())
							: super.next(lease, queues, now);
		}
	},

	/** A call that does not want to wait deletes the place that another call has made. */
	REFUSAL_IN_THE_PLACE_OF_ANOTHER_CALL {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			Step step = super.next(lease, queues, now);
			boolean isImpatient = step instanceof Step.Answer<?> answer
					&& answer.result() instanceof AcquireResult.Waiting
					&& answer.request() instanceof PendingRequest.Acquire request
					&& request.request().maxWait().isZero();
			List<QueueNode> nodes = isImpatient ? nodesOf(lease, queues) : List.of();
			return nodes.isEmpty() ? step
					: new Step.Delete(nodes, nodes.get(0).version(), Step.Reason.REFUSED, List.of());
		}
	},

	/** What a late call has created for a released lease is left to its TTL. */
	LATE_CALLS_KEEP_THEIR_PLACES {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			Step step = super.next(lease, queues, now);
			boolean isLate = step instanceof Step.Delete delete && delete.reason() == Step.Reason.RELEASED
					&& delete.releases().stream().noneMatch((release) -> isAwaited(release));
			return isLate ? new Step.Sleep(null) : step;
		}
	},

	/** Nobody looks for nodes that this replica may not read. */
	HIDDEN_NODES_DO_NOT_COUNT {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			Queues wrong = queues;
			for (LockQueue queue : queues.locks().values()) {
				wrong = wrong.with(queue.withNumbering(queue.numbering().withComplete(true)));
			}
			return super.next(lease, wrong, now);
		}
	},

	/** A lease that is to end earlier is kept for its TTL. */
	ENDING_LEASES_ARE_RENEWED {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			Step step = super.next(lease, queues, now);
			return (step instanceof Step.Renew last && last.data().ends())
					? new Step.Renew(last.node(), Objects.requireNonNull(last.node().data()), last.requests()) : step;
		}
	},

	/** A lease expires after half of its TTL. */
	EARLY_EXPIRY {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			Step step = super.next(lease, queues, now);
			Step soon = super.next(lease, queues,
					new Conditions(now.time() + Simulation.TTL.toNanos() / 2, now.isInSync(), now.resyncCount(),
							now.quota(), now.tokens(), now.floorRaisedAt(), now.isRefused()));
			return (step instanceof Step.Sleep && isExpiry(soon)) ? soon : step;
		}
	},

	/** The next holder of an expired lock does not wait for the commit of the expiry. */
	HAND_OVER_AT_EXPIRY {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			Step step = super.next(lease, queues, now);
			return isExpiry(step) ? new Step.Delete(((Step.Delete) step).nodes(), ((Step.Delete) step).version(),
					Step.Reason.RELEASED, List.of()) : step;
		}
	},

	/** Some tokens have another epoch. */
	OTHER_EPOCH {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			return super.next(lease, queues,
					new Conditions(now.time(), now.isInSync(), now.resyncCount(), now.quota(),
							new FencingTokenCalculator(Objects.hashCode(lease.id()) & 1), now.floorRaisedAt(),
							now.isRefused()));
		}
	},

	/** Nodes that this replica has not read do not count. */
	UNREAD_NODES_DO_NOT_COUNT {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			return super.next(lease, without(queues, (node) -> !node.isDataCurrent() && !isOf(lease, node), now), now);
		}
	},

	/** A lease of several locks holds all of them as soon as it holds the first. */
	FIRST_LOCK_IS_ENOUGH {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			return super.next(lease, without(queues, (node) -> node.lock().equals("b") && !isOf(lease, node), now),
					now);
		}
	},

	/** A mutex has two holders. */
	ONE_PERMIT_TOO_MANY {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			Queues wrong = queues;
			for (LockQueue queue : queues.locks().values()) {
				wrong = wrong.with(queue.withConfig(queue.czxid(), new LockConfig(LockKind.SEMAPHORE, 2), now.time()));
			}
			return super.next(lease, wrong, now);
		}
	},

	/** A release deletes the first node of the queue, whosever it is. */
	RELEASE_OF_THE_FIRST_NODE {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			Step step = super.next(lease, queues, now);
			if (step instanceof Step.Delete delete && delete.version() == StoreRequest.ANY_VERSION) {
				LockQueue queue = Objects.requireNonNull(queues.find(delete.nodes().get(0).lock()));
				return new Step.Delete(queue.firstHoldersAndWaiters(1), StoreRequest.ANY_VERSION, delete.reason(),
						delete.releases());
			}
			return step;
		}
	},

	/** A renewal is answered and not written. */
	RENEWAL_WITHOUT_WRITE {
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			Step step = super.next(lease, queues, now);
			if (step instanceof Step.Renew write && write.requests().get(0) instanceof PendingRequest.Renew renewal) {
				QueueNode node = write.node();
				return new Step.Answer<>(renewal,
						new RenewResult.Renewed(new io.roster.locks.Lease(node.lock(), String.valueOf(lease.id()), null,
								Mode.EXCLUSIVE, LeaseState.HELD, 0, Long.toString(now.tokens().tokenFor(node.czxid())),
								"10s", 10_000)));
			}
			return step;
		}
	},

	/** One replica's clock runs three times too fast. */
	FAST_CLOCK,

	/** A replica misses events of the ensemble. */
	LOST_EVENTS;

	@Override
	public Step next(TrackedLease lease, Queues queues, Conditions now) {
		return LeaseProtocol.next(lease, queues, now);
	}

	/** The driver waits for the answers to the calls of clients. */
	private static boolean isAwaited(PendingRequest.Release release) {
		return release.future().getNumberOfDependents() > 0;
	}

	private static boolean isExpiry(Step step) {
		return step instanceof Step.Delete delete && delete.reason() == Step.Reason.EXPIRED;
	}

	private static List<QueueNode> nodesOf(TrackedLease lease, Queues queues) {
		return queues.locks()
			.values()
			.stream()
			.flatMap((queue) -> queue.line().values().stream())
			.filter((node) -> isOf(lease, node) && node.isDataCurrent())
			.toList();
	}

	private static boolean isOf(TrackedLease lease, QueueNode node) {
		return Objects.equals(node.name().lease(), lease.id());
	}

	private static Queues without(Queues queues, Predicate<QueueNode> unseen, Conditions now) {
		Queues seen = queues;
		for (LockQueue queue : queues.locks().values()) {
			LockQueue left = queue;
			for (QueueNode node : queue.line().values()) {
				left = unseen.test(node) ? left.without(node.name(), now.time()) : left;
			}
			seen = seen.with(left);
		}
		return seen;
	}

}
