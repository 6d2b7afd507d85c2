package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.roster.acceptance.JavaApi;
import io.roster.acceptance.Repository;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.incompatible.IncompatibleErrorOutput;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application that uses the {@link JavaApi} of the last release compiles and runs with
 * this build's libraries. An intended break needs a line in corrections.txt: {@code api},
 * and japicmp's filter for the type or the member, such as
 * {@code api io.roster.locks.client.HeldLock#isHeld()}.
 */
@Tag("upgrade")
@Tag("compatibility")
class ApiCompatibilityIT {

	private static final String CORRECTION = "api ";

	private static Set<String> releasedTypes;

	private static List<String> intendedBreaks;

	@BeforeAll
	static void readTheLastRelease() throws IOException {
		releasedTypes = ReleasedApi.types();
		intendedBreaks = Files.readAllLines(Repository.root().resolve("src/release/corrections.txt"))
			.stream()
			.filter((line) -> line.startsWith(CORRECTION))
			.map((line) -> line.substring(CORRECTION.length()))
			.toList();
	}

	@Test
	void noTypeLeavesTheList() throws IOException {
		assertThat(releasedTypes).filteredOn((type) -> !intendedBreaks.contains(type))
			.isSubsetOf(JavaApi.types(Repository.root()));
	}

	@Test
	void noChangeBreaksApplications() {
		Options options = Options.newDefault();
		options.setErrorOnBinaryIncompatibility(true);
		options.setErrorOnSourceIncompatibility(true);
		options.setIgnoreMissingClasses(true);
		releasedTypes.forEach((type) -> options.addIncludeFromArgument(Optional.of(type), true));
		intendedBreaks.forEach((filter) -> options.addExcludeFromArgument(Optional.of(filter), true));
		JarArchiveComparator comparator = new JarArchiveComparator(JarArchiveComparatorOptions.of(options));
		JApiCmpArchive released = new JApiCmpArchive(ReleasedApi.classes().toFile(), Release.last().name());
		// All libraries together, because a class may move from one to another.
		List<JApiClass> compared = comparator.compare(List.of(released), presentArchives());
		// Removes the members that are neither public nor protected.
		new OutputFilter(options).filter(compared);
		assertThat(compared).map(JApiClass::getFullyQualifiedName).contains("io.roster.locks.spring.WithLock$IfBusy");
		new IncompatibleErrorOutput(options, compared, comparator).generate();
	}

	private static List<JApiCmpArchive> presentArchives() {
		return JavaApi.MODULES.stream()
			.map((module) -> new JApiCmpArchive(Repository.jar(module).toFile(), "present"))
			.toList();
	}

}
