package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The data of an installation: what the server, an application and a database store.
 *
 * @param folder the folder
 */
record DataFolder(Path folder) {

	static final String ARCHIVE = "data.zip";

	/** What {@code roster backup} has saved of the same data. */
	static final String BACKUP = "backup.snapshot";

	static final String VALUES = "values.json";

	static final String USERNAME = "roster";

	static final String PASSWORD = "only-for-tests";

	/** Only a server with a ZooKeeper user can add teams. */
	private static final List<String> USER = List.of("roster.zookeeper.username=" + USERNAME,
			"roster.zookeeper.password=" + PASSWORD);

	/** Makes the folder of a new installation with a ZooKeeper user. */
	static DataFolder withUser(Path folder) throws IOException {
		DataFolder data = new DataFolder(Files.createDirectories(folder));
		Files.write(data.user(), USER);
		return data;
	}

	private Path user() {
		return this.folder.resolve("user.properties");
	}

	/** The properties of a process that uses the data: its ZooKeeper user, and others. */
	String[] properties(String... others) throws IOException {
		List<String> user = Files.exists(user()) ? Files.readAllLines(user()) : List.of();
		return Stream.concat(user.stream(), Stream.of(others)).toArray(String[]::new);
	}

	/** The snapshot file of an application. */
	Path snapshot() {
		return this.folder.resolve("snapshot");
	}

	/** The file in which an application saves its stored values. */
	Path values() {
		return this.folder.resolve(VALUES);
	}

	/** The fencing guard's table. */
	Path fencing() {
		return this.folder.resolve("fencing.sql");
	}

	/** The answers of the release: value by call. */
	Path answers() {
		return this.folder.resolve("answers.json");
	}

	JsonNode readAnswers() throws IOException {
		return JsonMapper.shared().readTree(Files.readString(answers()));
	}

	/** The data of a ZooKeeper member. */
	Path ensemble() {
		return this.folder.resolve("ensemble");
	}

	private Path imports() {
		return this.folder.resolve("imports.properties");
	}

	/** Lets the server keep a reserve of another data centre. */
	DataFolder withReserve() throws IOException {
		Files.write(imports(), List.of("roster.imports[0].services=*", "roster.imports[0].reserve=west"));
		return this;
	}

	/** The properties of a server, which finds the other data centre at an address. */
	String[] serverProperties(String otherCentre, String... others) throws IOException {
		List<String> all = new ArrayList<>(List.of(properties(others)));
		if (Files.exists(imports())) {
			all.addAll(Files.readAllLines(imports()));
			all.add("roster.imports[0].url=" + otherCentre);
		}
		return all.toArray(String[]::new);
	}

	/** Starts the server of a build with the data. The other data centre is away. */
	RunningApplication serve(Build build, Path logs) throws IOException {
		return RunningApplication
			.launchJar(build.jar("src/server"), FreePorts.next(), logs,
					serverProperties("http://127.0.0.1:" + FreePorts.next(),
							"roster.embedded.client-port=" + FreePorts.next(), "roster.embedded.data-dir=" + ensemble(),
							// However old the archive is
							"roster.history.retention=36500d"))
			.awaitReady();
	}

	static JsonNode read(RunningApplication server, String call) {
		Http.Answer answer = Http.send(HttpRequest.newBuilder(server.uri(call)).header("Accept", "application/json"));
		return answer.is(200) ? answer.json() : JsonMapper.shared().createObjectNode().put("status", answer.status());
	}

	/** Continues with the fencing guard's table, or makes one. */
	void runFencingGuard(Build build) throws IOException, InterruptedException {
		Build.run(this.folder, build.java(FencingProgram.class, List.of(fencing().toString())).toArray(String[]::new));
	}

}
