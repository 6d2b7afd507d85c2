package io.roster.registry.ensemble.backup;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.SeparateSession;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.ReportNode;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.problem.Problem;
import lombok.RequiredArgsConstructor;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Reads znodes for a backup, and lists those that cannot be read. All methods block.
 * <p>
 * A znode costs one request for its ACL. ZooKeeper cannot read ACLs in batches, and no
 * field of a stat shows which ACL a znode was created with. That reply also has the stat,
 * whose sizes limit the batches in which data and children are read.
 * <p>
 * The configuration's history is the exception, because it has most znodes and a restore
 * never writes it. Its znodes are saved with the ACL of its root, and their sizes come
 * from this replica's mirror. Only a znode that the mirror lacks costs a request.
 */
@RequiredArgsConstructor
final class ZnodeReads {

	/**
	 * The suffix that ZooKeeper shows in place of a password digest to users who may not
	 * change the ACL.
	 */
	private static final String MASKED = ":x";

	private static final int ESTIMATED_NAME_BYTES = 200;

	/** Half of ZooKeeper's default {@code jute.maxbuffer}. */
	private static final int MAX_REQUEST_BYTES = 512 * 1024;

	/** The bytes that a chroot and the header of an operation are assumed to add. */
	private static final int OPERATION_BYTES = 80;

	/**
	 * The number of children from which the size of their list may be the cause of a lost
	 * connection.
	 */
	private static final int MANY_CHILDREN = 10_000;

	private final SeparateSession session;

	private final ZnodeRoots roots;

	private final Set<String> teams;

	/** The mirrored history, which may be incomplete or out of date. */
	private final Snapshot history;

	/** The ACL of the history's root, which is read before its descendants. */
	private @Nullable List<ACL> historyAcl;

	/** The znodes that are too large, or that this process may not read. */
	final PathList missing = new PathList(20);

	private final Set<String> skippedConfiguration = new HashSet<>();

	/** Returns whether a znode of the configuration was found, but cannot be saved. */
	boolean isSkipped(String path) {
		return this.skippedConfiguration.contains(path);
	}

	private void skip(String path) {
		if (ZnodeRoots.isBelow(path, this.roots.config())) {
			this.skippedConfiguration.add(path);
		}
	}

	/** Returns the heads of those znodes that exist, are persistent and can be saved. */
	List<Head> readHeads(List<String> paths) throws KeeperException, InterruptedException {
		List<Head> heads = new ArrayList<>();
		for (int from = 0; from < paths.size(); from += BlockingReplies.MAX_REQUESTS_IN_FLIGHT) {
			int to = Math.min(paths.size(), from + BlockingReplies.MAX_REQUESTS_IN_FLIGHT);
			List<PendingHead> requests = paths.subList(from, to).stream().map(this::requestHead).toList();
			// Waiting once for all replies saves many wake-ups.
			BlockingReplies.await(CompletableFuture
				.allOf(requests.stream().map(PendingHead::reply).toArray(CompletableFuture[]::new)));
			for (PendingHead request : requests) {
				Reply reply = BlockingReplies.await(request.reply());
				if (checkReadable(request.path(), reply)) {
					Head head = new Head(request.path(), aclToSave(request),
							Objects.requireNonNull(reply.node().stat()));
					if (checkSavable(head)) {
						heads.add(head);
					}
					else {
						skip(head.path());
					}
				}
			}
		}
		return heads;
	}

	private PendingHead requestHead(String path) {
		Stat mirrored = mirroredStat(path);
		if (mirrored != null) {
			Node node = new Node(path, mirrored.getCzxid(), mirrored, null);
			return new PendingHead(path, List.of(), CompletableFuture.completedFuture(Reply.done(List.of(node))));
		}
		List<ACL> acl = new ArrayList<>();
		return new PendingHead(path, acl, this.session.znodes().readAcl(path, acl::addAll));
	}

	/**
	 * Returns a stat with only the sizes of a znode of the history, if they are known.
	 */
	private @Nullable Stat mirroredStat(String path) {
		if (!ZnodeRoots.isBelow(path, ZnodeRoots.CONFIG_HISTORY)) {
			return null;
		}
		Stat mirrored = this.history.node(path).map(Node::stat).orElse(null);
		if (mirrored == null) {
			return null;
		}
		Stat sizes = new Stat();
		sizes.setDataLength(mirrored.getDataLength());
		// A mirror does not read a parent again when its children change.
		sizes.setNumChildren(this.history.children(path).size());
		return sizes;
	}

	private List<ACL> aclToSave(PendingHead request) {
		if (ZnodeRoots.isBelow(request.path(), ZnodeRoots.CONFIG_HISTORY)) {
			return Objects.requireNonNull(this.historyAcl);
		}
		if (request.path().equals(ZnodeRoots.CONFIG_HISTORY)) {
			this.historyAcl = request.acl();
		}
		return request.acl();
	}

	private boolean checkSavable(Head head) {
		String path = head.path();
		if (!StoredZnode.isPersistent(head.stat().getEphemeralOwner())) {
			return false;
		}
		if (head.stat().getDataLength() > BinaryInputArchive.maxBuffer) {
			this.missing.add(path + " (more data than jute.maxbuffer of this server)");
			return false;
		}
		// A restore never writes these two znodes, so their ACLs do not matter.
		boolean needsAcl = !path.equals("/") && !path.equals("/zookeeper");
		if (needsAcl && head.acl().stream().anyMatch(ZnodeReads::isMasked)) {
			handleUnreadable(path);
			return false;
		}
		return true;
	}

	private static boolean isMasked(ACL entry) {
		return entry.getId().getScheme().equals("digest") && entry.getId().getId().endsWith(MASKED);
	}

	/** Divides znodes, in their order, into batches for {@link #read}. */
	static List<List<Head>> batches(Collection<Head> heads) {
		return batchesOfGroups(heads.stream().map(List::of).toList());
	}

	/** Divides znodes into batches for {@link #read}, without dividing a group. */
	static List<List<Head>> batchesOfGroups(Collection<List<Head>> groups) {
		List<List<Head>> batches = new ArrayList<>();
		int operations = 0;
		long requestBytes = 0;
		long replyBytes = 0;
		for (List<Head> group : groups) {
			int count = group.stream().mapToInt(Head::operations).sum();
			long request = group.stream().mapToLong(Head::requestBytes).sum();
			long reply = group.stream().mapToLong(Head::replyBytes).sum();
			operations += count;
			requestBytes += request;
			replyBytes += reply;
			if (batches.isEmpty() || operations > Znodes.MAX_READS || requestBytes > MAX_REQUEST_BYTES
					|| replyBytes > BlockingReplies.MAX_BYTES_IN_FLIGHT) {
				batches.add(new ArrayList<>());
				operations = count;
				requestBytes = request;
				replyBytes = reply;
			}
			batches.getLast().addAll(group);
		}
		return batches;
	}

	/**
	 * Reads a batch at one moment. Omits the znodes that are gone or unreadable. Lists
	 * the children of a znode only if its head has some.
	 */
	List<Content> read(List<Head> batch) throws KeeperException, InterruptedException {
		List<Op> reads = new ArrayList<>();
		for (Head head : batch) {
			if (head.hasChildren()) {
				reads.add(Op.getChildren(head.path()));
			}
			reads.add(Op.getData(head.path()));
		}
		Iterator<Reply> replies = BlockingReplies.await(this.session.readTogether(reads)).iterator();
		List<Content> contents = new ArrayList<>();
		for (Head head : batch) {
			Reply list = head.hasChildren() ? replies.next() : Reply.done(List.of());
			Reply data = replies.next();
			if (list.outcome() == RequestOutcome.LOST && head.stat().getNumChildren() >= MANY_CHILDREN) {
				throw Problem.BACKUP_IMPOSSIBLE
					.exception(("The connection was lost at the list of '%s'. It has %d children, "
							+ "and their names must fit into %d MB.")
						.formatted(head.path(), head.stat().getNumChildren(), Backups.MAX_REPLY_BYTES >> 20));
			}
			if (checkReadable(head.path(), list) && checkReadable(head.path(), data)) {
				Stat stat = Objects.requireNonNull(data.node().stat());
				if (StoredZnode.isPersistent(stat.getEphemeralOwner())) {
					contents.add(new Content(new Head(head.path(), head.acl(), stat), data.node().data(),
							list.nodes().stream().map(Node::path).toList()));
				}
			}
		}
		return contents;
	}

	private boolean checkReadable(String path, Reply reply) throws KeeperException {
		BlockingReplies.requireReply(reply);
		if (reply.failure() instanceof KeeperException.NoAuthException) {
			skip(path);
			handleUnreadable(path);
		}
		else if (reply.outcome() == RequestOutcome.REFUSED) {
			// ZooKeeper's client keeps its connection if it has read only part of a
			// reply.
			throw Problem.BACKUP_IMPOSSIBLE.exception("'%s' was not read: %s. This server may need more heap."
				.formatted(path, RestoreWrites.describeFailure(reply)));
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

	/** The ACL is filled before the reply completes. */
	private record PendingHead(String path, List<ACL> acl, CompletableFuture<Reply> reply) {
	}

	/** A znode without its data and children. */
	record Head(String path, List<ACL> acl, Stat stat) {

		boolean hasChildren() {
			return this.stat.getNumChildren() > 0;
		}

		/** Returns the last transaction that changed the data or the list of children. */
		long lastZxid() {
			return Math.max(this.stat.getMzxid(), this.stat.getPzxid());
		}

		private int operations() {
			return hasChildren() ? 2 : 1;
		}

		private long requestBytes() {
			long operation = (long) this.path.getBytes(StandardCharsets.UTF_8).length + OPERATION_BYTES;
			return operations() * operation;
		}

		private long replyBytes() {
			return this.stat.getDataLength() + (long) ESTIMATED_NAME_BYTES * this.stat.getNumChildren();
		}

	}

	/** A znode with its data and the paths of its children. */
	@SuppressWarnings("ArrayRecordComponent") // read once
	record Content(Head head, byte @Nullable [] data, List<String> children) {

		/** Returns whether the znode got its first child after its head was read. */
		boolean hasUnlistedChildren() {
			return this.head.hasChildren() && this.children.isEmpty();
		}

		StoredZnode toStored() {
			return StoredZnode.of(this.head.path(), this.data, this.head.acl(), this.head.stat());
		}

	}

}
