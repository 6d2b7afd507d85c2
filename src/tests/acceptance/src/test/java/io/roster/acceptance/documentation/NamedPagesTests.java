package io.roster.acceptance.documentation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the pages and headings that messages, alerts, the console and the chart name.
 */
class NamedPagesTests {

	private static final String PRODUCT = "(.*/src/main/.*|helm/.*|src/server/src/packages/.*|compose)\\.(java|js|ya?ml|tpl|sh|txt)";

	private static final String PAGE = "(?:how-to|reference|explanation|tutorials)/[a-z.-]+\\.md(?:#[a-z0-9-]+)?";

	/** A page, which may follow the quoted title of one of its sections. */
	private static final Pattern REFERENCE = Pattern
		.compile("(?:\"([^\"\\n]+)\" in (?:Roster's guide |\\{@code )?(?:src/docs/)?)?(" + PAGE + ")");

	/** Between the parts of a Java string, or the lines of a comment. */
	private static final Pattern CONTINUATION = Pattern.compile("(?<!\\\\)\"\\s*\\+\\s*\"|\\n\\s*[*#](?= )");

	private final Path manual = Repository.root().resolve("src/docs");

	@Test
	void everyPageThatTheProductNamesExists() throws IOException {
		List<String> links = new ArrayList<>();
		for (Path file : SourceFiles.in(Repository.root())) {
			if (Repository.name(file).matches(PRODUCT)) {
				String text = CONTINUATION.matcher(Files.readString(file)).replaceAll("").replace("\\\"", "\"");
				links.addAll(REFERENCE.matcher(text).results().map(NamedPagesTests::toLink).toList());
			}
		}
		assertThat(links).contains("how-to/fencing.md#with-jta", "reference/http-api.md#health-checks",
				"how-to/kubernetes-volumes.md#change-the-volumes");
		assertResolve(links);
	}

	/**
	 * Installed programs keep naming these. MonitoringTests checks the alerts' headings.
	 */
	@Test
	void everyPageThatTheLastReleaseNamesExists() {
		assertResolve(List.of("how-to/backup.md", "how-to/existing-zookeeper.md", "how-to/fencing.md#with-jta",
				"how-to/kubernetes.md", "how-to/kubernetes-gateway.md",
				"how-to/kubernetes-tls.md#renew-the-certificates",
				"how-to/kubernetes-upgrade.md#turn-on-the-members-login",
				"how-to/kubernetes-volumes.md#change-the-volumes", "how-to/many-applications.md",
				"how-to/operate.md#an-earlier-holders-transaction-is-still-open", "how-to/recover.md#all-data-is-lost",
				"how-to/secure.md", "how-to/test-applications.md#tests-without-embeddedroster",
				"reference/capacity.md#limits-that-come-suddenly", "reference/http-api.md#health-checks",
				"reference/servers.md#the-time-for-a-snapshot"));
	}

	private static String toLink(MatchResult reference) {
		String title = reference.group(1);
		return (title != null) ? reference.group(2) + "#" + Page.anchor(title) : reference.group(2);
	}

	private void assertResolve(List<String> links) {
		Page index = Page.read(this.manual.resolve("README.md"));
		assertThat(links.stream().flatMap((link) -> index.problem(link).stream())).isEmpty();
	}

}
