package io.roster.ensemble;

import java.io.IOException;
import java.nio.file.Path;

import org.apache.zookeeper.server.PurgeTxnLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directories and retention settings of a member.
 * <p>
 * By default, ZooKeeper never deletes old snapshots or transaction logs
 * ({@code autopurge.purgeInterval} is 0), so an unattended member eventually fills its
 * disk. Roster's default is to purge every hour. Unless purging is disabled, a member
 * also purges when its snapshots and logs exceed 1 GiB.
 *
 * @param dataDir the directory for snapshots and {@code myid}
 * @param dataLogDir the directory for transaction logs, by default {@code dataDir}. A
 * dedicated disk makes writes faster
 * @param snapRetainCount the number of snapshots to keep, along with the logs that follow
 * them; at least 3, which is ZooKeeper's own minimum
 * @param purgeIntervalHours the hours between purges, or 0 to disable purging
 */
public record MemberStorage(Path dataDir, Path dataLogDir, int snapRetainCount, int purgeIntervalHours) {

	static final int DEFAULT_SNAP_RETAIN_COUNT = 3;

	static final int DEFAULT_PURGE_INTERVAL_HOURS = 1;

	private static final String FOLDER = FileTxnSnapLog.version + FileTxnSnapLog.VERSION;

	private static final Logger log = LoggerFactory.getLogger(MemberStorage.class);

	/**
	 * Validates the values, and makes both paths absolute and normalized.
	 * @throws IllegalArgumentException if {@code dataDir} is blank, fewer than three
	 * snapshots are retained, or the purge interval is negative
	 */
	public MemberStorage {
		if (dataDir.toString().isBlank()) {
			throw new IllegalArgumentException("dataDir must name a directory, but is blank");
		}
		if (snapRetainCount < DEFAULT_SNAP_RETAIN_COUNT) {
			throw new IllegalArgumentException(
					"autopurge.snapRetainCount must be at least 3, but is " + snapRetainCount);
		}
		if (purgeIntervalHours < 0) {
			throw new IllegalArgumentException(
					"autopurge.purgeInterval must be 0 (off) or a number of hours, but is " + purgeIntervalHours);
		}
		dataDir = dataDir.toAbsolutePath().normalize();
		dataLogDir = dataLogDir.toAbsolutePath().normalize();
	}

	/**
	 * Creates settings that store everything in one directory, keep three snapshots, and
	 * purge every hour.
	 * @param dataDir the directory, which is created when the member starts
	 * @return the storage settings
	 */
	public static MemberStorage in(Path dataDir) {
		return new MemberStorage(dataDir, dataDir, DEFAULT_SNAP_RETAIN_COUNT, DEFAULT_PURGE_INTERVAL_HOURS);
	}

	/** Returns the folder with ZooKeeper's snapshots and epoch files. */
	Path snapshots() {
		return this.dataDir.resolve(FOLDER);
	}

	/** Returns the folder with ZooKeeper's transaction logs. */
	Path logs() {
		return this.dataLogDir.resolve(FOLDER);
	}

	/** Deletes old snapshots and logs with ZooKeeper's own tool, and logs a failure. */
	void purge() {
		try {
			PurgeTxnLog.purge(this.dataLogDir.toFile(), this.dataDir.toFile(), this.snapRetainCount);
		}
		catch (IOException | RuntimeException ex) {
			log.warn("Old snapshots in {} could not be deleted", this.dataDir, ex);
		}
	}

}
