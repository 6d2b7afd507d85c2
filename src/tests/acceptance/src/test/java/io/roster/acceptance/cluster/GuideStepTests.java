package io.roster.acceptance.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks without a cluster that the cluster tests find their commands in the manual. */
class GuideStepTests {

	@ParameterizedTest
	@EnumSource
	void theManualHasTheCommands(GuideStep step) {
		assertThat(step.commands()).isNotBlank();
	}

	@Test
	void clusterTestsReadTheManualOnlyThroughGuideStep() throws IOException {
		Path folder = Repository.root().resolve("src/tests/acceptance/src/test/java/io/roster/acceptance/cluster");
		Set<String> allowed = Set.of("PageCommands.java", "GuideStep.java", "GuideStepTests.java");
		try (Stream<Path> files = Files.walk(folder)) {
			assertThat(files.filter(Files::isRegularFile))
				.filteredOn((file) -> !allowed.contains(file.getFileName().toString()))
				.isNotEmpty()
				.allSatisfy((file) -> assertThat(file).content().doesNotContain("PageCommands", "src/docs"));
		}
	}

}
