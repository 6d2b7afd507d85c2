package io.roster.registry.ensemble.backup;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.roster.coordination.Snapshot;
import io.roster.coordination.znode.SeparateSession;
import io.roster.registry.access.acl.AclProperties.Team;
import io.roster.registry.ensemble.backup.ZnodeReads.Content;
import io.roster.registry.ensemble.backup.ZnodeReads.Head;
import io.roster.registry.instances.registration.CheckedInstances;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.zookeeper.KeeperException;

/**
 * Copies all non-ephemeral znodes of an ensemble into a snapshot.
 * <p>
 * The copy as a whole is not atomic. But what Roster writes in one transaction, and a
 * restore brings back, is read at one moment: the values of an application, and an
 * instance with its registration record.
 */
final class EnsembleReader {

	private final SeparateSession session;

	private final ZnodeRoots roots;

	private final SnapshotWriter target;

	private final Set<String> teams = new HashSet<>();

	private final ZnodeReads reads;

	private final Deque<String> unread = new ArrayDeque<>(List.of("/"));

	/** The records and their instances, which are copied last, by the record's path. */
	private final Map<String, List<Head>> registrations = new HashMap<>();

	EnsembleReader(SeparateSession session, ZnodeRoots roots, Snapshot history, SnapshotWriter target) {
		this.session = session;
		this.roots = roots;
		this.target = target;
		this.reads = new ZnodeReads(session, roots, this.teams, history);
	}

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
			copyNextZnodes();
			if (this.unread.isEmpty()) {
				copyRegistrations();
			}
		}
		return this.reads.missing;
	}

	private void copyNextZnodes() throws KeeperException, IOException, InterruptedException {
		List<String> paths = new ArrayList<>();
		while (paths.size() < BlockingReplies.MAX_REQUESTS_IN_FLIGHT && !this.unread.isEmpty()) {
			// Traverse depth-first, to keep the queue of unread paths short.
			paths.add(this.unread.removeLast());
		}
		List<Head> newParents = new ArrayList<>();
		for (List<Head> batch : ZnodeReads.batches(this.reads.readHeads(paths))) {
			for (Content content : this.reads.read(batch)) {
				String record = CheckedInstances.recordOf(this.roots.instances(), content.head().path(),
						content.data());
				if (record != null) {
					this.registrations.computeIfAbsent(record, (_) -> new ArrayList<>()).add(content.head());
				}
				else if (content.hasUnlistedChildren()) {
					newParents.add(content.head());
				}
				else {
					copy(content);
				}
			}
		}
		copyBatches(ZnodeReads.batches(newParents));
	}

	private void copyRegistrations() throws KeeperException, IOException, InterruptedException {
		copyBatches(ZnodeReads.batchesOfGroups(this.registrations.values()));
		this.registrations.clear();
	}

	private void copyBatches(List<List<Head>> batches) throws KeeperException, IOException, InterruptedException {
		for (List<Head> batch : batches) {
			for (Content content : this.reads.read(batch)) {
				copy(content);
			}
		}
	}

	private void copy(Content content) throws KeeperException, IOException, InterruptedException {
		this.target.write(content.toStored());
		if (content.head().path().equals(this.roots.config())) {
			new ConfigReader(this.session, this.reads, this.target, content).copyApplications();
		}
		else {
			this.unread.addAll(content.children());
		}
	}

}
