package io.roster.acceptance.machines;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.roster.acceptance.Host;

/** Gives a process a wrong date, with Debian's package libfaketime. */
final class WrongClock {

	private WrongClock() {
	}

	static boolean available() {
		return library().isPresent();
	}

	/** Returns this machine with a shifted date. Elapsed time is measured correctly. */
	static Host host(Duration offset) {
		if (offset.isZero()) {
			return Host.LOOPBACK;
		}
		Path library = library().orElseThrow(() -> new IllegalStateException("Install the package libfaketime."));
		return new Host(Host.LOOPBACK.address(),
				List.of("env", "LD_PRELOAD=" + library, "FAKETIME=%+d".formatted(offset.toSeconds()),
						"FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0", "NO_FAKE_STAT=1"));
	}

	private static Optional<Path> library() {
		try (Stream<Path> architectures = Files.list(Path.of("/usr/lib"))) {
			return architectures.map((folder) -> folder.resolve("faketime/libfaketimeMT.so.1"))
				.filter(Files::exists)
				.findFirst();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
