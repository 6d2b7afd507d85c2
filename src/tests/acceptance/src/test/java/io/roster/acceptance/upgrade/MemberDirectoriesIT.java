package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build opens the data directories of the embedded members of each release. */
@Tag("upgrade")
@Tag("compatibility")
class MemberDirectoriesIT {

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path temporary;

	static List<Release> releases() {
		return Release.withTestedData();
	}

	@ParameterizedTest
	@MethodSource("releases")
	void threeMembersKeepAllWritesAndTokensRise(Release release) throws IOException {
		open(release, MemberDirectories.THREE_MEMBERS);
	}

	@ParameterizedTest
	@MethodSource("releases")
	@Tag("variant")
	void aSingleMachineKeepsAllWritesAndTokensRise(Release release) throws IOException {
		open(release, MemberDirectories.ALONE);
		open(release, MemberDirectories.ONE_MEMBER);
	}

	private void open(Release release, MemberDirectories kind) throws IOException {
		Path root = this.temporary.resolve(kind.name());
		Archive.unpack(release.folder().resolve(MemberDirectories.ARCHIVE), root);
		kind.open(Build.present().jar("src/server"), root, this.temporary);
	}

}
