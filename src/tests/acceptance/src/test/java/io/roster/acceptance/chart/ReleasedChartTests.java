package io.roster.acceptance.chart;

import java.io.IOException;
import java.nio.file.Path;

import io.roster.acceptance.Repository;
import io.roster.acceptance.upgrade.Release;
import io.roster.http.openapi.ReleasedLines;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * The chart accepts all values of the last release, and keeps what an upgrade must not
 * change.
 */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class ReleasedChartTests {

	private final Path values = Repository.root().resolve("src/release/" + Release.last().name() + "/values.yaml");

	@Test
	void theChartUpgradesAnInstallation() throws IOException {
		ReleasedLines.verify("chart.txt", ChartLines.of(ChartTests.CHART, this.values));
	}

	@Test
	void theChartUpgradesAnInstallationWithTlsAndSignIn() throws IOException {
		ReleasedLines.verify("chart-tls.txt", ChartLines.withTls(ChartTests.CHART, this.values));
	}

}
