package io.roster.registry.ensemble.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import io.roster.coordination.Node;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.acl.AclPlan;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.coordination.znode.SeparateSession;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceParser;
import io.roster.discovery.NodeName;
import io.roster.locks.queue.FencingFloor;
import io.roster.registry.instances.registration.CheckedInstances;
import io.roster.registry.shared.Fingerprint;
import io.roster.registry.shared.ZnodeRoots;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * A single restore of a verified backup. Restores the znodes, their sequence counters and
 * the instances with health checks. Znodes that were created after the backup are kept,
 * unless they belong to a restored list. An interrupted restore can be repeated.
 */
@RequiredArgsConstructor
final class Restore {

	private static final int PAIRS_PER_TRANSACTION = 500;

	/** Advancing a sequence counter further would take minutes. */
	private static final int MAX_SEQUENCE_GAP = 2_000_000;

	private final SeparateSession session;

	private final ZnodeRoots roots;

	private final BackupSurvey survey;

	private final RestoreWrites writes;

	/**
	 * Returns whether the backup comes from a different ensemble, that is, whether it has
	 * top-level znodes and none of them exists here with the same creation transaction
	 * and time.
	 */
	boolean isFromAnotherEnsemble() throws KeeperException, InterruptedException {
		for (StoredZnode top : this.survey.topLevelZnodes) {
			Reply reply = BlockingReplies.requireReply(this.session.stat(top.path()));
			Stat current = reply.isDone() ? reply.node().stat() : null;
			if (current != null && top.isSameZnode(current)) {
				return false;
			}
		}
		return !this.survey.topLevelZnodes.isEmpty();
	}

	/**
	 * Leaves out each tree of another program that still exists, because that program
	 * relies on its current data. Must be called before the first write.
	 * @param applicationRoots the further roots that belong to Roster's applications
	 */
	void leaveOutForeignTrees(List<String> applicationRoots) throws KeeperException, InterruptedException {
		RestoreScope scope = this.survey.scope;
		Set<String> ownRoots = new HashSet<>(applicationRoots);
		// lock-service may have another root than this server knows.
		this.survey.floors.forEach((root, floor) -> {
			if (!floor.equals(FencingFloor.NONE)) {
				ownRoots.add(root);
			}
		});
		Reply configFolders = BlockingReplies.requireReply(this.session.znodes().list(this.roots.config()));
		List<ACL> configAcl = new ArrayList<>();
		BlockingReplies.requireReply(this.session.znodes().readAcl(this.roots.config(), configAcl::addAll));
		boolean isConfigClosed = AclPlan.of(this.session.znodes().access()).isClosed(configAcl);
		scope.shareEnsemble(ownRoots, configFolders.nodes().stream().map(Node::path).toList(), isConfigClosed);
		Set<String> trees = new HashSet<>();
		this.survey.read((znode) -> {
			String tree = scope.unselectedForeignTree(znode.path());
			if (tree != null && scope.includes(znode)) {
				trees.add(tree);
			}
		});
		for (String tree : trees) {
			if (BlockingReplies.requireReply(this.session.stat(tree)).outcome() != RequestOutcome.NO_NODE) {
				scope.leaveOut(tree);
			}
		}
	}

	/**
	 * Records each tree that is left out although it has lost data as refused, which
	 * clients treat as a failure. Must be called before the first write.
	 */
	void refuseLostTrees() throws KeeperException, InterruptedException {
		for (String tree : new LostTrees(this.session, this.survey, isFromAnotherEnsemble()).find()) {
			this.writes.recordRefusal(tree, "it seems to have lost data, but another program may be using it. "
					+ "If its data is missing, stop that program, and run: roster restore FILE " + quoteForShell(tree));
		}
	}

	private static String quoteForShell(String path) {
		if (path.matches("[\\w/.-]+")) {
			return path;
		}
		return "'" + path.replace("'", "'\\''") + "'";
	}

	/**
	 * Creates or overwrites the znodes in scope, then advances their sequence counters
	 * and sets their final ACLs, and finally restores the instances with health checks. A
	 * refused write is recorded, and the restore continues. A dry run only records what
	 * would change.
	 */
	void run() throws KeeperException, InterruptedException {
		ZnodeRestore restore = new ZnodeRestore(this.session, this.survey.scope, this.writes);
		restoreZnodes(restore);
		this.survey.read((znode) -> {
			if (znode.hasHadChildren() && this.survey.scope.needsSequenceRestored(znode)) {
				advanceSequence(znode);
			}
			if (znode.hasHadChildren() && this.survey.scope.includes(znode)) {
				restore.applyFinalAcl(znode);
			}
		});
		restoreInstances();
	}

	private void restoreZnodes(ZnodeRestore restore) throws KeeperException, InterruptedException {
		try (SavedApplications applications = new SavedApplications()) {
			this.survey.read((znode) -> {
				if (!this.survey.scope.includes(znode)) {
					return;
				}
				String application = this.survey.scope.applicationOf(znode.path());
				if (application != null) {
					applications.add(application, znode);
				}
				else {
					restore.restore(znode);
				}
			});
			restore.awaitAll();
			for (String application : applications.names()) {
				restore.restoreApplication(applications, application);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * ZooKeeper numbers a sequential znode by counting the children ever created below
	 * its parent. After a data loss, it would therefore reuse the numbers in the backup.
	 */
	private void advanceSequence(StoredZnode parent) throws KeeperException, InterruptedException {
		String path = parent.path();
		Reply current = BlockingReplies.requireReply(this.session.stat(path));
		boolean wouldBeCreated = this.writes.isDryRun && current.outcome() == RequestOutcome.NO_NODE;
		if (!current.isDone() && !wouldBeCreated) {
			return;
		}
		int missing = parent.stat().getCversion();
		if (current.isDone()) {
			missing -= StoredZnode.countCreatedChildren(Objects.requireNonNull(current.node().stat()));
		}
		String childPrefix = path.equals("/") ? "/" : path + "/";
		if (missing > MAX_SEQUENCE_GAP) {
			this.writes.recordRefusal(childPrefix + "<sequence>",
					"more than 2,000,000 numbers are missing, and are given again");
			return;
		}
		String child = childPrefix + "roster-restore";
		Op creation = this.session.znodes().createOp(child, new byte[0], ZnodeGrant.PRIVATE, CreateMode.PERSISTENT);
		List<Op> pair = List.of(creation, Op.delete(child, Znodes.ANY_VERSION));
		// A dry run tries only one pair, and none if the parent does not exist yet.
		if (this.writes.isDryRun) {
			int maxPairs = current.isDone() ? 1 : 0;
			missing = Math.min(missing, maxPairs);
		}
		for (int left = missing; left > 0; left -= PAIRS_PER_TRANSACTION) {
			List<Op> pairs = new ArrayList<>();
			Collections.nCopies(Math.min(left, PAIRS_PER_TRANSACTION), pair).forEach(pairs::addAll);
			Reply reply = BlockingReplies.requireReply(this.writes.commit(pairs));
			if (!reply.isDone()) {
				this.writes.recordRefusal(childPrefix + "<sequence>", RestoreWrites.describeFailure(reply));
				return;
			}
		}
	}

	/** No client registers an instance with health checks again. */
	private void restoreInstances() throws KeeperException, InterruptedException {
		List<CheckedInstances.SavedRegistration> saved = this.survey.instances.registrations()
			.stream()
			.filter((each) -> this.survey.scope.isSelected(each.instance().path()))
			.toList();
		if (saved.isEmpty()) {
			return;
		}
		Set<String> registeredEndpoints = readEndpointKeys(
				saved.stream().map((each) -> each.instance().name()).collect(Collectors.toSet()));
		for (CheckedInstances.SavedRegistration each : saved) {
			if (registeredEndpoints.contains(endpointKey(each.instance()))
					|| BlockingReplies.requireReply(this.session.stat(each.recordPath())).isDone()) {
				continue;
			}
			String path = each.instance().path();
			if (!this.writes.isDryRun) {
				BlockingReplies
					.requireReply(this.session.znodes().ensure(CheckedInstances.RECORDS, ZnodeGrant.PRIVATE));
			}
			boolean isNameTaken = BlockingReplies.requireReply(this.session.stat(path)).isDone();
			List<Op> creation = each.createOps(this.session.znodes(), isNameTaken);
			this.writes.recordResult(this.writes.created, path,
					BlockingReplies.requireReply(this.writes.commitBelowRestored(creation)));
		}
	}

	private Set<String> readEndpointKeys(Set<String> services) throws KeeperException, InterruptedException {
		InstanceParser parser = new InstanceParser(this.roots.instances(), null);
		Set<String> endpoints = new HashSet<>();
		for (Node node : BlockingReplies.requireReply(this.session.znodes().list(this.roots.instances())).nodes()) {
			if (services.contains(NodeName.parse(node.name()).service())) {
				for (Node read : BlockingReplies.requireReply(this.session.znodes().read(node.path())).nodes()) {
					parser.parse(read).ifPresent((instance) -> endpoints.add(endpointKey(instance)));
				}
			}
		}
		return endpoints;
	}

	private static String endpointKey(Instance instance) {
		return instance.name() + " " + instance.address() + " " + instance.port();
	}

	/**
	 * Returns the report of this restore: the backup's statistics, the created, changed,
	 * deleted and refused znodes, and the paths of other installations and foreign trees
	 * in the backup, which are not restored. Both flags are only copied into the report.
	 */
	RestoreView toView(boolean isOtherEnsemble, boolean areTokensRaised) {
		// Only what is written counts. A refused path of the tokens has the time in it.
		Fingerprint fingerprint = new Fingerprint().add(this.survey.lastZxid + " " + areTokensRaised)
			.add(this.writes.created.fingerprint())
			.add(this.writes.changed.fingerprint())
			.add(this.writes.deleted.fingerprint());
		return new RestoreView(Instant.ofEpochMilli(this.survey.lastChange), this.survey.znodeCount,
				this.writes.created.toView(), this.writes.changed.toView(), this.writes.deleted.toView(),
				this.writes.refused.toView(), this.writes.reasons, this.writes.split, this.survey.scope.installations(),
				this.survey.scope.leftOut(), areTokensRaised, isOtherEnsemble, false, fingerprint.text());
	}

}
