package io.roster.locks.replica;

import io.roster.locks.lease.LeaseProtocol.Step;

/**
 * Whether a lock passes from one node to the next before the delete has committed. Where
 * a client releases its lease at this replica, the node stops counting here as soon as
 * its delete has been given to the store: who comes next and waits at this replica is
 * granted at once, and the rate of a contended lock is not bound by one commit for each
 * handover.
 * <p>
 * Why that is safe: let a node X be granted. All nodes in front of it were made before
 * it, so the queues, which have reached X's creation, had shown each of them. One that is
 * not counted is gone, or its client has said that it is done, and a client that has sent
 * its release acts on the lease no more, and may only repeat the release. So whoever is
 * still at work in front of X was counted, at this replica as at any other; and nothing
 * new comes in front of X. Each replica leaves out its own releases alone: a replica that
 * does not know of one counts more nodes than there are clients at work, and grants
 * later, not wrongly. This holds whether the delete ever arrives or not:
 * <ul>
 * <li>X releases at another replica before the delete has committed: that replica still
 * sees the released node in front of whoever comes third.
 * <li>This replica dies, and the delete with it: others see X behind the released node
 * until its client repeats the release, or the node expires. A renewal of X with its
 * token is answered as held wherever it stands; one without may be told to wait that
 * long.
 * <li>A renewal of the released node overtakes the delete: so the delete takes any
 * version.
 * <li>The delete is refused, or its reply lost: the node counts again at once, and keeps
 * out the nodes behind it, until another delete is sent.
 * </ul>
 * A release alone does this. An expiry may find that its node was renewed, and what an
 * operator forces, or what this replica deletes after a refusal, nobody has promised to
 * be done with. Without a good connection nothing is handed over.
 * <p>
 * The client of X may have sent the same acquire to another replica before. That replica
 * still sees the released node in front of X. It answers that X waits, and cannot delete
 * X: a call deletes only a node that no other call has written to.
 *
 * @param isOn whether it is switched on
 */
record HandOver(boolean isOn) {

	boolean applies(Step step, boolean isConnected) {
		return this.isOn && isConnected && step instanceof Step.Delete delete
				&& delete.reason() == Step.Reason.RELEASED;
	}

}
