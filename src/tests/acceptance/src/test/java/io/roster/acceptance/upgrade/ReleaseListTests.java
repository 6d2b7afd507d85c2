package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class ReleaseListTests {

	private static final List<String> DATA = List.of(DataFolder.ARCHIVE, MemberDirectories.ARCHIVE, DataFolder.BACKUP);

	/** A folder that the list does not name would no longer be tested. */
	@Test
	void eachFolderBelongsToAListedRelease() throws IOException {
		try (Stream<Path> files = Files.list(Repository.root().resolve("src/release"))) {
			assertThat(files.filter((folder) -> Files.exists(folder.resolve(DataFolder.ARCHIVE))))
				.containsExactlyInAnyOrderElementsOf(Release.all().stream().map(Release::folder).toList());
		}
	}

	@Test
	void anEarlierReleaseKeepsItsDataAndNothingElse() {
		List<Release> all = Release.all();
		// The first release could not make backups.
		assertThat(all.get(0).folder().toFile().list()).containsExactlyInAnyOrder(DataFolder.ARCHIVE,
				MemberDirectories.ARCHIVE);
		for (Release release : all.subList(1, all.size() - 1)) {
			assertThat(release.folder().toFile().list()).as(release.name()).containsExactlyInAnyOrderElementsOf(DATA);
		}
		assertThat(Release.last().folder().toFile().list()).containsAll(DATA);
	}

	/** src/release/files.groovy makes the release notes of these sections. */
	@Test
	void theChangelogHasASectionForTheLastReleaseAndForWhatIsUnreleased() throws IOException {
		List<String> sections = Files.readAllLines(Repository.root().resolve("CHANGELOG.md"))
			.stream()
			.filter((line) -> line.startsWith("## "))
			.map((heading) -> heading.split(" ", -1)[1])
			.toList();
		assertThat(sections).doesNotHaveDuplicates().startsWith("Unreleased").contains(Release.last().name());
	}

	@Test
	void everyReleaseHasAnotherNameAndCommit() {
		assertThat(Release.all()).isNotEmpty();
		assertThat(Release.all()).extracting(Release::name).doesNotHaveDuplicates();
		assertThat(Release.all()).extracting(Release::commit).doesNotHaveDuplicates();
	}

}
