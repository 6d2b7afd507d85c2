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

/** What a restore must know of the whole backup before its first write. */
final class BackupSurvey {

	final RestoreScope scope;

	final CheckedInstances instances;

	/** The znodes directly below the root, without their data. */
	final List<StoredZnode> tops = new ArrayList<>();

	/** The records of the teams, by name. */
	final Map<String, byte[]> teams = new HashMap<>();

	/** By the root of the locks. */
	final Map<String, FencingFloor> floors = new HashMap<>();

	final Path backup;

	private final String top;

	int count;

	long lastChange;

	long lastZxid;

	/** Whether a ZooKeeper server has written the file. */
	boolean isOfServer;

	private BackupSurvey(Path backup, String top, ZnodeRoots roots, @Nullable String chosen) {
		this.backup = backup;
		this.top = top;
		this.scope = new RestoreScope(roots, chosen);
		this.instances = new CheckedInstances(roots.instances());
	}

	/**
	 * Reads a backup to its end, and so checks it.
	 * @param top the path of a team, to see its part as the team does; empty for all
	 */
	static BackupSurvey of(Path backup, String top, ZnodeRoots roots, @Nullable String chosen)
			throws KeeperException, InterruptedException {
		BackupSurvey survey = new BackupSurvey(backup, top, roots, chosen);
		survey.isOfServer = survey.read(survey::learn);
		return survey;
	}

	/** Returns whether a ZooKeeper server has written the file. */
	boolean read(SnapshotReader.Visitor visitor) throws KeeperException, InterruptedException {
		return SnapshotReader.read(this.backup, (znode) -> {
			if ((znode.path() + "/").startsWith(this.top + "/")) {
				String path = znode.path().substring(this.top.length());
				visitor.visit(new StoredZnode(path.isEmpty() ? "/" : path, znode.data(), znode.acl(), znode.stat()));
			}
		});
	}

	private void learn(StoredZnode znode) {
		String path = znode.path();
		StatPersisted stat = znode.stat();
		this.scope.learn(znode);
		this.count++;
		this.lastChange = Math.max(this.lastChange, stat.getMtime());
		this.lastZxid = Math.max(this.lastZxid, Math.max(stat.getMzxid(), stat.getPzxid()));
		if (znode.stays() && znode.data() != null) {
			this.instances.take(path, znode.data(), stat.getCzxid());
		}
		if (path.startsWith(ZnodeRoots.TEAMS + "/") && znode.data() != null) {
			this.teams.put(path.substring(ZnodeRoots.TEAMS.length() + 1), znode.data());
		}
		// The names of a floor begin with a space.
		int floor = path.indexOf("/ ");
		if (floor > 0) {
			this.floors.merge(path.substring(0, floor), FencingFloor.NONE.with(path.substring(floor + 1)),
					FencingFloor::atLeast);
		}
		if (path.lastIndexOf('/') == 0 && stat.getCzxid() != 0) {
			this.tops.add(new StoredZnode(path, null, List.of(), stat));
		}
	}

}
