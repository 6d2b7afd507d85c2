package io.roster.ensemble.admission;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiPredicate;

import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;

/**
 * The znodes by which an installation is recognized.
 *
 * @param root a znode that each installation creates when it first runs, and never
 * deletes
 * @param isCreatedByStart whether the server creates a znode without any user's request,
 * given the path and whether the znode has data
 */
public record InstallationMarks(String root, BiPredicate<String, Boolean> isCreatedByStart) {

	/**
	 * The installation id of data that has no root znode.
	 */
	static final long NO_INSTALLATION = 0;

	private static final String ZOOKEEPERS_OWN = "/zookeeper";

	/**
	 * Returns the identity of an installation: the time at which its root was created, in
	 * milliseconds. ZooKeeper copies this time to all members, and the data of all
	 * releases has it.
	 * @param znodes the data of a member, which is only read
	 * @return the identity, or 0 if there is no root
	 */
	public long installationOf(DataTree znodes) {
		DataNode node = znodes.getNode(this.root);
		if (node == null) {
			return NO_INSTALLATION;
		}
		return statOf(node).getCtime();
	}

	/**
	 * Returns whether the data contains a persistent znode other than those that
	 * ZooKeeper and the server create on startup.
	 */
	boolean isUsed(DataTree znodes) {
		Deque<String> parents = new ArrayDeque<>();
		parents.add("");
		while (!parents.isEmpty()) {
			String parent = parents.remove();
			for (String name : znodes.getNode(parent).getChildren()) {
				String path = parent + "/" + name;
				DataNode node = znodes.getNode(path);
				if (path.equals(ZOOKEEPERS_OWN) || isEphemeral(node)) {
					continue;
				}
				boolean hasData = statOf(node).getDataLength() > 0;
				if (!this.isCreatedByStart.test(path, hasData)) {
					return true;
				}
				parents.add(path);
			}
		}
		return false;
	}

	private static boolean isEphemeral(DataNode node) {
		return statOf(node).getEphemeralOwner() != 0;
	}

	private static Stat statOf(DataNode node) {
		Stat stat = new Stat();
		node.copyStat(stat);
		return stat;
	}

}
