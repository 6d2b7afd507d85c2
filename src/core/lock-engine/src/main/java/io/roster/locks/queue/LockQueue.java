package io.roster.locks.queue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import io.roster.locks.ClaimedTask;
import io.roster.locks.LockKind;
import io.roster.locks.Mode;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The queue of one lock, and the rule that says who holds it. Immutable.
 * <p>
 * The holders are the first nodes of the line. The next node joins them if a permit is
 * free, or nobody holds, or it and all holders are shared. A change moves this border,
 * and looks only at the nodes that the border passes.
 *
 * @param lock the name of the lock
 * @param czxid the transaction that created the lock's own znode, or unknown
 * @param config what the lock was declared as when that was read last, {@code null} if it
 * never was. While the znode lives, only the permits grow
 * @param isConfigCurrent whether {@code config} is known and, as far as this replica
 * knows, nobody can have written to the lock's znode since
 * @param line the nodes that count, in their order
 * @param released the nodes that were handed over: their clients have released them at
 * this replica, and the deletes are on their way. Nodes that this replica deletes for
 * another reason stay in the line until they are gone
 * @param holders how many nodes hold the lock
 * @param lastHolder the last of the holders
 * @param readWrites how many of all nodes are named as those of a read-write lock
 * @param idleSince since when nobody has used the lock, if nobody does
 * @param numbering which numbers the nodes had that this replica has seen
 */
public record LockQueue(String lock, long czxid, @Nullable LockConfig config, boolean isConfigCurrent,
		TreePMap<NodeName, QueueNode> line, TreePMap<NodeName, QueueNode> released, int holders,
		@Nullable NodeName lastHolder, int readWrites, long idleSince, Numbering numbering) {

	/**
	 * An empty queue.
	 * @param lock the name of the lock
	 * @param czxid the transaction that created the lock's own znode
	 * @param now the time
	 * @return the queue
	 */
	public static LockQueue empty(String lock, long czxid, long now) {
		return new LockQueue(lock, czxid, null, false, TreePMap.empty(), TreePMap.empty(), 0, null, 0, now,
				Numbering.UNKNOWN);
	}

	/**
	 * The lock's own znode is there, or somebody has written to it: what it declares is
	 * to be read.
	 * @param znodeCzxid the transaction that created the znode
	 * @return the queue
	 */
	public LockQueue withOutdatedConfig(long znodeCzxid) {
		boolean same = this.czxid == znodeCzxid && znodeCzxid != QueueNode.UNKNOWN_CZXID;
		return new LockQueue(this.lock, znodeCzxid, same ? this.config : null, false, this.line, this.released,
				this.holders, this.lastHolder, this.readWrites, this.idleSince, this.numbering);
	}

	/**
	 * The lock's own znode was read, or made.
	 * @param znodeCzxid the transaction that created the znode
	 * @param read what it declares
	 * @param now the time
	 * @return the queue, in which others may hold the lock
	 */
	public LockQueue withConfig(long znodeCzxid, LockConfig read, long now) {
		boolean isKnown = znodeCzxid != QueueNode.UNKNOWN_CZXID;
		if (this.czxid != znodeCzxid && this.czxid != QueueNode.UNKNOWN_CZXID && isKnown) {
			return this;
		}
		LockQueue queue = new LockQueue(this.lock, isKnown ? znodeCzxid : this.czxid, read, true, this.line,
				this.released, this.holders, this.lastHolder, this.readWrites, this.idleSince, this.numbering);
		return (read.permitsOrOne() < permits()) ? queue.admitWaiters(0, null, now)
				: queue.admitWaiters(this.holders, this.lastHolder, now);
	}

	/**
	 * Takes in a node, or puts what is known now in the place of what was known of it.
	 * @param node the node
	 * @param now the time
	 * @return the queue
	 */
	public LockQueue with(QueueNode node, long now) {
		if (this.released.containsKey(node.name())) {
			return new LockQueue(this.lock, this.czxid, this.config, this.isConfigCurrent, this.line,
					this.released.plus(node.name(), node), this.holders, this.lastHolder, this.readWrites,
					this.idleSince, this.numbering);
		}
		boolean isNew = !this.line.containsKey(node.name());
		LockQueue queue = new LockQueue(this.lock, this.czxid, this.config, this.isConfigCurrent,
				this.line.plus(node.name(), node), this.released, this.holders, this.lastHolder,
				this.readWrites + (isNew ? readWrite(node) : 0), this.idleSince, this.numbering);
		if (!isNew) {
			return queue;
		}
		// Curator's downgrade makes a node in front of others.
		boolean isBehind = this.lastHolder == null || this.lastHolder.compareTo(node.name()) < 0;
		return isBehind ? queue.admitWaiters(this.holders, this.lastHolder, now) : queue.admitWaiters(0, null, now);
	}

	/**
	 * Takes out a node that is gone.
	 * @param name the name of the node
	 * @param now the time
	 * @return the queue
	 */
	public LockQueue without(NodeName name, long now) {
		QueueNode node = find(name);
		if (node == null) {
			return this;
		}
		return outOfLine(name, this.released.minus(name), this.readWrites - readWrite(node), now);
	}

	/**
	 * The client of a node has released it, and its delete is on its way: the node does
	 * not count any more.
	 * @param name the name of the node
	 * @param now the time
	 * @return the queue
	 */
	public LockQueue handedOver(NodeName name, long now) {
		QueueNode node = this.line.get(name);
		return (node != null) ? outOfLine(name, this.released.plus(name, node), this.readWrites, now) : this;
	}

	/**
	 * The delete of a node that was handed over is lost or refused: the node counts
	 * again.
	 * @param name the name of the node
	 * @param now the time
	 * @return the queue
	 */
	public LockQueue countingAgain(NodeName name, long now) {
		QueueNode node = this.released.get(name);
		return (node == null) ? this
				: new LockQueue(this.lock, this.czxid, this.config, this.isConfigCurrent, this.line.plus(name, node),
						this.released.minus(name), 0, null, this.readWrites, this.idleSince, this.numbering)
					.admitWaiters(0, null, now);
	}

	/**
	 * The same queue after a look at its numbers.
	 * @param seen which numbers this replica has seen
	 * @return the queue
	 */
	public LockQueue withNumbering(Numbering seen) {
		return new LockQueue(this.lock, this.czxid, this.config, this.isConfigCurrent, this.line, this.released,
				this.holders, this.lastHolder, this.readWrites, this.idleSince, seen);
	}

	private LockQueue outOfLine(NodeName name, TreePMap<NodeName, QueueNode> released, int readWrites, long now) {
		boolean held = holds(name);
		TreePMap<NodeName, QueueNode> rest = this.line.minus(name);
		NodeName border = (held && name.equals(this.lastHolder)) ? rest.lowerKey(name) : this.lastHolder;
		long idleSince = (rest.isEmpty() && released.isEmpty()) ? now : this.idleSince;
		return new LockQueue(this.lock, this.czxid, this.config, this.isConfigCurrent, rest, released, 0, null,
				readWrites, idleSince, this.numbering)
			.admitWaiters(held ? this.holders - 1 : this.holders, border, now);
	}

	/**
	 * Lets nodes in behind those of which it is known that they hold.
	 * @param count how many these are
	 * @param border the last of them
	 */
	private LockQueue admitWaiters(int count, @Nullable NodeName border, long now) {
		TreePMap<NodeName, QueueNode> nodes = this.line;
		int holding = count;
		NodeName end = border;
		while (holding < nodes.size()) {
			NodeName next = (end != null) ? nodes.higherKey(end) : nodes.firstKey();
			QueueNode node = (next != null) ? nodes.get(next) : null;
			if (next == null || node == null || !joins(holding, next.shared())) {
				break;
			}
			nodes = (node.heldSince() == null) ? nodes.plus(next, node.holding(now)) : nodes;
			end = next;
			holding++;
		}
		return new LockQueue(this.lock, this.czxid, this.config, this.isConfigCurrent, nodes, this.released, holding,
				end, this.readWrites, this.idleSince, this.numbering);
	}

	/** Whether the next node holds the lock together with those that do. */
	private boolean joins(int holding, boolean isShared) {
		return holding < permits() || (permits() == 1 && isShared && this.line.firstKey().shared());
	}

	/**
	 * Whether a new node would hold the lock at once.
	 * @param mode how the lock is wanted
	 * @return whether it would, as far as this replica knows
	 */
	public boolean isFree(Mode mode) {
		return waiters() == 0 && joins(this.holders, mode == Mode.SHARED);
	}

	private static int readWrite(QueueNode node) {
		return (node.name().kind() == LockKind.READ_WRITE) ? 1 : 0;
	}

	/**
	 * Finds a node, also one that was handed over.
	 * @param name its name
	 * @return the node, or {@code null} if it is not here
	 */
	public @Nullable QueueNode find(NodeName name) {
		QueueNode node = this.line.get(name);
		return (node != null) ? node : this.released.get(name);
	}

	/**
	 * Whether a node holds the lock.
	 * @param name its name
	 * @return whether it does
	 */
	public boolean holds(NodeName name) {
		return this.lastHolder != null && name.compareTo(this.lastHolder) <= 0 && this.line.containsKey(name);
	}

	/**
	 * The nodes that hold the lock and did not before.
	 * @param before the queue before, or {@code null} if there was none
	 * @return the nodes, in order
	 */
	public List<QueueNode> newHolders(@Nullable LockQueue before) {
		List<QueueNode> nodes = new ArrayList<>();
		for (NodeName name = this.lastHolder; name != null; name = this.line.lowerKey(name)) {
			QueueNode node = this.line.get(name);
			if (node == null || (before != null && before.holds(name))) {
				break;
			}
			nodes.add(node);
		}
		Collections.reverse(nodes);
		return nodes;
	}

	/**
	 * How many nodes that count stand in front of one.
	 * @param name the name of the node
	 * @return 0 for the first
	 */
	public int position(NodeName name) {
		return this.line.headMap(name).size();
	}

	/**
	 * How many may hold the lock at once, other than by sharing it. One, as long as it is
	 * not known what was declared: who knows less grants later.
	 * @return the permits
	 */
	public int permits() {
		return (this.config != null) ? this.config.permitsOrOne() : 1;
	}

	/**
	 * Counts the nodes that wait.
	 * @return how many there are
	 */
	public int waiters() {
		return this.line.size() - this.holders;
	}

	/**
	 * The nodes that hold the lock.
	 * @return the nodes in order
	 */
	public Collection<QueueNode> holding() {
		return (this.lastHolder != null) ? this.line.headMap(this.lastHolder, true).values() : List.of();
	}

	/**
	 * Returns the scheduled task whose claims this lock stores.
	 * @return the task with its last due time, or {@code null} if no holder is known to
	 * be a claim
	 */
	public @Nullable ClaimedTask task() {
		if (!ClaimedTask.mayHaveClaims(this.lock)) {
			return null;
		}
		return holding().stream()
			.flatMap((node) -> ClaimedTask.of(this.lock, node.mode(), node.owner()).stream())
			.max(Comparator.comparing(ClaimedTask::due))
			.orElse(null);
	}

	/**
	 * The nodes that wait.
	 * @return the nodes in order
	 */
	public Collection<QueueNode> waiting() {
		return ((this.lastHolder != null) ? this.line.tailMap(this.lastHolder, false) : this.line).values();
	}

	/**
	 * The first holders and the first waiters.
	 * @param most how many of each
	 * @return the nodes in order
	 */
	public List<QueueNode> first(int most) {
		return Stream.concat(holding().stream().limit(most), waiting().stream().limit(most)).toList();
	}

	/**
	 * Whether no node stands here.
	 * @return whether there is none, not even one that was handed over
	 */
	public boolean isEmpty() {
		return this.line.isEmpty() && this.released.isEmpty();
	}

	/**
	 * Whether the lock counts for the limit: somebody stands in it, or has declared it.
	 * @return whether it does
	 */
	public boolean isUsed() {
		return !isEmpty() || declared() != null;
	}

	/**
	 * For whom the lock counts: to whom its first lease belongs.
	 * @return the principal; {@code null} where that is nobody, or not known
	 */
	public @Nullable String principal() {
		QueueNode first = this.line.isEmpty() ? null : this.line.get(this.line.firstKey());
		return (first != null) ? first.principal() : null;
	}

	/**
	 * What the lock was declared as.
	 * @return the kind, or {@code null} where it was not, or that is not known
	 */
	public @Nullable LockKind declared() {
		return (this.config != null) ? this.config.kind() : null;
	}

	/**
	 * What the lock is now: as declared, else as its first node.
	 * @return the kind
	 */
	public LockKind kind() {
		LockKind declared = declared();
		if (declared != null) {
			return declared;
		}
		if (!isMixed()) {
			return (this.readWrites > 0) ? LockKind.READ_WRITE : LockKind.MUTEX;
		}
		return Stream.of(this.line, this.released)
			.filter((nodes) -> !nodes.isEmpty())
			.map(TreePMap::firstKey)
			.min(NodeName::compareTo)
			.map(NodeName::kind)
			.orElseThrow();
	}

	/**
	 * Whether nodes of a mutex and nodes of a read-write lock stand here.
	 * @return whether both do
	 */
	public boolean isMixed() {
		return this.readWrites > 0 && this.readWrites < this.line.size() + this.released.size();
	}

	/**
	 * The kind of a new node: as declared, else the kind that the mode makes, else as the
	 * first node.
	 * @param mode how the lock is wanted
	 * @return the kind
	 */
	public LockKind kindFor(Mode mode) {
		LockKind declared = declared();
		return (declared != null) ? declared : (mode == Mode.SHARED) ? LockKind.READ_WRITE : kind();
	}

	/**
	 * Whether a node would be created now, and named as it is.
	 * @param node the node
	 * @return whether it would
	 */
	public boolean fits(QueueNode node) {
		LockKind wanted = kindFor(node.mode());
		return wanted.named() == node.name().kind() && wanted.has(node.mode());
	}

}
