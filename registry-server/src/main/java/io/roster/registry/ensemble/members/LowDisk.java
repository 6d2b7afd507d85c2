package io.roster.registry.ensemble.members;

import java.io.File;
import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

import org.springframework.util.unit.DataSize;

/**
 * A data directory on a disk that is nearly full.
 *
 * @param path the directory
 * @param freeMb the space that this process can still use, in megabytes
 */
record LowDisk(String path, long freeMb) {

	/** The limit of the alert RosterVolumeFull. */
	private static final int LOW_PERCENT = 15;

	/** A large disk has enough room even with a small share. */
	private static final DataSize ENOUGH = DataSize.ofGigabytes(2);

	/** Returns {@code null} if the disk has enough room, or cannot be measured. */
	static @Nullable LowDisk of(Path directory) {
		File file = directory.toFile();
		return of(directory, file.getUsableSpace(), file.getTotalSpace());
	}

	static @Nullable LowDisk of(Path directory, long freeBytes, long totalBytes) {
		long limit = Math.min(totalBytes / 100 * LOW_PERCENT, ENOUGH.toBytes());
		return (freeBytes < limit) ? new LowDisk(directory.toString(), DataSize.ofBytes(freeBytes).toMegabytes())
				: null;
	}

}
