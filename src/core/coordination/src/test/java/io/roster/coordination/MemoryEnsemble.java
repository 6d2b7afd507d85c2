package io.roster.coordination;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

import io.roster.coordination.path.Paths;
import io.roster.coordination.znode.Reply;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.jspecify.annotations.Nullable;

/**
 * The znodes of an ensemble in the memory of this process, for {@link MemoryConnection}s.
 * It knows no time of day, and no ACLs but that some znodes are {@linkplain #hide
 * hidden}. Confined to one thread.
 */
public final class MemoryEnsemble {

	private static final int ANY = -1;

	private final NavigableMap<String, Znode> znodes = new TreeMap<>();

	private final List<MemoryConnection> connections = new ArrayList<>();

	/** A part of the names of the znodes that nobody may read. */
	private @Nullable String hidden;

	private long zxid;

	private long sessions;

	/**
	 * An empty ensemble.
	 */
	public MemoryEnsemble() {
		this(0);
	}

	/**
	 * An empty ensemble that has seen transactions.
	 * @param zxid the last of them
	 */
	public MemoryEnsemble(long zxid) {
		this.zxid = zxid;
		this.znodes.put("/", new Znode(0, 0, 0, new byte[0]));
	}

	/**
	 * The newest transaction.
	 * @return its zxid
	 */
	public long zxid() {
		return this.zxid;
	}

	/**
	 * Hides znodes, as an ACL does: nobody may read them, or is told their events. Their
	 * names are listed.
	 * @param part a part of their names
	 */
	public void hide(String part) {
		this.hidden = part;
	}

	private boolean isHidden(String path) {
		return this.hidden != null && path.contains(this.hidden);
	}

	/**
	 * Lists the paths of all znodes below one.
	 * @param root the path of that
	 * @return the paths in order
	 */
	public List<String> paths(String root) {
		return List.copyOf(below(root).keySet());
	}

	private NavigableMap<String, Znode> below(String root) {
		String first = root.equals("/") ? root : root + "/";
		// The next character after the slash ends the range.
		return this.znodes.subMap(first, false, first.substring(0, first.length() - 1) + "0", false);
	}

	/**
	 * Lists the names directly below a znode.
	 * @param path the path of that
	 * @return the names in order
	 */
	public List<String> names(String path) {
		return children(path).stream().map(Paths::name).toList();
	}

	/**
	 * Looks at a znode.
	 * @param path its path
	 * @return the znode, {@code null} if it is not there
	 */
	public @Nullable Node node(String path) {
		Znode znode = this.znodes.get(path);
		return (znode != null) ? znode.node(path) : null;
	}

	/** What a mirror finds: of a hidden znode, the name. */
	@Nullable Node visible(String path) {
		return isHidden(path) ? new Node(path, Node.UNKNOWN, null, null) : node(path);
	}

	long connect(MemoryConnection connection) {
		this.connections.add(connection);
		return ++this.sessions;
	}

	void reconnect(MemoryConnection connection) {
		this.connections.add(connection);
	}

	void disconnect(MemoryConnection connection) {
		this.connections.remove(connection);
	}

	/** Deletes what a session has left. */
	void expire(long session) {
		List<Op> left = this.znodes.entrySet()
			.stream()
			.filter((entry) -> entry.getValue().owner == session)
			.map((entry) -> Op.delete(entry.getKey(), ANY))
			.toList();
		if (!left.isEmpty()) {
			commit(left, session);
		}
	}

	Reply read(String path) {
		Node node = node(path);
		return (node != null && !isHidden(path)) ? Reply.done(List.of(node))
				: Reply.failed(KeeperException.create((node != null) ? Code.NOAUTH : Code.NONODE, path));
	}

	Reply list(String path) {
		return this.znodes.containsKey(path)
				? Reply.done(children(path).stream().map((child) -> new Node(child, Node.UNKNOWN, null, null)).toList())
				: Reply.failed(KeeperException.create(Code.NONODE, path));
	}

	private List<String> children(String path) {
		return below(path).keySet().stream().filter((below) -> Paths.parent(below).equals(path)).toList();
	}

	/** All or none; all connections are told before anybody has the reply. */
	Reply commit(List<Op> changes, long session) {
		Deque<Runnable> undo = new ArrayDeque<>();
		Map<String, NodeChange> told = new LinkedHashMap<>();
		List<Node> nodes = new ArrayList<>();
		this.zxid++;
		for (Op change : changes) {
			Code refusal = apply(change.toRequestRecord(), session, undo, told, nodes);
			if (refusal != Code.OK) {
				undo.forEach(Runnable::run);
				this.zxid--;
				return Reply.failed(KeeperException.create(refusal, change.getPath()));
			}
		}
		told.values()
			.stream()
			.filter((change) -> !isHidden(change.node().path()))
			.forEach((change) -> this.connections.forEach((each) -> each.take(this.zxid, change)));
		return Reply.done(nodes);
	}

	private Code apply(Record change, long session, Deque<Runnable> undo, Map<String, NodeChange> told,
			List<Node> nodes) {
		if (change instanceof CreateRequest create) {
			return create(create, session, undo, told, nodes);
		}
		String path = (change instanceof DeleteRequest delete) ? delete.getPath()
				: (change instanceof SetDataRequest set) ? set.getPath() : ((CheckVersionRequest) change).getPath();
		int version = (change instanceof DeleteRequest delete) ? delete.getVersion()
				: (change instanceof SetDataRequest set) ? set.getVersion()
						: ((CheckVersionRequest) change).getVersion();
		Znode znode = this.znodes.get(path);
		if (znode == null) {
			return Code.NONODE;
		}
		if (version != ANY && version != znode.version) {
			return Code.BADVERSION;
		}
		Node before = Objects.requireNonNull(node(path));
		if (change instanceof DeleteRequest) {
			if (znode.created > znode.deleted) {
				return Code.NOTEMPTY;
			}
			Znode above = Objects.requireNonNull(this.znodes.get(Paths.parent(path)));
			above.deleted++;
			undo.push(() -> above.deleted--);
			childChanged(above, undo);
			put(path, null, undo);
			NodeChange last = told.remove(path);
			if (!(last instanceof NodeChange.Created)) {
				told.put(path,
						new NodeChange.Deleted((last instanceof NodeChange.Updated updated) ? updated.before() : before,
								last != null, this.zxid));
			}
			nodes.add(new Node(path, Node.UNKNOWN, null, null));
		}
		else if (change instanceof SetDataRequest set) {
			put(path, znode.written(this.zxid, set.getData()), undo);
			Node after = Objects.requireNonNull(node(path));
			told.put(path, (told.get(path) instanceof NodeChange.Created) ? new NodeChange.Created(after)
					: new NodeChange.Updated(before, after));
			nodes.add(new Node(path, after.czxid(), after.stat(), null));
		}
		else {
			nodes.add(new Node(path, Node.UNKNOWN, null, null));
		}
		return Code.OK;
	}

	private Code create(CreateRequest create, long session, Deque<Runnable> undo, Map<String, NodeChange> told,
			List<Node> nodes) {
		CreateMode mode = CreateMode.fromFlag(create.getFlags(), CreateMode.PERSISTENT);
		String parent = Paths.parent(create.getPath());
		Znode above = this.znodes.get(parent);
		if (above == null) {
			return Code.NONODE;
		}
		String path = mode.isSequential() ? "%s%010d".formatted(create.getPath(), above.created) : create.getPath();
		if (this.znodes.containsKey(path)) {
			return Code.NODEEXISTS;
		}
		above.created++;
		undo.push(() -> above.created--);
		childChanged(above, undo);
		put(path, new Znode(this.zxid, this.zxid, mode.isEphemeral() ? session : 0, create.getData()), undo);
		Node made = Objects.requireNonNull(node(path));
		told.put(path, new NodeChange.Created(made));
		nodes.add(new Node(path, made.czxid(), made.stat(), create.getData()));
		return Code.OK;
	}

	private void put(String path, @Nullable Znode znode, Deque<Runnable> undo) {
		Znode before = (znode != null) ? this.znodes.put(path, znode) : this.znodes.remove(path);
		undo.push(() -> {
			if (before != null) {
				this.znodes.put(path, before);
			}
			else {
				this.znodes.remove(path);
			}
		});
	}

	private void childChanged(Znode parent, Deque<Runnable> undo) {
		long before = parent.pzxid;
		parent.pzxid = this.zxid;
		undo.push(() -> parent.pzxid = before);
	}

	private static final class Znode {

		private final long czxid;

		private final long mzxid;

		private final long owner;

		private final byte[] data;

		private int version;

		/** How many were ever created below it, which is the number of the next one. */
		private int created;

		private int deleted;

		private long pzxid;

		Znode(long czxid, long mzxid, long owner, byte[] data) {
			this.czxid = czxid;
			this.mzxid = mzxid;
			this.pzxid = czxid;
			this.owner = owner;
			this.data = data;
		}

		Znode written(long zxid, byte[] data) {
			Znode written = new Znode(this.czxid, zxid, this.owner, data);
			written.version = this.version + 1;
			written.created = this.created;
			written.deleted = this.deleted;
			written.pzxid = this.pzxid;
			return written;
		}

		Node node(String path) {
			return new Node(path, this.czxid,
					new Stat(this.czxid, this.mzxid, 0, 0, this.version, this.created + this.deleted, 0, this.owner,
							this.data.length, this.created - this.deleted, this.pzxid),
					this.data);
		}

	}

}
