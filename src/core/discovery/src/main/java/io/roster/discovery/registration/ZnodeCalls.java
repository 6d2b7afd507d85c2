package io.roster.discovery.registration;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a registration, one at a time. Replies are taken on the registrar's
 * thread. After each reply, the {@link Reconciler} looks again at what is to be done.
 * <p>
 * When a reply is lost, nothing is sent before the mirror has been read again on the same
 * session: that read follows a {@code sync}, and the ensemble refuses what the connection
 * before still had on its way (SessionMovedException), so the outcome is then settled. A
 * new session settles it too: whatever the old one created goes with it.
 */
final class ZnodeCalls {

	private final RegistrarTasks tasks;

	private final Runnable afterReply;

	/** The future of the open request: it is not answered yet, or its reply was lost. */
	private @Nullable CompletableFuture<Reply> sent;

	/** The session of the open request. */
	private long session;

	/** Whether the reply to the open request was lost. */
	private boolean lost;

	/**
	 * Without requests at first.
	 * @param tasks where replies are taken
	 * @param afterReply what to do after each reply
	 */
	ZnodeCalls(RegistrarTasks tasks, Runnable afterReply) {
		this.tasks = tasks;
		this.afterReply = afterReply;
	}

	boolean idle() {
		return this.sent == null;
	}

	/**
	 * Awaits the reply to a request.
	 * @param znodes where the request was sent, just now
	 * @param reply the reply
	 * @param then takes it, unless it is lost
	 */
	void await(Znodes znodes, CompletableFuture<Reply> reply, Consumer<Reply> then) {
		this.sent = reply;
		this.session = znodes.session();
		this.lost = false;
		CompletableFuture<Void> unused = reply
			.thenAccept((answer) -> this.tasks.run(() -> answered(reply, answer, then)));
	}

	private void answered(CompletableFuture<Reply> mine, Reply reply, Consumer<Reply> then) {
		if (this.sent != mine) {
			return;
		}
		if (reply.outcome() == Outcome.LOST) {
			this.lost = true;
		}
		else {
			this.sent = null;
			then.accept(reply);
		}
		this.afterReply.run();
	}

	void forgetOtherSessions(long session) {
		if (this.session != session) {
			this.sent = null;
		}
	}

	/**
	 * The mirror has been read again.
	 * @param session its session
	 * @return whether the reply to a request of this session was lost
	 */
	boolean resynced(long session) {
		forgetOtherSessions(session);
		boolean wasLost = this.sent != null && this.lost;
		this.sent = wasLost ? null : this.sent;
		return wasLost;
	}

}
