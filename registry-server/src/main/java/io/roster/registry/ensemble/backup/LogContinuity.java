package io.roster.registry.ensemble.backup;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

import org.apache.zookeeper.server.persistence.Util;
import org.apache.zookeeper.server.util.ZxidUtils;

/**
 * Detects missing transactions while a member's log is replayed. Each epoch numbers its
 * transactions from 1, and an epoch may have none. Nothing marks the end of an epoch, so
 * only the name of a snapshot can show that its last transactions are missing.
 */
final class LogContinuity {

	private final Set<Long> unseenSnapshotZxids = new HashSet<>();

	private long lastZxid;

	private boolean hasSkipped;

	LogContinuity(Collection<String> fileNames) {
		for (String name : fileNames) {
			long zxid = Util.getZxidFromName(name, "snapshot");
			// The counter 0 is the start of an epoch, and not a transaction.
			if (zxid > 0 && ZxidUtils.getCounterFromZxid(zxid) > 0) {
				this.unseenSnapshotZxids.add(zxid);
			}
		}
	}

	void recordTransaction(long loadedSnapshotZxid, long zxid) {
		long epochStart = ZxidUtils.makeZxid(ZxidUtils.getEpochFromZxid(zxid), 0);
		long previous = Math.max(this.lastZxid, Math.max(loadedSnapshotZxid, epochStart));
		this.hasSkipped |= zxid > previous + 1;
		this.lastZxid = Math.max(previous, zxid);
		this.unseenSnapshotZxids.remove(zxid);
	}

	boolean hasGapAfter(long loadedSnapshotZxid) {
		return this.hasSkipped || this.unseenSnapshotZxids.stream().anyMatch((zxid) -> zxid > loadedSnapshotZxid);
	}

}
