package io.roster.coordination.znode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * Asynchronous operations for reading and writing znodes in one session. Operations never
 * block, and a lost request is never retried. The ensemble executes requests in the order
 * sent. Replies arrive on the thread that updates the mirrors, which must not be blocked.
 * <p>
 * Obtain a new instance for each task. An instance is bound to its session, and once that
 * session has ended, every outcome is {@link RequestOutcome#LOST}. Thread-safe.
 */
public interface Znodes {

	/**
	 * The version number that matches any version of a znode.
	 */
	int ANY_VERSION = -1;

	/**
	 * The number of reads that one request may have. ZooKeeper 3.10 refuses more by
	 * default: {@code zookeeper.multiRead.maxOps}.
	 */
	int MAX_READS = 1000;

	/**
	 * Returns the operations for the current session. Do not call this method on a thread
	 * of ZooKeeper's client, because it may block there.
	 * @param coordination the connection
	 * @return the znode operations
	 */
	static Znodes of(Coordination coordination) {
		return new SessionZnodes(coordination.currentHandle(), coordination.access());
	}

	/**
	 * Returns the operations for the session of the given handle.
	 * @param handle the handle
	 * @param access the settings that determine the ACLs of new znodes
	 * @return the znode operations
	 */
	static Znodes on(ZooKeeper handle, ZnodeAccess access) {
		return new SessionZnodes(handle, access);
	}

	/**
	 * Returns operations on the handle on which the given mirrors are in sync. When a
	 * reply arrives, each mirror already contains the znodes that the request created. A
	 * mirror with data must read those znodes first, and so lags a few replies behind.
	 * @param mirror a mirror
	 * @param others additional mirrors
	 * @return the znode operations. All requests are {@link RequestOutcome#LOST} if any
	 * mirror is disconnected or uses a different handle
	 */
	@SuppressWarnings("ReferenceEquality") // each session has its own handle
	static Znodes inStepWith(Mirror mirror, Mirror... others) {
		ZooKeeper handle = mirror.handleForRequests();
		boolean sameHandle = Stream.of(others).allMatch((other) -> other.handleForRequests() == handle);
		ZooKeeper sharedHandle = sameHandle ? handle : null;
		return new SessionZnodes(sharedHandle, mirror.access());
	}

	/**
	 * Returns the maximum response size ({@code jute.maxbuffer}) of a mirror's session.
	 * @param mirror the mirror
	 * @return the size in bytes, or {@code null} while the mirror has no handle
	 */
	static @Nullable Integer maxResponseBytes(Mirror mirror) {
		ZooKeeper handle = mirror.handleForRequests();
		if (handle == null) {
			return null;
		}
		ZKClientConfig config = handle.getClientConfig();
		return config.getInt(ZKConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT);
	}

	/**
	 * Returns the credentials and ACL settings of the session.
	 * @return the access settings, which determine the ACLs of new znodes
	 */
	ZnodeAccess access();

	/**
	 * Returns the id of the session, which owns the ephemeral znodes created through this
	 * instance.
	 * @return the session id, or 0 if there is no connection
	 */
	long session();

	/**
	 * Reads a znode as it is currently stored on the connected server.
	 * @param path the path of the znode
	 * @return the reply, containing the znode with its data
	 */
	CompletableFuture<Reply> read(String path);

	/**
	 * Reads several znodes in one request. Their data must fit into one response, because
	 * an oversized response breaks the connection.
	 * @param paths the paths of at most {@link #MAX_READS} znodes
	 * @return one reply per path, in the same order
	 */
	CompletableFuture<List<Reply>> readAll(List<String> paths);

	/**
	 * Reads the ACL of a znode. ZooKeeper hides password hashes from users that may not
	 * change the ACL.
	 * @param path the path of the znode
	 * @param acl the callback that receives the ACL, if it could be read, before the
	 * reply completes
	 * @return the reply, containing the znode with its stat and without data
	 */
	CompletableFuture<Reply> readAcl(String path, Consumer<List<ACL>> acl);

	/**
	 * Lists the direct children of a znode.
	 * @param path the path of the parent
	 * @return the reply, containing the children with only their paths
	 */
	CompletableFuture<Reply> list(String path);

	/**
	 * Makes the connected server catch up with the leader, so that later requests see all
	 * earlier writes.
	 * @return the reply, without znodes
	 */
	CompletableFuture<Reply> sync();

	/**
	 * Watches a znode for its next change. The future stays in memory until then, so do
	 * not request another one before it has completed.
	 * @param path the path of the znode
	 * @return a future that completes when the znode is written or deleted, when the
	 * connection is lost, or immediately if the znode does not exist
	 */
	CompletableFuture<Void> awaitChange(String path);

	/**
	 * Creates a znode.
	 * @param path the path, to which sequential modes append a number
	 * @param data the data of the znode
	 * @param grant the permissions of applications on the znode
	 * @param mode the mode, which determines whether the znode is ephemeral or sequential
	 * @return the reply, containing the znode with its stat
	 */
	default CompletableFuture<Reply> create(String path, byte[] data, ZnodeGrant grant, CreateMode mode) {
		return commit(List.of(createOp(path, data, grant, mode)));
	}

	/**
	 * Deletes a znode regardless of its version.
	 * @param path the path of the znode
	 * @return the reply
	 */
	default CompletableFuture<Reply> delete(String path) {
		return commit(List.of(Op.delete(path, ANY_VERSION)));
	}

	/**
	 * Applies the given operations atomically.
	 * @param changes the operations. Use {@link #createOp} for a new znode
	 * @return the reply, with one znode per operation. A znode that is created together
	 * with other operations has no stat
	 */
	CompletableFuture<Reply> commit(List<Op> changes);

	/**
	 * Applies the given operations atomically, creating their parents if necessary. If a
	 * znode is missing, creates the given parents as empty persistent znodes and retries
	 * once.
	 * @param changes the operations
	 * @param parents the paths of the parents, each with the permissions of applications
	 * on that parent and its missing ancestors
	 * @return the reply to the last attempt. If a znode is still missing and the creation
	 * of a parent was refused, that refusal is returned instead
	 */
	default CompletableFuture<Reply> commit(List<Op> changes, Map<String, ZnodeGrant> parents) {
		return commit(changes).thenCompose((reply) -> {
			if (reply.outcome() != RequestOutcome.NO_NODE) {
				return CompletableFuture.completedFuture(reply);
			}
			List<CompletableFuture<Reply>> parentReplies = new ArrayList<>();
			for (Map.Entry<String, ZnodeGrant> parent : parents.entrySet()) {
				parentReplies.add(ensure(parent.getKey(), parent.getValue()));
			}
			return commit(changes).thenApply((retried) -> retried.orRootCause(parentReplies));
		});
	}

	/**
	 * Applies the given operations atomically, or the given deletes instead if a quota
	 * rejects the operations. Once a byte quota is exceeded, ZooKeeper even rejects
	 * writes that shrink the data, but it never rejects a delete.
	 * @param changes the operations to try first
	 * @param deletes the fallback operations
	 * @return the reply to the last attempt
	 */
	default CompletableFuture<Reply> commitOrDelete(List<Op> changes, List<Op> deletes) {
		return commit(changes).thenCompose((reply) -> {
			if (reply.isOverQuota()) {
				return commit(deletes);
			}
			return CompletableFuture.completedFuture(reply);
		});
	}

	/**
	 * Creates a znode and its ancestors as empty persistent znodes if they are missing.
	 * Requests sent after this call see the znode.
	 * @param path the path of the znode
	 * @param grant the permissions of applications on the created znodes
	 * @return the reply for the znode itself, which is also successful if the znode
	 * already existed. If the znode's parent is still missing, the first refusal to
	 * create an ancestor is returned instead. Otherwise, such refusals are ignored
	 */
	default CompletableFuture<Reply> ensure(String path, ZnodeGrant grant) {
		return ensure(path, new byte[0], grant);
	}

	/**
	 * Creates a znode with the given data if it is missing, like
	 * {@link #ensure(String, ZnodeGrant)}.
	 * @param path the path of the znode
	 * @param data the data, used only if the znode is created
	 * @param grant the permissions of applications on the created znodes
	 * @return the reply, containing the znode if it was created
	 */
	default CompletableFuture<Reply> ensure(String path, byte[] data, ZnodeGrant grant) {
		List<CompletableFuture<Reply>> parents = new ArrayList<>();
		for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
			parents.add(create(path.substring(0, slash), new byte[0], grant, CreateMode.PERSISTENT));
		}
		return create(path, data, grant, CreateMode.PERSISTENT).thenApply((reply) -> {
			if (reply.outcome() == RequestOutcome.EXISTS) {
				return Reply.done(List.of());
			}
			return reply.orRootCause(parents);
		});
	}

	/**
	 * Returns an operation that creates a znode, for use in a transaction. Sends no
	 * request.
	 * @param path the path, to which sequential modes append a number
	 * @param data the data of the znode
	 * @param grant the permissions of applications on the znode
	 * @param mode the mode, which determines whether the znode is ephemeral or sequential
	 * @return the operation to pass to {@link #commit}
	 */
	default Op createOp(String path, byte[] data, ZnodeGrant grant, CreateMode mode) {
		return Op.create(path, data, access().acl(grant), mode);
	}

}
