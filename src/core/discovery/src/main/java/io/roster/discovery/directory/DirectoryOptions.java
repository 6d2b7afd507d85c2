package io.roster.discovery.directory;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.LongSupplier;

import io.roster.coordination.Mirror;
import org.jspecify.annotations.Nullable;

/**
 * The options of a {@link Directory}. Immutable.
 *
 * @param curator a mirror with data for Curator's layout,
 * {@code /services/<service>/<id>}; {@code null} if the directory does not read this
 * layout. The root of this mirror may be missing. It may be the same as the root of the
 * other mirror, above it or below it. Closing the directory does not close the mirror
 * @param suspectGrace how long instances stay in the list as suspects after more than
 * half of their service disappeared at once. With zero, there are no suspects
 * @param snapshotFile the file that keeps the last lists over a restart; {@code null} for
 * none
 * @param ticker the monotonic clock, in nanoseconds
 */
public record DirectoryOptions(@Nullable Mirror curator, Duration suspectGrace, @Nullable Path snapshotFile,
		LongSupplier ticker) {

	/**
	 * The default of {@code suspectGrace}.
	 */
	public static final Duration SUSPECT_GRACE = Duration.ofSeconds(30);

	/**
	 * Checks the grace period.
	 * @throws IllegalArgumentException if the grace period is negative
	 */
	public DirectoryOptions {
		Objects.requireNonNull(ticker);
		if (suspectGrace.isNegative()) {
			throw new IllegalArgumentException("the grace period must be zero or longer, not " + suspectGrace);
		}
	}

	/**
	 * Returns the default options: the sequential layout alone, a grace period of
	 * {@link #SUSPECT_GRACE}, no snapshot file, and the clock of the JVM.
	 * @return the options
	 */
	public static DirectoryOptions defaults() {
		return new DirectoryOptions(null, SUSPECT_GRACE, null, System::nanoTime);
	}

	/**
	 * Returns the same options with Curator's layout.
	 * @param curator a mirror with data; {@code null} if the directory does not read this
	 * layout
	 * @return the new options
	 */
	public DirectoryOptions withCurator(@Nullable Mirror curator) {
		return new DirectoryOptions(curator, this.suspectGrace, this.snapshotFile, this.ticker);
	}

	/**
	 * Returns the same options with another grace period.
	 * @param suspectGrace how long a suspect stays in the list
	 * @return the new options
	 */
	public DirectoryOptions withSuspectGrace(Duration suspectGrace) {
		return new DirectoryOptions(this.curator, suspectGrace, this.snapshotFile, this.ticker);
	}

	/**
	 * Returns the same options with another snapshot file.
	 * @param snapshotFile the file that keeps the last lists; {@code null} for none
	 * @return the new options
	 */
	public DirectoryOptions withSnapshotFile(@Nullable Path snapshotFile) {
		return new DirectoryOptions(this.curator, this.suspectGrace, snapshotFile, this.ticker);
	}

	/**
	 * Returns the same options with another clock.
	 * @param ticker the monotonic clock, in nanoseconds
	 * @return the new options
	 */
	public DirectoryOptions withTicker(LongSupplier ticker) {
		return new DirectoryOptions(this.curator, this.suspectGrace, this.snapshotFile, ticker);
	}

}
