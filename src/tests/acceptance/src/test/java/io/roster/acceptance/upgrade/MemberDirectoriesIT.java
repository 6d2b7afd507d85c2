package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** This build opens the data directories of the embedded members of each release. */
@Tag("upgrade")
@Tag("compatibility")
class MemberDirectoriesIT {

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path temporary;

	static Stream<Arguments> installations() {
		return Release.withTestedData()
			.stream()
			.flatMap((release) -> Stream.of(MemberDirectories.values()).map((kind) -> Arguments.of(release, kind)));
	}

	@ParameterizedTest
	@MethodSource("installations")
	void allWritesAreThereAndTokensRise(Release release, MemberDirectories kind) throws IOException {
		Path root = this.temporary.resolve("members");
		Archive.unpack(release.folder().resolve(MemberDirectories.ARCHIVE), root);
		kind.open(Build.present().jar("src/server"), root, this.temporary);
	}

}
