package io.roster.command.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ConfigRepositoryTests {

	@TempDir
	Path folder;

	@Test
	void aHyphenBeginsAProfileOnlyAfterTheNameOfAnotherFile() throws IOException {
		create("api-gateway.yml", "api-gateway-eu-west.properties", "application-dev.yaml", "README.md", ".git/config",
				".gitlab-ci.yml", "compose.yml");
		ConfigRepository repository = excluding("compose.yml");
		assertThat(contexts(repository)).containsExactly("api-gateway,", "api-gateway,eu-west", "application,dev");
		assertThat(repository.applications()).containsExactly("application", "api-gateway");
		assertThat(repository.warnings()).isEmpty();
	}

	@Test
	void anExcludedNameMustMatchAFileOrAFolder() throws IOException {
		create("orders.yml", "orders-prod.yml", ".gitlab-ci.yml", "eu/orders-eu.yml");
		assertThat(contexts(excluding("orders-prod.yml", ".gitlab-ci.yml", "eu/", "eu/orders-eu.yml")))
			.containsExactly("orders,");
		assertThatThrownBy(() -> excluding("orders-prod.yml", "orders-prod.yaml"))
			.hasMessage("--exclude has 'orders-prod.yaml', but no file has this name");
		assertThatThrownBy(() -> excluding("*-prod.yml")).hasMessageContaining("--exclude has '*-prod.yml'");
	}

	@Test
	void anExcludedPathMayLieDeepInASubfolder() throws IOException {
		create("orders.yml", ".github/workflows/ci.yml", "docs/notes.txt", "deploy/base/pod.yml");
		assertThat(contexts(excluding(".github/workflows/ci.yml", "docs/notes.txt", "deploy/base",
				this.folder.resolve("deploy/base/pod.yml").toString())))
			.containsExactly("orders,");
		assertThatThrownBy(() -> excluding("deploy/base/pod.yaml")).hasMessageContaining("no file has this name");
		// This path exists, but would not keep the file from being read.
		assertThatThrownBy(() -> excluding("docs/../orders.yml")).hasMessageContaining("--exclude has");
	}

	@Test
	void ambiguousNamesCanBeCorrected() throws IOException {
		create("bikes-dev.yml", "orders.yml", "orders-api.yml", "orders-api-dev.yml");
		assertThat(read().warnings()).singleElement().asString().endsWith("--application-names bikes");
		assertThat(contexts(read("bikes", "orders-api"))).containsExactly("bikes,dev", "orders,", "orders-api,",
				"orders-api,dev");
		assertThatThrownBy(() -> read("typo")).hasMessageContaining("'typo'");
	}

	@Test
	void subfoldersAreReadOnlyIfTheyAreNamed() throws IOException {
		create("billing/orders.yml");
		assertThatThrownBy(this::read).hasMessageContaining("there is no .yml");
		create("orders.yml");
		assertThat(read().warnings()).singleElement().asString().endsWith("billing");
		List<Path> both = List.of(this.folder, this.folder.resolve("billing"));
		assertThatThrownBy(() -> new ConfigRepository(both, List.of(), List.of()))
			.hasMessageContaining("the same name");
	}

	@Test
	void oneWarningNamesAllFilesThatAreNotRead() throws IOException {
		create("orders.yaml", "billing", "license", "user.json", "README", "LICENSE.txt", "CHANGELOG.md", ".gitignore");
		assertThat(read().warnings()).singleElement()
			.asString()
			.endsWith("were not read: %s, %s, %s".formatted(this.folder.resolve("billing"),
					this.folder.resolve("license"), this.folder.resolve("user.json")));
		List<String> excluded = List.of("billing", "license", "user.json");
		assertThat(new ConfigRepository(List.of(this.folder), excluded, List.of()).warnings()).isEmpty();
	}

	@Test
	void aFailureForAMissingFileNamesTheFilesThatAreNotRead() throws IOException {
		create("billing");
		String skipped = "were not read: " + this.folder.resolve("billing");
		assertThatThrownBy(this::read).hasMessageContaining("there is no .yml").hasMessageEndingWith(skipped);
		create("orders.yaml");
		assertThatThrownBy(() -> read("billing")).hasMessageContaining("'billing'").hasMessageEndingWith(skipped);
	}

	@Test
	void aProfileThatEndsLikeAnotherProfileIsDoubtful() throws IOException {
		create("orders.yaml", "orders-dev.yaml", "orders-eu-west.yaml", "orders-api-dev.yaml");
		assertThat(read("orders").doubtfulProfiles()).containsExactly("orders-api-dev.yaml is taken as the profile "
				+ "api-dev of orders. If orders-api is an application, add: --application-names orders-api");
		assertThat(read("orders", "orders-api").doubtfulProfiles()).isEmpty();
	}

	private void create(String... names) throws IOException {
		for (String name : names) {
			Path file = this.folder.resolve(name);
			Files.createDirectories(file.getParent());
			Files.createFile(file);
		}
	}

	private ConfigRepository read(String... names) {
		return new ConfigRepository(List.of(this.folder), List.of(), List.of(names));
	}

	private ConfigRepository excluding(String... files) {
		return new ConfigRepository(List.of(this.folder), List.of(files), List.of());
	}

	private static List<String> contexts(ConfigRepository repository) {
		return repository.entries().stream().map((entry) -> entry.application() + "," + entry.profile()).toList();
	}

}
