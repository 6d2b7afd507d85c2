package io.roster.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.roster.acceptance.InstalledCommand.Answer;
import io.roster.acceptance.cluster.PageCommands;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.cloud.context.encrypt.EncryptorFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The example of configuration-from-git.md against two installations. Only the key's hash
 * and the encrypted value are filled in.
 */
@Tag("installed-command")
class PipelineGuideIT {

	private static final PageCommands PAGE = PageCommands.read("configuration-from-git.md");

	private static final String PULL_REQUEST = PAGE.block("Run the pipeline", "# For a pull request");

	private static final String MERGE = PAGE.block("Run the pipeline", "# After a merge");

	private static final String SCHEDULE = PAGE.block("Run the pipeline", "# On a schedule");

	private final String operatorKey = ApiKeys.random();

	private final List<RunningApplication> servers = new ArrayList<>();

	@TempDir
	private Path folder;

	@TempDir
	private Path checkout;

	@AfterEach
	void stop() {
		this.servers.forEach(RunningApplication::close);
	}

	@Test
	void aTeamChangesOnlyItsOwnValuesInTheEnvironmentThatItMeans() throws Exception {
		String encryptKey = ApiKeys.random();
		String password = "{cipher}" + new EncryptorFactory().create(encryptKey).encrypt("sesame");
		InstalledCommand staging = launch("staging");
		InstalledCommand prod = launch("prod", "encrypt.key=" + encryptKey);
		for (String file : List.of("orders.yml", "orders-prod.yml")) {
			String text = PAGE.block("Write the files", "# " + file);
			Files.writeString(this.checkout.resolve(file), text.replaceAll("\\{cipher}[^']*", password));
		}
		String commit = run(0, prod, """
				git init -q
				git add .
				git -c user.name=Ann -c user.email=ann@example.com -c commit.gpgsign=false commit -qm values
				git rev-parse --short HEAD
				""").lines().toList().getLast();
		this.servers.forEach(RunningApplication::awaitReady);

		for (InstalledCommand pipeline : List.of(staging, prod)) {
			assertThat(run(0, pipeline, PULL_REQUEST)).contains("+ pool.size=10");
			run(2, pipeline, SCHEDULE);
			assertThat(run(0, pipeline, MERGE)).contains("Written: orders");
			run(0, pipeline, SCHEDULE);
		}
		assertThat(export(staging)).contains("pool.size=10", "mail.sandbox=true").doesNotContain("prod");
		String inProduction = export(prod);
		assertThat(inProduction).contains("pool.size=10", "pool.size=50", password).doesNotContain("staging");
		assertThat(prod.output("config", "history", "orders")).contains(commit, "orders-pipeline");

		// Staging's job has got production's address and key.
		assertThat(run(1, prod.with(Map.of("ROSTER_INSTALLATION", "staging")), MERGE))
			.containsPattern("roster: .*(prod.*staging|staging.*prod)");

		Files.writeString(this.checkout.resolve("orders.yml"), "pool.size: 11");
		assertThat(run(1, staging, MERGE)).contains("'staging', but no file or document has this profile");

		Files.writeString(this.checkout.resolve("billing.yml"), "vat: 0");
		assertThat(run(1, prod, MERGE)).contains("may not configure billing");
		assertThat(export(prod)).isEqualTo(inProduction);
		assertThat(prod.output("config", "get")).doesNotContain("billing");
	}

	/** Starts an installation, and returns the command of its job in the pipeline. */
	private InstalledCommand launch(String name, String... more) throws IOException {
		String key = ApiKeys.random();
		List<String> properties = new ArrayList<>(List.of(more));
		properties.add("roster.embedded.client-port=" + FreePorts.next());
		properties.add("roster.embedded.data-dir=" + this.folder.resolve(name));
		ApiKeys.properties(0, "billing", "client", ApiKeys.random()).forEach(properties::add);
		ApiKeys.properties(1, "ann", "operator", this.operatorKey).forEach(properties::add);
		PAGE.block("Prepare each installation", "api-keys")
			.replace("name=prod", "name=" + name)
			.replaceAll("(?<=hash=).*", ApiKeys.sha256(key))
			.lines()
			.forEach(properties::add);
		RunningApplication server = RunningApplication.launch("src/server", FreePorts.next(), this.folder,
				properties.toArray(String[]::new));
		this.servers.add(server);
		return new InstalledCommand(this.folder, server.uri(""))
			.with(Map.of("ROSTER_KEY", key, "ROSTER_INSTALLATION", name));
	}

	private String run(int exitCode, InstalledCommand pipeline, String script) throws Exception {
		Answer answer = pipeline.runScript(this.checkout, script);
		assertThat(answer.code()).as(answer.output()).isEqualTo(exitCode);
		return answer.output();
	}

	private String export(InstalledCommand pipeline) throws Exception {
		return pipeline.with(Map.of("ROSTER_KEY", this.operatorKey))
			.output("config", "export", "orders", "--format", "properties");
	}

}
