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

	/**
	 * The percentage of free space below which a disk is nearly full. Matches the
	 * threshold of the alert {@code RosterVolumeFull}.
	 */
	private static final int LOW_PERCENT = 15;

	/**
	 * The amount of free space that is always sufficient, even if it is a small
	 * percentage of a large disk.
	 */
	private static final DataSize ENOUGH = DataSize.ofGigabytes(2);

	/**
	 * Measures the disk of the given directory. Returns {@code null} if the disk has
	 * enough free space or cannot be measured.
	 */
	static @Nullable LowDisk of(Path directory) {
		File file = directory.toFile();
		return of(directory, file.getUsableSpace(), file.getTotalSpace());
	}

	/**
	 * Returns an instance if the free space is below both 15% and 2 GB, and {@code null}
	 * otherwise.
	 */
	static @Nullable LowDisk of(Path directory, long freeBytes, long totalBytes) {
		long limit = Math.min(totalBytes / 100 * LOW_PERCENT, ENOUGH.toBytes());
		if (freeBytes >= limit) {
			return null;
		}
		return new LowDisk(directory.toString(), DataSize.ofBytes(freeBytes).toMegabytes());
	}

}
