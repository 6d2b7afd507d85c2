package io.roster.registry.ensemble.backup;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.roster.coordination.Node;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.SeparateSession;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.ReportNode;
import io.roster.registry.access.acl.AclProperties.Team;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.problem.Problem;
import lombok.RequiredArgsConstructor;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * Copies all non-ephemeral znodes of an ensemble into a snapshot, using pipelined
 * requests.
 * <p>
 * The copy is not atomic: each znode is captured at some point during the backup. The
 * stats are read first, so that the replies in flight can be limited to what fits into
 * memory.
 */
@RequiredArgsConstructor
final class EnsembleReader {

	/**
	 * The suffix that ZooKeeper shows in place of a password digest to users who may not
	 * change the ACL.
	 */
	private static final String MASKED = ":x";

	private static final int ESTIMATED_NAME_BYTES = 200;

	/**
	 * The number of children from which the size of their list may be the cause of a lost
	 * connection.
	 */
	private static final int MANY_CHILDREN = 10_000;

	private final SeparateSession session;

	private final ZnodeRoots roots;

	private final SnapshotWriter target;

	private final Deque<String> unread = new ArrayDeque<>(List.of("/"));

	private final PathList missing = new PathList(20);

	private final Set<String> teams = new HashSet<>();

	/**
	 * Syncs with the leader and reads all non-ephemeral znodes into the snapshot,
	 * blocking until done. Fails if {@code /} or {@code /roster} is unreadable.
	 * @param configured the teams that are defined in the configuration properties.
	 * Further teams are read from ZooKeeper
	 * @return the znodes that were skipped, along with their descendants, because they
	 * are too large or this process may not read them. Unreadable znodes of teams and of
	 * running applications are not listed
	 */
	PathList readAll(List<Team> configured) throws KeeperException, IOException, InterruptedException {
		configured.forEach((team) -> this.teams.add(team.strippedPath()));
		BlockingReplies.requireSuccess(this.session.znodes().sync());
		BlockingReplies.requireReply(this.session.znodes().list(ZnodeRoots.TEAMS))
			.nodes()
			.forEach((team) -> this.teams.add("/" + team.name()));
		while (!this.unread.isEmpty()) {
			List<PendingStat> stats = new ArrayList<>();
			while (stats.size() < BlockingReplies.MAX_REQUESTS_IN_FLIGHT && !this.unread.isEmpty()) {
				// Traverse depth-first, to keep the queue of unread paths short.
				String path = this.unread.removeLast();
				stats.add(new PendingStat(path, this.session.stat(path)));
			}
			copyZnodes(stats);
		}
		return this.missing;
	}

	private void copyZnodes(List<PendingStat> stats) throws KeeperException, IOException, InterruptedException {
		List<PendingRead> readings = new ArrayList<>();
		long bytes = 0;
		for (PendingStat pending : stats) {
			Reply reply = BlockingReplies.requireReply(pending.stat());
			if (!checkReadable(pending.path(), reply)) {
				continue;
			}
			Stat stat = Objects.requireNonNull(reply.node().stat());
			if (stat.getDataLength() > BinaryInputArchive.maxBuffer) {
				this.missing.add(pending.path() + " (more data than jute.maxbuffer of this server)");
				continue;
			}
			long size = stat.getDataLength() + (long) ESTIMATED_NAME_BYTES * stat.getNumChildren();
			if (bytes + size > BlockingReplies.MAX_BYTES_IN_FLIGHT) {
				completeReads(readings);
				bytes = 0;
			}
			bytes += size;
			readings.add(startRead(pending.path(), stat));
		}
		completeReads(readings);
	}

	/**
	 * The data is requested after the children, because its stat must count all listed
	 * children. Otherwise ZooKeeper would reuse their sequence numbers after a restore.
	 */
	private PendingRead startRead(String path, Stat before) {
		int children = before.getNumChildren();
		List<ACL> acl = new ArrayList<>();
		Znodes znodes = this.session.znodes();
		CompletableFuture<Reply> aclReply = znodes.readAcl(path, acl::addAll);
		CompletableFuture<Reply> childrenReply = CompletableFuture.completedFuture(Reply.done(List.of()));
		if (children > 0) {
			childrenReply = znodes.list(path);
		}
		CompletableFuture<Reply> dataReply = znodes.read(path);
		return new PendingRead(path, before, acl, aclReply, childrenReply, dataReply);
	}

	private void completeReads(List<PendingRead> readings) throws KeeperException, IOException, InterruptedException {
		for (PendingRead reading : readings) {
			completeRead(reading);
		}
		readings.clear();
	}

	private void completeRead(PendingRead reading) throws KeeperException, IOException, InterruptedException {
		String path = reading.path();
		if (reading.before().getNumChildren() >= MANY_CHILDREN
				&& BlockingReplies.await(reading.list()).outcome() == RequestOutcome.LOST) {
			throw Problem.BACKUP_IMPOSSIBLE
				.exception(("The connection was lost at the list of '%s'. It has %d children, "
						+ "and their names must fit into %d MB.")
					.formatted(path, reading.before().getNumChildren(), Backups.MAX_REPLY_BYTES >> 20));
		}
		Reply list = BlockingReplies.requireReply(reading.list());
		Reply data = BlockingReplies.requireReply(reading.data());
		if (!checkReadable(path, BlockingReplies.requireReply(reading.aclReply())) || !checkReadable(path, list)
				|| !checkReadable(path, data)) {
			return;
		}
		// A restore never writes these two znodes, so their ACLs do not matter.
		boolean needsAcl = !path.equals("/") && !path.equals("/zookeeper");
		if (needsAcl && reading.acl().stream().anyMatch(EnsembleReader::isMasked)) {
			handleUnreadable(path);
			return;
		}
		Node node = data.node();
		Stat stat = node.stat();
		// The ZooKeeper client reports success even if it has read only part of a reply.
		if (stat == null || isTruncated(list, reading.before(), stat)) {
			throw Problem.BACKUP_IMPOSSIBLE
				.exception("Only a part of '" + path + "' was read. Give this server more heap.");
		}
		StoredZnode znode = StoredZnode.of(path, node.data(), reading.acl(), stat);
		if (znode.isPersistent()) {
			this.target.write(znode);
			list.nodes().forEach((child) -> this.unread.add(child.path()));
		}
	}

	private static boolean isTruncated(Reply children, Stat before, Stat after) {
		boolean childrenUnchanged = after.getCversion() == before.getCversion()
				&& after.getCzxid() == before.getCzxid();
		return childrenUnchanged && after.getNumChildren() != children.nodes().size();
	}

	private static boolean isMasked(ACL entry) {
		return entry.getId().getScheme().equals("digest") && entry.getId().getId().endsWith(MASKED);
	}

	private boolean checkReadable(String path, Reply reply) {
		if (reply.outcome() == RequestOutcome.REFUSED) {
			handleUnreadable(path);
		}
		return reply.isDone();
	}

	/**
	 * Znodes below a team are not reported, because teams back up their own data. Neither
	 * are the znodes of running applications, because they are never restored.
	 */
	private void handleUnreadable(String path) {
		if (path.equals("/") || path.equals(ZnodeRoots.ROSTER)) {
			throw Problem.BACKUP_IMPOSSIBLE.exception(this.session.znodes().access().refusalOf(path) + ".");
		}
		boolean isLive = Stream.of(this.roots.instances(), this.roots.services(), this.roots.locks(), ReportNode.ROOT)
			.anyMatch((root) -> path.startsWith(root + "/"));
		if (!isLive && this.teams.stream().noneMatch((team) -> path.startsWith(team + "/"))) {
			this.missing.add(path);
		}
	}

	private record PendingStat(String path, CompletableFuture<Reply> stat) {
	}

	/**
	 * The pending requests for one znode. The ACL list is filled before the reply to the
	 * ACL request completes.
	 */
	private record PendingRead(String path, Stat before, List<ACL> acl, CompletableFuture<Reply> aclReply,
			CompletableFuture<Reply> list, CompletableFuture<Reply> data) {
	}

}
