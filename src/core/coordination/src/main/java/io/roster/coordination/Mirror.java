package io.roster.coordination;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

import io.roster.coordination.path.Paths;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory copy of a subtree of znodes, kept up to date by one persistent recursive
 * watch. The subtree is read in bulk at startup and after every reconnect. In between,
 * each event identifies the changed path, so the cost of a change does not depend on the
 * number of nodes. {@link MirrorOptions#subtreesOnDemand()} instead sets one watch per
 * part, and {@link MirrorOptions#ownNodes()} one per node of the session.
 * <p>
 * Losing the connection never empties a mirror. The last good snapshot remains available,
 * and {@link #stale()} and {@link #age()} show how current it is.
 * <p>
 * The root is part of the snapshot, and its creation, update and deletion are reported
 * like those of any other node. The snapshot is empty while the root does not exist.
 * <p>
 * All methods are thread-safe and non-blocking.
 */
public interface Mirror extends AutoCloseable {

	/**
	 * Returns the root of the mirrored subtree.
	 * @return an absolute path
	 */
	String root();

	/**
	 * Returns the options that select the content of this mirror.
	 * @return the options with which the mirror was opened
	 */
	MirrorOptions options();

	/**
	 * Starts reading the given part and keeps it up to date from now on. Listeners
	 * receive a {@link MirrorEvent.PartsRead}, even if the part has no nodes. Does
	 * nothing if the part has already been requested, or if this is not an
	 * {@linkplain MirrorOptions#onDemand on-demand} mirror.
	 * @param part the name of the part
	 */
	void read(String part);

	/**
	 * Announces that this session may have created ephemeral nodes. All mirrors of the
	 * session's {@linkplain MirrorOptions#ownNodes() own nodes} look for new nodes at the
	 * next heartbeat. After the first call, this mirror only looks for new nodes after an
	 * announcement or a reconnect, which saves one request per heartbeat.
	 * <p>
	 * The default implementation does nothing.
	 */
	default void announceOwnNodes() {
	}

	/**
	 * Returns the path of a direct child of the root.
	 * @param name the name of the child
	 * @return the absolute path
	 */
	default String child(String name) {
		return Paths.child(root(), name);
	}

	/**
	 * Returns the credentials and ACL settings of this process. All code that creates
	 * znodes through this mirror's handle must use these ACLs.
	 * @return the access settings of the connection
	 */
	ZnodeAccess access();

	/**
	 * Returns the last good snapshot.
	 * @return an immutable snapshot, which is not {@linkplain Snapshot#loaded() loaded}
	 * before the first read
	 */
	Snapshot snapshot();

	/**
	 * Returns a future for the first snapshot. The future completes on the handle's event
	 * thread after the listeners have been notified.
	 * @return a future that fails only if the mirror is closed first
	 */
	CompletableFuture<Snapshot> firstSnapshot();

	/**
	 * Returns the time since the last response or event from the ensemble, or since the
	 * mirror was opened if there has been none. An idle mirror checks the server once per
	 * {@linkplain CoordinationOptions#heartbeat() heartbeat}, by default every second.
	 * @return the age, measured on the local monotonic clock
	 */
	Duration age();

	/**
	 * Returns whether the snapshot may be out of date. This is the case if the mirror is
	 * disconnected, still reading after a reconnect, or closed, or if the server has not
	 * responded for three heartbeats (three seconds by default). ZooKeeper's client only
	 * disconnects from an unresponsive server after two thirds of the session timeout.
	 * @return {@code true} if the snapshot is not known to be current
	 */
	boolean stale();

	/**
	 * Returns whether this process is connected to the ensemble. A connected mirror is
	 * still {@link #stale()} while it is reading, and while access to the root is denied.
	 * @return {@code false} from the loss of a connection until the next connection
	 */
	boolean connected();

	/**
	 * Returns why this process is not allowed to read the root: a wrong password, an ACL
	 * that excludes this process, or a TLS problem. Meanwhile, the mirror keeps its last
	 * good snapshot, is {@link #stale()}, and retries every few seconds. Also returns any
	 * other {@linkplain Coordination#connectionProblem() problem of the connection}. A
	 * missing chroot does not make the mirror stale.
	 * @return a human-readable description that contains no password, or {@code null} if
	 * access has not been denied since the root was last read
	 */
	@Nullable String refusal();

	/**
	 * Returns the ZooKeeper handle on which this mirror is in sync. Do not keep the
	 * handle; obtain it again for each call.
	 * <p>
	 * Only for asynchronous calls on this handle do callbacks run on the thread that
	 * updates the mirror, in transaction order. When the response to a create arrives,
	 * the mirror contains the new node, unless it only mirrors the session's own nodes.
	 * After a {@code multi}, the mirror contains all new nodes and its revision is their
	 * shared zxid. A mirror with data first reads the nodes (see {@link #caughtUp()}). A
	 * synchronous create may return before the mirror contains the node.
	 * <p>
	 * An unresponsive server makes the mirror {@link #stale()}, but the handle remains
	 * available. Calls then complete when the server responds again, or fail when the
	 * connection is lost.
	 * @return the handle, or {@code null} while the mirror is disconnected, reading or
	 * closed
	 */
	@Nullable ZooKeeper handle();

	/**
	 * Returns the same as {@link #handle()}, for a caller that has no watch to keep.
	 * {@linkplain #close() Closing a mirror} can then still end its watch on the server.
	 * @return the handle, or {@code null} while the mirror is not in sync
	 */
	default @Nullable ZooKeeper handleForRequests() {
		return handle();
	}

	/**
	 * Returns a future that completes once this mirror reflects everything that the
	 * process received from the ensemble before this call. Sends no request.
	 * <p>
	 * A mirror with data must read a changed node before publishing the change. After the
	 * response to a write on the same handle, wait for this future to be sure that the
	 * snapshot and the listeners have seen the write.
	 * <p>
	 * The default implementation returns a completed future.
	 * @return a future that completes on the handle's event thread. It also completes if
	 * the mirror is not in sync or loses the connection, but may never complete if the
	 * mirror is closed in the meantime
	 */
	default CompletableFuture<Void> caughtUp() {
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Returns whether every event that has arrived is published. A snapshot can have a
	 * part of a transaction, but no response arrives between the events of one. So in the
	 * callback of a request on the {@linkplain #handle() handle}, an idle mirror has
	 * whole transactions only.
	 * <p>
	 * The default implementation returns {@code true}.
	 * @return {@code false} while a change waits for a read, or the mirror is not in sync
	 */
	default boolean isIdle() {
		return true;
	}

	/**
	 * Subscribes a listener to this mirror. No event is lost or delivered twice. This
	 * method never waits for a listener, so it may be called while holding any lock.
	 * <p>
	 * If the subtree has already been read, the listener first receives the current
	 * snapshot as a {@link MirrorEvent.Synced} that reports every node as created. A
	 * {@link MirrorEvent.Disconnected} follows if the mirror is disconnected. These
	 * initial events are delivered on the calling thread before this method returns. If
	 * another thread is notifying listeners at that moment, that thread delivers them
	 * shortly afterwards.
	 * @param listener the listener, which is called on the handle's event thread except
	 * for the initial events
	 * @return a subscription that removes the listener when closed
	 */
	Subscription subscribe(MirrorListener listener);

	/**
	 * Registers an observer of the time that this mirror takes to publish changes. The
	 * time runs from the delivery of an event by the client's event thread until all
	 * listeners have been notified. For a mirror with {@linkplain MirrorOptions#data()
	 * data}, it includes reading the node.
	 * <p>
	 * If several events are published together, the oldest is measured. Changes found by
	 * a full read, at startup or after a reconnect, are not measured.
	 * @param observer the callback that receives each delay in nanoseconds. It runs on
	 * the handle's event thread and must not block or perform I/O
	 * @return a subscription that removes the observer when closed
	 */
	Subscription observePublications(LongConsumer observer);

	/**
	 * Stops this mirror. The last snapshot remains readable. A notification in progress
	 * runs to completion, and no further events are delivered. Further calls have no
	 * effect.
	 * <p>
	 * Other watches of the client are not affected. So if the program has passed in or
	 * obtained the {@linkplain Coordination#client() client} or a {@linkplain #handle()
	 * handle}, the server keeps sending the subtree's events until the connection ends,
	 * and the client drops them.
	 */
	@Override
	void close();

}
