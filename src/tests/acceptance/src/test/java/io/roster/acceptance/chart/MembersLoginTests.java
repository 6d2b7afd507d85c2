package io.roster.acceptance.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.roster.acceptance.Repository;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

import static io.roster.acceptance.chart.Manifests.environment;
import static io.roster.acceptance.chart.Manifests.map;
import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** The chart's members and observers log in to each other. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class MembersLoginTests {

	private static final String STAGE = "zookeeper.login.stage";

	private static final String PASSWORD = "0123456789abcdefghijABCDEFGHIJ+/=_-";

	private static final Duration BOUND = Duration.ofMinutes(2);

	@TempDir
	Path folder;

	private List<ScriptedMember> members = List.of();

	@AfterEach
	void stop() {
		this.members.forEach(ScriptedMember::kill);
	}

	@Test
	void byDefaultAllServersRequireALoginWithASecretOfTheirOwn() {
		Manifests manifests = rendered(Map.of("zookeeper.observers", 2));
		String password = text(manifests.object("Secret", "roster-members"), "stringData", "password");
		assertThat(password).matches("[A-Za-z0-9]{40}");
		assertThat(manifests.all().filter((object) -> object.toString().contains(password))).hasSize(1);
		assertThat(manifests.all("StatefulSet")).hasSize(2).allSatisfy((set) -> {
			assertThat(environment(map(set, "spec", "template"))).containsEntry("LOGIN_STAGE", "required");
			assertThat(set.toString()).contains("secretName=roster-members", "enable_login");
		});
		assertThat(manifests.all("Deployment")).noneMatch((each) -> each.toString().contains("roster-members"));
	}

	@Test
	void anUpgradeKeepsThePassword() {
		Manifests manifests = rendered(Map.of("global.roster-members.data.password", "b2xk"));
		assertThat(text(manifests.object("Secret", "roster-members"), "stringData", "password")).isEqualTo("old");
	}

	@ParameterizedTest
	@CsvSource({ "tls.mode, required", "tls.mode, mutual", "zookeeper.members, 1",
			"externalEnsemble.connectString, zk:2181" })
	void nothingIsAddedWhereNoLoginIsNeeded(String key, String value) {
		assertThat(rendered(Map.of(key, value, "access.existingSecret", "keys")).all())
			.noneMatch((object) -> object.toString().matches("(?s).*(roster-members|enable_login).*"));
	}

	@ParameterizedTest
	@CsvSource({ "none, none, offered, offered", "offered, none, offered, offered",
			"offered, none, preferred, preferred", "preferred, none, required, required",
			"preferred, none, '', required", "required, none, '', required", "required, none, preferred, preferred",
			"required, preferred, '', required", "required, required, '', required", "offered, mutual, '', offered",
			"none, required, '', none", "none, required, offered, offered" })
	void anUpgradeTakesAtMostOneStep(String installed, String tls, String stage, String result) {
		Manifests manifests = upgraded(installed, tls, stage);
		assertThat(environment(map(manifests.object("StatefulSet", "zookeeper"), "spec", "template"))
			.getOrDefault("LOGIN_STAGE", "none")).isEqualTo(result);
		assertThat(map(manifests.object("ConfigMap", "zookeeper"), "data").getOrDefault("login", "none"))
			.isEqualTo(result);
	}

	@ParameterizedTest
	@CsvSource({ "none, none, '', offered preferred required", "none, preferred, '', offered preferred required",
			"none, none, preferred, offered preferred", "offered, none, '', preferred required",
			"required, none, offered, preferred offered" })
	void anUpgradeThatSkipsAStageStopsAndNamesTheSteps(String installed, String tls, String stage, String steps) {
		String option = "--set " + STAGE + "=";
		assertThatThrownBy(() -> upgraded(installed, tls, stage))
			.hasMessageContaining("Upgrade with " + option + steps.replace(" ", ", then with " + option) + ".");
	}

	@ParameterizedTest
	@ValueSource(strings = { "access", "ensembleAccess", "zookeeper.login" })
	void aRenderingWithOwnSecretsNamesTheStageUnlessItReadsACluster(String owner) {
		Map<String, ?> values = Map.of(owner + ".existingSecret", "own");
		assertThatThrownBy(() -> rendered(values)).hasMessageContaining(STAGE + " must be set");
		for (Map<String, ?> more : List.of(Map.of(STAGE, "required"),
				Map.of("global.zookeeper.data.login", "required"))) {
			assertThat(rendered(ChartTests.and(values, more)).names("Secret").contains("roster-members"))
				.isEqualTo(!owner.equals("zookeeper.login"));
		}
	}

	@Test
	void theNotesNameTheNextStage() throws IOException {
		assertThat(notes(Map.of(STAGE, "offered"))).contains("--set " + STAGE + "=preferred");
		assertThat(notes(Map.of(STAGE, "preferred"))).contains("--set " + STAGE + "=required");
		assertThat(notes(Map.of())).doesNotContain(STAGE);
	}

	@Test
	void neighbouringStagesFormAQuorumAndTheLastOneAdmitsOnlyMembersThatLogIn() throws Exception {
		this.members = ScriptedMember.ensemble(3, this.folder);
		ScriptedMember first = this.members.get(0);
		ScriptedMember second = this.members.get(1);
		ScriptedMember withoutLogin = this.members.get(2);
		first.startWithoutScript();
		restart(second, "offered");
		restart(first, "preferred");
		restart(second, "required");
		restart(first, "required");
		withoutLogin.startWithoutScript();
		await().atMost(BOUND).until(() -> !withoutLogin.status().isEmpty());
		await().atMost(BOUND).during(Duration.ofSeconds(3)).until(() -> !withoutLogin.serves());
		restart(withoutLogin, "required");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "secret", PASSWORD + "\"" })
	void aMemberDoesNotStartWithAnUnfitPassword(String password) throws Exception {
		this.members = ScriptedMember.ensemble(3, this.folder);
		ScriptedMember member = this.members.get(0);
		member.startWithLogin("required", password);
		assertThat(member.container().onExit()).succeedsWithin(BOUND).extracting(Process::exitValue).isEqualTo(1);
		assertThat(member.log()).contains("at least 32 letters and digits");
	}

	@Test
	void theMembersOfComposeLogInWithAPasswordThatIsGeneratedOnce() throws Exception {
		Map<String, Object> compose = new Yaml().load(Files.readString(Repository.root().resolve("compose.yaml")));
		String script = text(compose, "services", "members-login", "entrypoint", 2).replace("$$", "$");
		ProcessBuilder service = new ProcessBuilder("bash", "-ec", script).directory(this.folder.toFile());
		Path file = this.folder.resolve("jaas.conf");
		assertThat(service.start().waitFor()).isZero();
		String generated = Files.readString(file);
		assertThat(generated).containsPattern("password=\"[0-9a-f]{40}\"");
		assertThat(service.start().waitFor()).isZero();
		assertThat(file).hasContent(generated);

		Map<String, Object> variables = map(compose, "services", "zookeeper-1", "environment");
		assertThat(text(variables, "SERVER_JVMFLAGS")).contains("-Djava.security.auth.login.config=/login/jaas.conf");
		String[] lines = text(variables, "ZOO_CFG_EXTRA").split(" ");
		assertThat(lines).contains("quorum.auth.serverRequireSasl=true");
		this.members = ScriptedMember.ensemble(3, this.folder).subList(0, 2);
		for (ScriptedMember member : this.members) {
			member.configure(lines);
			member.startWithoutScript("-Djava.security.auth.login.config=" + file);
		}
		await().atMost(BOUND).until(() -> this.members.stream().allMatch(ScriptedMember::serves));
	}

	private static void restart(ScriptedMember member, String stage) throws IOException {
		member.kill();
		await().atMost(BOUND).until(() -> member.status().isEmpty());
		member.startWithLogin(stage, PASSWORD);
		await(stage).atMost(BOUND).until(member::serves);
	}

	private static Manifests upgraded(String installed, String tls, String stage) {
		Map<String, Object> values = new HashMap<>(
				Map.of("global.zookeeper.data.zoo\\.cfg", "tickTime", "tls.mode", tls, STAGE, stage));
		if (!installed.equals("none")) {
			values.put("global.zookeeper.data.login", installed);
		}
		return rendered(values);
	}

	private static String notes(Map<String, ?> values) throws IOException {
		return text(Manifests.withNotes("team", values).object("ConfigMap", "notes"), "data", "text");
	}

	private static Manifests rendered(Map<String, ?> values) {
		return Manifests.rendered("roster", "1.33", values);
	}

}
