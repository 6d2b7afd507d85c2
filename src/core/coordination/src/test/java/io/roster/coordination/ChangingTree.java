package io.roster.coordination;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;

import io.roster.coordination.path.Paths;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.data.Stat;

/**
 * Changes a tree in ZooKeeper at random, and records its state after each transaction.
 * There are few names, so that deleted nodes are soon created again. One thread at a time
 * may change the tree.
 */
final class ChangingTree {

	/** The children of the root. They are written, but never deleted. */
	static final List<String> PARTS = List.of("a", "b", "c");

	private final NavigableMap<Long, Map<String, Stat>> statesByZxid = new ConcurrentSkipListMap<>();

	private final Map<String, Stat> nodes = new HashMap<>();

	private final CuratorFramework client;

	private final String root;

	private final Random random;

	ChangingTree(CuratorFramework client, String root, long seed) throws Exception {
		this.client = client;
		this.root = root;
		this.random = new Random(seed);
		create(root);
		for (String part : PARTS) {
			create(Paths.child(root, part));
		}
		change(30);
	}

	String root() {
		return this.root;
	}

	long lastZxid() {
		return this.statesByZxid.lastKey();
	}

	Map<String, Stat> stateAt(long zxid) {
		return Objects.requireNonNull(this.statesByZxid.get(zxid), () -> "no transaction has the zxid " + zxid);
	}

	/**
	 * Returns whether the node was deleted between the two transactions, or by the next
	 * one, whose event can reach a mirror before it is recorded here.
	 */
	boolean isDeleted(String path, long fromZxid, long toZxid) {
		long nextZxid = Objects.requireNonNullElse(this.statesByZxid.higherKey(toZxid), toZxid);
		return this.statesByZxid.subMap(fromZxid, true, nextZxid, true)
			.values()
			.stream()
			.anyMatch((state) -> !state.containsKey(path));
	}

	void change(int times) {
		try {
			for (int i = 0; i < times; i++) {
				change(choosePath());
			}
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	private String choosePath() {
		String path = Paths.child(this.root, PARTS.get(this.random.nextInt(PARTS.size())));
		if (this.random.nextInt(10) > 0) {
			path += "/n" + this.random.nextInt(8);
			if (this.nodes.containsKey(path) && this.random.nextBoolean()) {
				path += "/leaf";
			}
		}
		return path;
	}

	private void change(String path) throws Exception {
		Stat stat = this.nodes.get(path);
		boolean mustStay = Paths.parent(path).equals(this.root) || this.nodes.containsKey(path + "/leaf");
		if (stat == null) {
			create(path);
		}
		else if (mustStay || this.random.nextBoolean()) {
			record(path, this.client.setData().forPath(path, dataOf(stat.getVersion() + 1)));
		}
		else {
			this.client.delete().forPath(path);
			this.nodes.remove(path);
			recordState(this.client.checkExists().forPath(Paths.parent(path)).getPzxid());
		}
	}

	private void create(String path) throws Exception {
		Stat stat = new Stat();
		this.client.create().storingStatIn(stat).forPath(path, dataOf(0));
		record(path, stat);
	}

	private void record(String path, Stat stat) {
		this.nodes.put(path, stat);
		recordState(stat.getMzxid());
	}

	private void recordState(long zxid) {
		this.statesByZxid.put(zxid, Map.copyOf(this.nodes));
	}

	static byte[] dataOf(int version) {
		return Expect.bytes("version " + version);
	}

}
