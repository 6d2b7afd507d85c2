package io.roster.registry.ensemble.backup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.roster.locks.queue.FencingFloor;
import io.roster.registry.instances.registration.CheckedInstances;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.StatPersisted;
import org.jspecify.annotations.Nullable;

/**
 * The information about a whole backup that a restore needs before its first write.
 */
final class BackupSurvey {

	final RestoreScope scope;

	/**
	 * The instances with health checks that the backup contains.
	 */
	final CheckedInstances instances;

	/**
	 * The znodes directly below the root, except for ZooKeeper's built-in ones, without
	 * their data and ACLs.
	 */
	final List<StoredZnode> topLevelZnodes = new ArrayList<>();

	/** The records of the teams, by name. */
	final Map<String, byte[]> teams = new HashMap<>();

	/**
	 * The fencing token floors in the backup, keyed by the root path of their locks. A
	 * floor is the stored lower bound for new tokens.
	 */
	final Map<String, FencingFloor> floors = new HashMap<>();

	final Path backup;

	/**
	 * The path of the team whose part of the backup is read, or empty for the whole
	 * backup.
	 */
	private final String chroot;

	int znodeCount;

	/**
	 * The latest modification time of any znode, in milliseconds since the epoch.
	 */
	long lastChange;

	long lastZxid;

	/**
	 * Whether the file was written by a ZooKeeper server rather than by Roster.
	 */
	boolean isServerSnapshot;

	private BackupSurvey(Path backup, String chroot, ZnodeRoots roots, @Nullable String selectedPath) {
		this.backup = backup;
		this.chroot = chroot;
		this.scope = new RestoreScope(roots, selectedPath);
		this.instances = new CheckedInstances(roots.instances());
	}

	/**
	 * Reads the given backup to its end, which also verifies that the file is intact.
	 * @param chroot the path of a team, to read its subtree with paths relative to the
	 * team's chroot, or empty to read the whole backup
	 * @param selectedPath the root of the subtree to restore, or {@code null} to restore
	 * everything
	 */
	static BackupSurvey of(Path backup, String chroot, ZnodeRoots roots, @Nullable String selectedPath)
			throws KeeperException, InterruptedException {
		BackupSurvey survey = new BackupSurvey(backup, chroot, roots, selectedPath);
		survey.isServerSnapshot = survey.read(survey::inspect);
		return survey;
	}

	/**
	 * Reads the backup and passes each znode at or below the chroot to the visitor, with
	 * its path relative to the chroot.
	 * @return whether the file was written by a ZooKeeper server
	 */
	boolean read(SnapshotReader.Visitor visitor) throws KeeperException, InterruptedException {
		return SnapshotReader.read(this.backup, (znode) -> {
			if ((znode.path() + "/").startsWith(this.chroot + "/")) {
				String path = znode.path().substring(this.chroot.length());
				if (path.isEmpty()) {
					path = "/";
				}
				visitor.visit(new StoredZnode(path, znode.data(), znode.acl(), znode.stat()));
			}
		});
	}

	private void inspect(StoredZnode znode) {
		String path = znode.path();
		StatPersisted stat = znode.stat();
		this.scope.inspect(znode);
		this.znodeCount++;
		this.lastChange = Math.max(this.lastChange, stat.getMtime());
		this.lastZxid = Math.max(this.lastZxid, Math.max(stat.getMzxid(), stat.getPzxid()));
		if (znode.isPersistent() && znode.data() != null) {
			this.instances.collect(path, znode.data(), stat.getCzxid());
		}
		if (path.startsWith(ZnodeRoots.TEAMS + "/") && znode.data() != null) {
			this.teams.put(path.substring(ZnodeRoots.TEAMS.length() + 1), znode.data());
		}
		// The names of the znodes that store a fencing token floor begin with a space.
		int floor = path.indexOf("/ ");
		if (floor > 0) {
			this.floors.merge(path.substring(0, floor), FencingFloor.NONE.with(path.substring(floor + 1)),
					FencingFloor::atLeast);
		}
		if (path.lastIndexOf('/') == 0 && stat.getCzxid() != 0) {
			this.topLevelZnodes.add(new StoredZnode(path, null, List.of(), stat));
		}
	}

}
