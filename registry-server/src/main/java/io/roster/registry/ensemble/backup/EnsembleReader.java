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
import io.roster.coordination.znode.Outcome;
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
 * Reads all znodes of an ensemble that stay, with many requests on their way. Each znode
 * is as it was at some moment in between. The stats come first, so that the answers on
 * their way fit into the memory.
 */
@RequiredArgsConstructor
final class EnsembleReader {

	/** What ZooKeeper shows for a password to those who may not change the ACL. */
	private static final String MASKED = ":x";

	/** The expected bytes for a name in a list. */
	private static final int NAME = 200;

	/** From here on, a list may be the cause of a lost connection. */
	private static final int WIDE = 10_000;

	private final SeparateSession session;

	private final ZnodeRoots roots;

	private final SnapshotWriter target;

	private final Deque<String> unread = new ArrayDeque<>(List.of("/"));

	private final PathList missing = new PathList(20);

	private final Set<String> teams = new HashSet<>();

	/**
	 * Reads. Blocks until all is read.
	 * @param configured the teams in the properties
	 * @return the znodes that this process may not read, or that are too large. They are
	 * left out, with all below them
	 */
	PathList readAll(List<Team> configured) throws KeeperException, IOException, InterruptedException {
		configured.forEach((team) -> this.teams.add(team.strippedPath()));
		Answers.done(this.session.znodes().sync());
		Answers.decided(this.session.znodes().list(ZnodeRoots.TEAMS))
			.nodes()
			.forEach((team) -> this.teams.add("/" + team.name()));
		while (!this.unread.isEmpty()) {
			List<Asked> stats = new ArrayList<>();
			while (stats.size() < Answers.MOST_AT_ONCE && !this.unread.isEmpty()) {
				// The last first, so that few names wait.
				String path = this.unread.removeLast();
				stats.add(new Asked(path, this.session.stat(path)));
			}
			read(stats);
		}
		return this.missing;
	}

	private void read(List<Asked> stats) throws KeeperException, IOException, InterruptedException {
		List<Reading> readings = new ArrayList<>();
		long bytes = 0;
		for (Asked asked : stats) {
			Reply reply = Answers.decided(asked.stat());
			if (!isThere(asked.path(), reply)) {
				continue;
			}
			Stat stat = Objects.requireNonNull(reply.node().stat());
			if (stat.getDataLength() > BinaryInputArchive.maxBuffer) {
				this.missing.add(asked.path() + " (more data than jute.maxbuffer of this server)");
				continue;
			}
			long size = stat.getDataLength() + (long) NAME * stat.getNumChildren();
			if (bytes + size > Answers.MOST_BYTES) {
				takeAll(readings);
				bytes = 0;
			}
			bytes += size;
			readings.add(read(asked.path(), stat));
		}
		takeAll(readings);
	}

	/**
	 * Reads the znode after its list. Its stat must count all listed znodes, or ZooKeeper
	 * would give their sequence numbers again after a restore.
	 */
	private Reading read(String path, Stat before) {
		int children = before.getNumChildren();
		List<ACL> acl = new ArrayList<>();
		Znodes znodes = this.session.znodes();
		return new Reading(path, before, acl, znodes.readAcl(path, acl::addAll),
				(children > 0) ? znodes.list(path) : CompletableFuture.completedFuture(Reply.done(List.of())),
				znodes.read(path));
	}

	private void takeAll(List<Reading> readings) throws KeeperException, IOException, InterruptedException {
		for (Reading reading : readings) {
			take(reading);
		}
		readings.clear();
	}

	private void take(Reading reading) throws KeeperException, IOException, InterruptedException {
		String path = reading.path();
		if (reading.before().getNumChildren() >= WIDE && Answers.await(reading.list()).outcome() == Outcome.LOST) {
			throw Problem.BACKUP_IMPOSSIBLE
				.exception(("The connection was lost at the list of '%s'. It has %d children, "
						+ "and their names must fit into %d MB.")
					.formatted(path, reading.before().getNumChildren(), Backups.LARGEST_ANSWER >> 20));
		}
		Reply list = Answers.decided(reading.list());
		Reply data = Answers.decided(reading.data());
		if (!isThere(path, Answers.decided(reading.permission())) || !isThere(path, list) || !isThere(path, data)) {
			return;
		}
		// No restore writes these two, so their ACLs do not matter.
		if (!path.equals("/") && !path.equals("/zookeeper")
				&& reading.acl().stream().anyMatch(EnsembleReader::isMasked)) {
			hide(path);
			return;
		}
		Node node = data.node();
		Stat stat = node.stat();
		// ZooKeeper's client reports success also if it has read only a part.
		if (stat == null || (stat.getCversion() == reading.before().getCversion()
				&& stat.getCzxid() == reading.before().getCzxid() && stat.getNumChildren() != list.nodes().size())) {
			throw Problem.BACKUP_IMPOSSIBLE
				.exception("Only a part of '" + path + "' was read. Give this server more heap.");
		}
		StoredZnode znode = StoredZnode.of(path, node.data(), reading.acl(), stat);
		if (znode.stays()) {
			this.target.write(znode);
			list.nodes().forEach((child) -> this.unread.add(child.path()));
		}
	}

	private static boolean isMasked(ACL entry) {
		return entry.getId().getScheme().equals("digest") && entry.getId().getId().endsWith(MASKED);
	}

	private boolean isThere(String path, Reply reply) {
		if (reply.outcome() == Outcome.REFUSED) {
			hide(path);
		}
		return reply.isDone();
	}

	/** Teams back up their own znodes, and no restore writes what applications hold. */
	private void hide(String path) {
		if (path.equals("/") || path.equals(ZnodeRoots.ROSTER)) {
			throw Problem.BACKUP_IMPOSSIBLE.exception(this.session.znodes().access().refusalOf(path) + ".");
		}
		boolean isLive = Stream
			.of(this.roots.instances(), this.roots.services(), this.roots.locks(), ZnodeRoots.REFUSALS, ReportNode.ROOT)
			.anyMatch((root) -> path.startsWith(root + "/"));
		if (!isLive && this.teams.stream().noneMatch((team) -> path.startsWith(team + "/"))) {
			this.missing.add(path);
		}
	}

	private record Asked(String path, CompletableFuture<Reply> stat) {
	}

	/** The requests for one znode. The ACL is filled before its reply. */
	private record Reading(String path, Stat before, List<ACL> acl, CompletableFuture<Reply> permission,
			CompletableFuture<Reply> list, CompletableFuture<Reply> data) {
	}

}
