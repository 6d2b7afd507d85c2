package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.acceptance.chart.ChartLines;
import io.roster.ensemble.FreePorts;
import io.roster.http.openapi.OpenApiLines;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Writes the files of the last release into its folder in src/release:
 * {@code ./mvnw -Dsuite=upgrade -Dacceptance.groups=record-release}.
 */
@Tag("record-release")
class RecordReleaseIT {

	private static final int MAX_BYTES = 100_000;

	@TempDir
	private Path temporary;

	@Test
	void writesTheDataOfAnInstallation() throws Exception {
		Build released = Build.of(Release.last());
		DataFolder data = DataFolder.withUser(this.temporary.resolve("data")).withReserve();
		List<String> calls;
		Path members = Files.createDirectories(this.temporary.resolve("members"));
		try (Members ensemble = new Members(members);
				RunningApplication west = DataFolder.withUser(this.temporary.resolve("west"))
					.serve(released, this.temporary)) {
			for (int id = 1; id <= Members.COUNT; id++) {
				ensemble.start(released, id);
			}
			ensemble.awaitAll();
			try (RunningApplication server = RunningApplication.launchJar(released.jar("src/server"), FreePorts.next(),
					this.temporary, data.serverProperties(west.uri("").toString(),
							"spring.cloud.zookeeper.connect-string=" + ensemble.connectString()))) {
				new RosterCommand(released, west.uri(""), this.temporary).output("backup", "west.snapshot");
				RosterCommand roster = new RosterCommand(released, server.awaitReady().uri(""), this.temporary);
				// Raises the floor of the fencing tokens.
				roster.output("restore", "west.snapshot", "--yes");
				calls = StoredData.write(released, server, west, ensemble.connectString(), data, this.temporary);
				roster.output("backup", folder().resolve(DataFolder.BACKUP).toString());
				for (int id = 1; id <= Members.COUNT; id++) {
					ensemble.restart(released, id);
				}
				Awaitility.await("an election")
					.atMost(Duration.ofMinutes(1))
					.until(() -> !DataFolder.read(server, "/api/v1/ensemble/elections").path("elections").isEmpty());
				server.kill();
			}
		}
		Files.move(members.resolve("member-1"), data.ensemble());
		data.runFencingGuard(released);
		Map<String, JsonNode> one = answers(released, data, calls);
		Map<String, JsonNode> other = answers(released, data, calls);
		Map<String, JsonNode> common = new TreeMap<>();
		one.forEach((call, answer) -> common.put(call,
				Answers.common(answer, Objects.requireNonNull(other.get(call))).orElseThrow()));
		common.forEach(RecordReleaseIT::removeWritesOfTheStart);
		Files.writeString(data.answers(),
				JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(common));
		Path archive = folder().resolve(DataFolder.ARCHIVE);
		Archive.pack(data.folder(), archive);
		assertThat(Files.size(archive)).isLessThan(MAX_BYTES);
	}

	/**
	 * Each start raises the floor of the tokens, and registers the reserves again. These
	 * writes are not part of the data, and their zxids can agree by chance.
	 */
	private static void removeWritesOfTheStart(String call, JsonNode answer) {
		if (call.startsWith("/api/v1/locks")) {
			((ObjectNode) answer).remove("revision");
		}
		if (call.startsWith("/api/v1/services/") && answer.path("instances") instanceof ArrayNode instances) {
			instances.removeIf((instance) -> !instance.has("registeredAt"));
		}
		if (call.equals("/api/v1/config/application")) {
			// Its counts include the reserves that are registered so far.
			((ObjectNode) answer).remove("instances");
			answer.path("properties").forEach((property) -> ((ObjectNode) property).remove("usage"));
		}
		if (call.equals("/api/v1/calls")) {
			// So does the count of the instances without a report.
			((ObjectNode) answer).remove("unknown");
		}
		if (answer.path("applications") instanceof ObjectNode ofEureka) {
			// So does this count of the instances.
			ofEureka.remove("apps__hashcode");
		}
		for (JsonNode service : answer.path("services")) {
			if (service.path("name").asString("").equals("rentals")) {
				// Its counts include the new registration of its reserve.
				((ObjectNode) service).retain("name");
			}
		}
	}

	@Test
	void writesTheDirectoriesOfItsMembers() throws Exception {
		Path root = this.temporary.resolve("members");
		for (MemberDirectories kind : MemberDirectories.values()) {
			kind.record(Build.of(Release.last()).jar("src/server"), root, this.temporary);
		}
		Path archive = folder().resolve(MemberDirectories.ARCHIVE);
		Archive.pack(root, archive);
		assertThat(Files.size(archive)).isLessThan(MAX_BYTES);
	}

	@Test
	void writesTheHelpAndOutputOfTheCommand() throws Exception {
		Build released = Build.of(Release.last());
		try (RunningApplication server = DataFolder.withUser(this.temporary.resolve("data"))
			.serve(released, this.temporary)) {
			RosterCommand roster = new RosterCommand(released, server.uri(""), this.temporary);
			write("roster-help.txt", HelpLines.of(roster));
			write("roster-script.txt", ScriptLines.of(roster, server));
		}
	}

	@Test
	void writesThePropertiesMetersOptionsBomAndChart() throws Exception {
		Build released = Build.of(Release.last());
		write("properties.txt", BuildLines.properties(released));
		write("metrics.txt", BuildLines.meters(released));
		write("commands.txt", BuildLines.options(released));
		write("bom.txt", BuildLines.managedDependencies(released));
		Path chart = released.root().resolve("helm/roster");
		Path values = folder().resolve("values.yaml");
		Files.copy(chart.resolve("values.yaml"), values, StandardCopyOption.REPLACE_EXISTING);
		write("chart.txt", ChartLines.of(chart, values));
		write("chart-tls.txt", ChartLines.withTls(chart, values));
	}

	@Test
	void writesTheJavaApi() throws Exception {
		Files.createDirectories(Release.last().folder());
		ReleasedApi.record(Build.of(Release.last()), this.temporary);
	}

	@Test
	void writesTheOpenApiContracts() throws Exception {
		Build released = Build.of(Release.last());
		int clientPort = FreePorts.next();
		try (RunningApplication registry = RunningApplication.launchJar(released.jar("registry-server"),
				FreePorts.next(), this.temporary, "roster.embedded.client-port=" + clientPort,
				"roster.embedded.data-dir=" + this.temporary.resolve("ensemble"));
				RunningApplication locks = RunningApplication.launchJar(released.jar("lock-service"), FreePorts.next(),
						this.temporary, "spring.cloud.zookeeper.connect-string=127.0.0.1:" + clientPort)) {
			write("registry-server.txt", OpenApiLines.of(document(registry)));
			write("lock-service.txt", OpenApiLines.of(document(locks)));
		}
	}

	private static String document(RunningApplication service) {
		return Http.get(service.awaitReady().uri("/v3/api-docs")).body();
	}

	@Test
	void writesTheInputsThatServersAccept() throws Exception {
		Build released = Build.of(Release.last());
		write("settings.txt", AcceptedInputs.SETTINGS);
		for (String settings : AcceptedInputs.SETTINGS) {
			try (RunningApplication server = AcceptedInputs.start(released, settings, this.temporary)) {
				if (settings.equals(AcceptedInputs.SETTINGS.get(0))) {
					write("calls.txt",
							AcceptedInputs.CALLS.stream()
								.map((call) -> AcceptedInputs.send(server, call) + " " + call)
								.toList());
				}
			}
		}
	}

	private static Path folder() throws IOException {
		return Files.createDirectories(Release.last().folder());
	}

	private static void write(String file, Collection<String> lines) throws IOException {
		assertThat(lines).as(file).isNotEmpty();
		Files.write(folder().resolve(file), lines);
	}

	/** What the release itself says about a copy of the data. */
	private Map<String, JsonNode> answers(Build released, DataFolder data, List<String> calls) throws IOException {
		Path archive = this.temporary.resolve("copy.zip");
		Archive.pack(data.folder(), archive);
		DataFolder copy = new DataFolder(Files.createTempDirectory(this.temporary, "copy"));
		Archive.unpack(archive, copy.folder());
		Map<String, JsonNode> answers = new TreeMap<>();
		try (RunningApplication server = copy.serve(released, this.temporary)) {
			for (String call : calls) {
				Awaitility.await(call).until(() -> DataFolder.read(server, call).path("status").asInt(0) != 503);
				JsonNode answer = DataFolder.read(server, call);
				if (call.startsWith("/api/v1/services")) {
					// A hash, which clients only send back.
					((ObjectNode) answer).remove("revision");
				}
				answers.put(call, answer);
			}
		}
		return answers;
	}

}
