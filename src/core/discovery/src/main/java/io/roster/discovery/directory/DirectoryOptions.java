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
 * @param curator a mirror, including data, of Curator's layout
 * ({@code /services/<service>/<id>}), or {@code null} to ignore that layout. Its root
 * need not exist, and may be equal to, above or below the root of the sequential layout.
 * Closing the directory does not close the mirror
 * @param suspectGrace how long instances remain listed as suspects after more than half
 * of the instances of their service disappeared at once; zero disables suspects
 * @param snapshotFile the file that preserves the instance lists across restarts, or
 * {@code null} for none
 * @param ticker the monotonic clock, in nanoseconds
 */
public record DirectoryOptions(@Nullable Mirror curator, Duration suspectGrace, @Nullable Path snapshotFile,
		LongSupplier ticker) {

	/**
	 * The default of {@code suspectGrace}.
	 */
	public static final Duration SUSPECT_GRACE = Duration.ofSeconds(30);

	/**
	 * Checks the grace period, and that the ticker is not {@code null}.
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
	 * Returns a copy of these options with the given mirror of Curator's layout.
	 * @param curator a mirror that includes data, or {@code null} to ignore that layout
	 * @return the new options
	 */
	public DirectoryOptions withCurator(@Nullable Mirror curator) {
		return new DirectoryOptions(curator, this.suspectGrace, this.snapshotFile, this.ticker);
	}

	/**
	 * Returns a copy of these options with the given grace period.
	 * @param suspectGrace how long a suspect remains listed
	 * @return the new options
	 */
	public DirectoryOptions withSuspectGrace(Duration suspectGrace) {
		return new DirectoryOptions(this.curator, suspectGrace, this.snapshotFile, this.ticker);
	}

	/**
	 * Returns a copy of these options with the given snapshot file.
	 * @param snapshotFile the file that preserves the instance lists, or {@code null} for
	 * none
	 * @return the new options
	 */
	public DirectoryOptions withSnapshotFile(@Nullable Path snapshotFile) {
		return new DirectoryOptions(this.curator, this.suspectGrace, snapshotFile, this.ticker);
	}

	/**
	 * Returns a copy of these options with the given clock.
	 * @param ticker the monotonic clock, in nanoseconds
	 * @return the new options
	 */
	public DirectoryOptions withTicker(LongSupplier ticker) {
		return new DirectoryOptions(this.curator, this.suspectGrace, this.snapshotFile, ticker);
	}

}
