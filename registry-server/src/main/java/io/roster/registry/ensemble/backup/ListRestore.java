package io.roster.registry.ensemble.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import io.roster.coordination.Node;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.SeparateSession;
import io.roster.coordination.znode.Znodes;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;

/**
 * Deletes what the lists of one application or profile have gained since the backup, so
 * that a restored list is not a mixture of two versions.
 */
@RequiredArgsConstructor
final class ListRestore {

	private final SeparateSession session;

	private final RestoreScope scope;

	private final ApplicationTransaction transaction;

	private final String folder;

	/** Whether each znode of the backup has data, by relative path. */
	private final Map<String, Boolean> saved = new HashMap<>();

	/** The relative paths of the current children, with children before their parents. */
	private final SortedMap<String, List<String>> current = new TreeMap<>(Comparator.reverseOrder());

	void addSaved(StoredZnode znode) {
		if (!znode.path().equals(this.folder)) {
			this.saved.put(relative(znode.path()), znode.size() > 0);
		}
	}

	/** Adds the deletions to the transaction. Blocks while it reads the current lists. */
	void deleteSurplus() throws KeeperException, InterruptedException {
		SavedLists lists = new SavedLists(findSavedValues());
		readBelow(this.folder, lists);
		Set<String> members = new HashSet<>(lists.membersAmong(this.current.keySet()));
		Set<String> deleted = new HashSet<>();
		for (Map.Entry<String, List<String>> znode : this.current.entrySet()) {
			String name = znode.getKey();
			String path = this.folder + "/" + name;
			if (this.saved.containsKey(name) || !this.scope.mayDelete(path)) {
				continue;
			}
			List<String> children = znode.getValue();
			boolean isMember = members.contains(name);
			if (!deleted.containsAll(children)) {
				if (isMember && hasData(path)) {
					this.transaction.add(Op.setData(path, new byte[0], Znodes.ANY_VERSION));
				}
			}
			// A parent without its children would count as an empty value.
			else if (isMember || (!children.isEmpty() && !hasData(path))) {
				this.transaction.add(Op.delete(path, Znodes.ANY_VERSION));
				deleted.add(name);
			}
		}
	}

	/** A znode that has children but no data is not a value. */
	private Set<String> findSavedValues() {
		Set<String> values = new HashSet<>(this.saved.keySet());
		for (String name : this.saved.keySet()) {
			String parent = name.substring(0, Math.max(0, name.lastIndexOf('/')));
			if (!this.saved.getOrDefault(parent, false)) {
				values.remove(parent);
			}
		}
		return values;
	}

	/** Returns the children, and descends only into those that may lead to a list. */
	private List<String> readBelow(String path, SavedLists lists) throws KeeperException, InterruptedException {
		Reply reply = BlockingReplies.requireReply(this.session.znodes().list(path));
		if (!reply.isDone() && reply.outcome() != RequestOutcome.NO_NODE && this.scope.mayDelete(path)) {
			this.transaction.refuse(path, reply);
		}
		List<String> children = new ArrayList<>();
		for (Node child : reply.nodes()) {
			String name = relative(child.path());
			children.add(name);
			if (lists.mayCover(name)) {
				this.current.put(name, readBelow(child.path(), lists));
			}
		}
		return children;
	}

	private boolean hasData(String path) throws KeeperException, InterruptedException {
		Reply reply = BlockingReplies.requireReply(this.session.stat(path));
		return reply.isDone() && Objects.requireNonNull(reply.node().stat()).getDataLength() > 0;
	}

	private String relative(String path) {
		return path.substring(this.folder.length() + 1);
	}

}
