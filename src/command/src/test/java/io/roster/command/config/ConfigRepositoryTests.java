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
	void hiddenAndExcludedFilesAndDocumentsAreNotRead() throws IOException {
		create("api-gateway.yml", "api-gateway-qa.properties", "application-dev.yaml", "README.md", ".git/config",
				".gitlab-ci.yml", "compose.yml");
		ConfigRepository repository = excluding("compose.yml");
		assertThat(contexts(repository)).containsExactly("api-gateway,", "api-gateway,qa", "application,dev");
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
	void theRefusalShowsHowToDeclareEachName() throws IOException {
		create("orders.yml", "orders-api-dev.yml", "orders-eu.properties");
		Path names = this.folder.resolve(".application-names");
		assertThat(read().ambiguities()).containsExactly(
				"orders-api-dev.yml: if orders-api is an application, add the line 'orders-api' to " + names
						+ ", or always pass --application-names orders-api",
				"orders-api-dev.yml: if api-dev is a profile of orders, add the line 'spring.config.activate.on-profile: api-dev' to this file",
				"orders-eu.properties: if orders-eu is an application, add the line 'orders-eu' to " + names
						+ ", or always pass --application-names orders-eu",
				"orders-eu.properties: if eu is a profile of orders, add the line 'spring.config.activate.on-profile=eu' to this file");
		Files.writeString(names, "# Not profiles\r\n\r\norders-api\r\n");
		Files.writeString(this.folder.resolve("orders-eu.properties"), "spring.config.activate.on-profile=eu");
		assertThat(contexts(read())).containsExactly("orders,", "orders-api,dev", "orders,eu");
	}

	@Test
	void aDeclaredApplicationNeedsAFile() throws IOException {
		create("orders.yml");
		assertThatThrownBy(() -> read("typo")).hasMessageStartingWith("--application-names has 'typo'");
		Files.writeString(this.folder.resolve(".application-names"), "typo");
		assertThatThrownBy(this::read).hasMessageContaining(".application-names has 'typo'");
	}

	@Test
	void excludingAFileChangesNoOtherName() throws IOException {
		create("billing-staging.yml", "billing-prod.yml", "billing-us.yml");
		assertThat(contexts(excluding("billing-prod.yml", "billing-us.yml"))).containsExactly("billing,staging");
	}

	@Test
	void onlyNamedSubfoldersAreEvidence() throws IOException {
		create("orders.yml", "orders-eu.yml", "shared/application-eu.yml");
		assertThat(read().ambiguities()).last().asString().contains("if eu is a profile of orders");
		assertThat(contexts(read(List.of(this.folder, this.folder.resolve("shared")), List.of(), List.of())))
			.containsExactly("application,eu", "orders,", "orders,eu");
	}

	@Test
	void subfoldersAreReadOnlyIfTheyAreNamed() throws IOException {
		create("billing/orders.yml");
		assertThatThrownBy(this::read).hasMessageContaining("there is no .yml");
		create("orders.yml");
		assertThat(read().warnings()).singleElement().asString().endsWith("billing");
		List<Path> both = List.of(this.folder, this.folder.resolve("billing"));
		assertThatThrownBy(() -> read(both, List.of(), List.of())).hasMessageContaining("the same name");
	}

	@Test
	void oneWarningNamesAllFilesThatAreNotRead() throws IOException {
		create("orders.yaml", "billing", "license", "user.json", "README", "LICENSE.txt", "CHANGELOG.md", ".gitignore");
		assertThat(read().warnings()).singleElement()
			.asString()
			.endsWith("were not read: %s, %s, %s".formatted(this.folder.resolve("billing"),
					this.folder.resolve("license"), this.folder.resolve("user.json")));
		List<String> excluded = List.of("billing", "license", "user.json");
		assertThat(read(List.of(this.folder), excluded, List.of()).warnings()).isEmpty();
	}

	@Test
	void aFailureForAMissingFileNamesTheFilesThatAreNotRead() throws IOException {
		create("billing");
		String skipped = "were not read: " + this.folder.resolve("billing");
		assertThatThrownBy(this::read).hasMessageContaining("there is no .yml").hasMessageEndingWith(skipped);
		create("orders.yaml");
		assertThatThrownBy(() -> read("billing")).hasMessageContaining("'billing'").hasMessageEndingWith(skipped);
	}

	private void create(String... names) throws IOException {
		for (String name : names) {
			Path file = this.folder.resolve(name);
			Files.createDirectories(file.getParent());
			Files.createFile(file);
		}
	}

	private ConfigRepository read(String... names) {
		return read(List.of(this.folder), List.of(), List.of(names));
	}

	private ConfigRepository excluding(String... files) {
		return read(List.of(this.folder), List.of(files), List.of());
	}

	private static ConfigRepository read(List<Path> folders, List<String> excluded, List<String> names) {
		return new ConfigRepository(folders, excluded, names, List.of(), new TextReader());
	}

	private static List<String> contexts(ConfigRepository repository) {
		return repository.entries().stream().map((entry) -> entry.application() + "," + entry.profile()).toList();
	}

}
