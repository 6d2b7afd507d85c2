package io.roster.benchmark;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import tools.jackson.databind.json.JsonMapper;

/** Lists the routes and commands of a server, and performs an {@link Operation} on it. */
final class Operations {

	private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");

	private static final Pattern COMPLETED_COMMAND = Pattern.compile("function _picocli_(roster_\\w+)");

	private static final Duration BOUND = Duration.ofMinutes(5);

	private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final Map<String, String> variables = new HashMap<>();

	private final RunningApplication server;

	private final InstalledCommand command;

	private final Path folder;

	private byte[] answer = {};

	Operations(RunningApplication server, Installation installation, Path folder) throws IOException {
		this.server = server;
		this.command = new InstalledCommand(folder, server.uri(""));
		this.folder = folder;
		Path files = Files.createDirectory(folder.resolve("files"));
		installation.writeFiles(files);
		this.variables.putAll(Map.of("name", installation.service(0), "application", installation.service(0), "key",
				Installation.key(0), "host", "10.0.0.0", "lock", "lock0", "lane", "canary", "files", files.toString(),
				"properties", JsonMapper.shared().writeValueAsString(installation.properties()), "url",
				server.uri("").toString()));
	}

	/** Lists what the OpenAPI documents and the command's completion have. */
	List<String> listAll() throws Exception {
		List<String> all = new ArrayList<>();
		for (String document : List.of("registry", "locks")) {
			Http.Answer described = Http.get(this.server.uri("/v3/api-docs/" + document));
			Installation.check(described);
			described.json()
				.required("paths")
				.forEachEntry((path, methods) -> methods.propertyNames()
					.forEach((method) -> all.add(method.toUpperCase(Locale.ROOT) + " " + path)));
		}
		List<String> commands = COMPLETED_COMMAND.matcher(this.command.output("completion"))
			.results()
			.map((match) -> match.group(1).replace('_', ' '))
			.toList();
		if (commands.isEmpty()) {
			throw new IllegalStateException("'roster completion' has no match for " + COMPLETED_COMMAND);
		}
		all.addAll(commands);
		return all;
	}

	/** Gives new values to the variables that must differ in each round. */
	void begin(int round) {
		this.variables.putAll(Map.of("n", Integer.toString(round), "lease", UUID.randomUUID().toString(), "team",
				"team-" + round, "file", this.folder.resolve("file-" + round).toString()));
	}

	/**
	 * Performs an operation.
	 * @return the size of the answer, or of the file that a command has written
	 * @throws IOException if it has failed
	 */
	long perform(Operation operation) throws Exception {
		List<String> words = Stream.of(operation.name().split(" ")).map(this::expand).toList();
		if (operation.isCommand()) {
			return run(words.subList(1, words.size()), operation.result().equals("findings") ? 2 : 0);
		}
		boolean upload = operation.body().equals("@answer");
		byte[] body = upload ? this.answer : expand(operation.body()).getBytes(StandardCharsets.UTF_8);
		HttpRequest request = HttpRequest.newBuilder(this.server.uri(words.get(1)))
			.method(words.get(0), BodyPublishers.ofByteArray(body))
			.header("Content-Type", upload ? "application/octet-stream" : "application/json")
			.header("Accept", "application/json, */*")
			.timeout(BOUND)
			.build();
		HttpResponse<InputStream> response = this.client.send(request, BodyHandlers.ofInputStream());
		if (response.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream")) {
			return readBeginning(response.body());
		}
		try (InputStream input = response.body()) {
			this.answer = input.readAllBytes();
		}
		if (response.statusCode() >= 300) {
			throw new IOException(response.statusCode() + " " + new String(this.answer, StandardCharsets.UTF_8));
		}
		if (!operation.result().isEmpty()) {
			String[] kept = operation.result().split("=", 2);
			this.variables.put(kept[0], JsonMapper.shared().readTree(this.answer).requiredAt(kept[1]).asString());
		}
		return this.answer.length;
	}

	private long run(List<String> arguments, int highestCode) throws Exception {
		Path file = Path.of(expand("{file}"));
		boolean existed = Files.exists(file);
		InstalledCommand.Answer result = this.command.run(arguments.toArray(String[]::new));
		if (result.code() > highestCode) {
			throw new IOException("exit code " + result.code() + ": " + result.output().strip());
		}
		return (!existed && Files.exists(file)) ? Files.size(file) : result.output().length();
	}

	/** Reads a stream until the server is quiet. */
	private long readBeginning(InputStream stream) throws Exception {
		CompletableFuture<Long> size;
		try (stream) {
			size = CompletableFuture.supplyAsync(() -> countUntilClosed(stream));
			Cost.awaitQuiet(this.server.pid(), 300);
		}
		return size.get(BOUND.toSeconds(), TimeUnit.SECONDS);
	}

	private static long countUntilClosed(InputStream stream) {
		long bytes = 0;
		byte[] buffer = new byte[1 << 16];
		try {
			for (int read = 0; read >= 0; read = stream.read(buffer)) {
				bytes += read;
			}
		}
		catch (IOException ex) {
			// The reader has closed it.
		}
		return bytes;
	}

	private String expand(String text) {
		return VARIABLE.matcher(text)
			.replaceAll((match) -> Matcher
				.quoteReplacement(Objects.requireNonNull(this.variables.get(match.group(1)), match.group())));
	}

}
