package io.roster.coordination.acl;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

import io.roster.coordination.Coordination;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.znode.SeparateSession;
import io.roster.coordination.znode.Znodes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Deletes subtrees that belong to other users. It has a session of its own, so that the
 * session of the process never gets the rights of these users. All methods block. For one
 * thread.
 */
public final class SubtreeRemoval implements AutoCloseable {

	private static final int BOUND_MS = (int) Duration.ofSeconds(30).toMillis();

	/** Requests that are sent before the first of them is answered. */
	private static final int AT_ONCE = 200;

	/** The names below one znode may need more than ZooKeeper's default of 1 MB. */
	private static final int LARGEST_LIST = 64 << 20;

	private final SeparateSession session;

	private final ZooKeeper handle;

	private final List<ACL> closed;

	private SubtreeRemoval(SeparateSession session, ZnodeAccess access) {
		this.session = session;
		this.handle = session.handle();
		// ZooKeeper's client asks whether the list contains null.
		this.closed = access.own()
			.stream()
			.map((user) -> new ACL(Perms.ALL, user.id()))
			.collect(Collectors.toCollection(ArrayList::new));
	}

	/**
	 * Opens the session.
	 * @param coordination names the ensemble, and the users of this process; stays open
	 * @param owners the users that the subtrees belong to
	 * @return the removal, which the caller closes
	 * @throws KeeperException if there is no connection
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static SubtreeRemoval open(Coordination coordination, List<DigestCredentials> owners)
			throws KeeperException, InterruptedException {
		return new SubtreeRemoval(SeparateSession.open(coordination, owners, LARGEST_LIST), coordination.access());
	}

	/**
	 * Reads and writes single znodes in the session of this removal.
	 * @return the znodes
	 */
	public Znodes znodes() {
		return this.session.znodes();
	}

	/**
	 * Reads whose a znode is, after the member has caught up. Changes nothing.
	 * @param path the znode
	 * @return {@code null} if the znode does not exist
	 * @throws KeeperException {@code NoAuth} if the users may not read the ACL
	 * @throws InterruptedException if the thread is interrupted
	 */
	public @Nullable Ownership ownership(String path) throws KeeperException, InterruptedException {
		this.handle.sync(path, (rc, at, context) -> {
		}, null);
		try {
			Stat stat = new Stat();
			List<Id> users = this.handle.getACL(path, stat).stream().map(ACL::getId).toList();
			return new Ownership(stat.getCzxid(), users);
		}
		catch (KeeperException.NoNodeException ex) {
			return null;
		}
	}

	/**
	 * Lists a whole subtree. Changes nothing.
	 * @param root the top of the subtree, which need not exist
	 * @return the paths of its ephemeral znodes
	 * @throws KeeperException {@code NoAuth} with the first znode that cannot be listed
	 * @throws TimeoutException if ZooKeeper does not answer
	 * @throws InterruptedException if the thread is interrupted
	 */
	public List<String> ephemerals(String root) throws KeeperException, TimeoutException, InterruptedException {
		return walk(root, false).stream().filter(Listed::isEphemeral).map(Listed::path).toList();
	}

	/**
	 * Deletes a subtree, also while its owners write. Each znode is first closed to the
	 * owners, and then listed, so that no child is missed. A removal that has failed can
	 * be repeated.
	 * @param root the top of the subtree, which need not exist
	 * @param condition a check that each delete depends on
	 * @throws KeeperException {@code NoAuth} with a znode that cannot be deleted
	 * @throws TimeoutException if ZooKeeper does not answer
	 * @throws InterruptedException if the thread is interrupted
	 */
	public void delete(String root, Op condition) throws KeeperException, TimeoutException, InterruptedException {
		List<Listed> znodes = walk(root, true);
		Collections.reverse(znodes);
		for (int from = 0; from < znodes.size(); from += AT_ONCE) {
			List<CompletableFuture<String>> deletes = znodes.subList(from, Math.min(znodes.size(), from + AT_ONCE))
				.stream()
				.map((znode) -> deleteOne(znode.path(), condition))
				.toList();
			for (CompletableFuture<String> each : deletes) {
				await(each);
			}
		}
	}

	/** Parents come before their children. */
	private List<Listed> walk(String root, boolean closes)
			throws KeeperException, TimeoutException, InterruptedException {
		List<String> paths = new ArrayList<>(List.of(root));
		List<Listed> found = new ArrayList<>();
		while (found.size() < paths.size()) {
			List<CompletableFuture<Listed>> lists = paths
				.subList(found.size(), Math.min(paths.size(), found.size() + AT_ONCE))
				.stream()
				.map((path) -> list(path, closes))
				.toList();
			for (CompletableFuture<Listed> list : lists) {
				Listed listed = await(list);
				found.add(listed);
				listed.names().forEach((name) -> paths.add(listed.path() + "/" + name));
			}
		}
		return found;
	}

	private CompletableFuture<Listed> list(String path, boolean closes) {
		if (closes) {
			// If this fails, and that matters, the list or a delete fails as well.
			this.handle.setACL(path, this.closed, -1, (rc, at, context, stat) -> {
			}, null);
		}
		CompletableFuture<Listed> listed = new CompletableFuture<>();
		this.handle.getChildren(path, false, (int rc, String at, Object context, List<String> names,
				Stat stat) -> complete(listed, rc, path, (rc == Code.OK.intValue())
						? new Listed(path, stat.getEphemeralOwner() != 0, names) : new Listed(path, false, List.of())),
				null);
		return listed;
	}

	private CompletableFuture<String> deleteOne(String path, Op condition) {
		CompletableFuture<String> deleted = new CompletableFuture<>();
		this.handle.multi(List.of(condition, Op.delete(path, -1)),
				(rc, at, context, results) -> complete(deleted, rc, path, path), null);
		return deleted;
	}

	/** A znode may go at any time, with its session. */
	private static <T> void complete(CompletableFuture<T> future, int rc, String path, T result) {
		Code code = Code.get(rc);
		if (code == Code.OK || code == Code.NONODE) {
			future.complete(result);
		}
		else {
			future.completeExceptionally(KeeperException.create(code, path));
		}
	}

	private static <T> T await(CompletableFuture<T> answer)
			throws KeeperException, TimeoutException, InterruptedException {
		try {
			return answer.get(BOUND_MS, TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof KeeperException refusal) {
				throw refusal;
			}
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public void close() {
		this.session.close();
	}

	/**
	 * Whose a znode is.
	 *
	 * @param czxid the transaction that has created the znode
	 * @param users all that its ACL names
	 */
	public record Ownership(long czxid, List<Id> users) {
	}

	private record Listed(String path, boolean isEphemeral, List<String> names) {
	}

}
