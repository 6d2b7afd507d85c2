package io.roster.registry.backup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;

import io.roster.locks.queue.FencingFloor;
import io.roster.registry.ZnodeRoots;
import io.roster.registry.instance.CheckedInstances;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.StatPersisted;

/** What a restore must know of the whole backup before its first write. */
final class BackupSurvey {

	final RestoreScope scope;

	final CheckedInstances instances;

	/** The znodes directly below the root, without their data. */
	final List<StoredZnode> tops = new ArrayList<>();

	private final String locks;

	FencingFloor floor = FencingFloor.NONE;

	int count;

	long lastChange;

	long lastZxid;

	/** Whether a ZooKeeper server has written the file. */
	boolean isOfServer;

	private BackupSurvey(ZnodeRoots roots, RestoreScope scope) {
		this.scope = scope;
		this.instances = new CheckedInstances(roots.instances());
		this.locks = roots.locks() + "/";
	}

	/** Reads a backup to its end, and so checks it. */
	static BackupSurvey of(Path backup, ZnodeRoots roots, RestoreScope scope)
			throws KeeperException, TimeoutException, InterruptedException {
		BackupSurvey survey = new BackupSurvey(roots, scope);
		survey.isOfServer = SnapshotReader.read(backup, survey::learn);
		scope.requireChosen();
		return survey;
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
		if (path.startsWith(this.locks)) {
			this.floor = this.floor.with(path.substring(this.locks.length()));
		}
		if (path.lastIndexOf('/') == 0 && stat.getCzxid() != 0) {
			this.tops.add(new StoredZnode(path, null, List.of(), stat));
		}
	}

}
