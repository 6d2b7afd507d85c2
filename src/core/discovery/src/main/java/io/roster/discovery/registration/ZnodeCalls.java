package io.roster.discovery.registration;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the ZooKeeper requests of a {@link Reconciler}, of which only one is pending at
 * a time. Replies are handled on the registrar's thread, and each reply triggers another
 * reconciliation.
 * <p>
 * If a reply is lost, no further request is sent until the mirror has been read again in
 * the same session. That read follows a {@code sync}, and the ensemble rejects requests
 * that are still in transit from the previous connection ({@code SessionMovedException}),
 * so the outcome is final by then. A new session also resolves the request, because the
 * ephemeral znodes of the old session are deleted when it ends.
 */
final class ZnodeCalls {

	private final RegistrarTasks tasks;

	private final Runnable afterReply;

	/**
	 * The future of the pending request, whose reply is outstanding or was lost, or
	 * {@code null} if there is none.
	 */
	private @Nullable CompletableFuture<Reply> pendingRequest;

	private long session;

	private boolean replyLost;

	/**
	 * Creates a tracker without a pending request.
	 * @param tasks the executor on which replies are handled
	 * @param afterReply the callback to run after each reply
	 */
	ZnodeCalls(RegistrarTasks tasks, Runnable afterReply) {
		this.tasks = tasks;
		this.afterReply = afterReply;
	}

	/**
	 * Returns whether no request is pending. A request whose reply was lost remains
	 * pending until it is resolved.
	 */
	boolean isIdle() {
		return this.pendingRequest == null;
	}

	/**
	 * Records a request that has just been sent as pending, and registers a handler for
	 * its reply. Does not block.
	 * @param znodes the client through which the request was sent
	 * @param reply the future of the reply
	 * @param handler the handler, which is not called if the reply is lost
	 */
	void track(Znodes znodes, CompletableFuture<Reply> reply, Consumer<Reply> handler) {
		this.pendingRequest = reply;
		this.session = znodes.session();
		this.replyLost = false;
		var _ = reply.thenAccept((answer) -> this.tasks.run(() -> onReply(reply, answer, handler)));
	}

	@SuppressWarnings("ReferenceEquality") // the same request
	private void onReply(CompletableFuture<Reply> request, Reply reply, Consumer<Reply> handler) {
		if (this.pendingRequest != request) {
			return;
		}
		if (reply.outcome() == RequestOutcome.LOST) {
			this.replyLost = true;
		}
		else {
			this.pendingRequest = null;
			handler.accept(reply);
		}
		this.afterReply.run();
	}

	/**
	 * Discards the pending request if it belongs to a session other than the given one.
	 */
	void forgetOtherSessions(long session) {
		if (this.session != session) {
			this.pendingRequest = null;
		}
	}

	/**
	 * Discards the pending request after the mirror has been read again, if its reply was
	 * lost or it belongs to another session.
	 * @param session the session in which the mirror was read
	 * @return whether the reply to a request of this session was lost
	 */
	boolean resolveLostReply(long session) {
		forgetOtherSessions(session);
		boolean wasLost = this.pendingRequest != null && this.replyLost;
		if (wasLost) {
			this.pendingRequest = null;
		}
		return wasLost;
	}

}
