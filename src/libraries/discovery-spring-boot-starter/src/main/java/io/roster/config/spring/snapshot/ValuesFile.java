package io.roster.config.spring.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.roster.config.spring.values.StoredValues;
import io.roster.config.spring.values.StoredValues.StoredValue;
import io.roster.config.spring.values.ValueAddress;
import io.roster.coordination.thread.DaemonThreads;
import io.roster.discovery.file.AtomicFile;
import org.apache.curator.utils.ThreadUtils;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The file with the stored values of one application. Reading and writing perform
 * blocking I/O.
 * <p>
 * A file without the field {@code hosts} may belong to any ensemble. It gets that field
 * only when all its values have been read from ZooKeeper. Readers ignore fields that they
 * do not know, so an added field needs no new format.
 *
 * @param path the absolute path of the file
 * @param application the name of the application
 * @param ensemble the ensemble from which the application imports
 * @param contexts the znodes that the application imports
 */
public record ValuesFile(Path path, String application, EnsembleAddress ensemble, Set<String> contexts) {

	private static final String FORMAT = "roster-config-1";

	private static final String DAMAGED = "it is damaged, or is no snapshot of configuration";

	private static final int READ_TIMEOUT_SECONDS = 10;

	private static final ObjectMapper JSON = new ObjectMapper();

	/**
	 * Returns the file that the environment names, or {@code null} if it names none.
	 */
	public static @Nullable ValuesFile of(Environment environment, String connectString, Set<String> contexts) {
		Binder binder = Binder.get(environment);
		String path = binder.bind("roster.config.snapshot-file", String.class).orElse("");
		if (path.isBlank()) {
			return null;
		}
		String application = binder.bind("spring.application.name", String.class).orElse("application");
		return new ValuesFile(Path.of(path).toAbsolutePath(), application, EnsembleAddress.parse(connectString),
				contexts);
	}

	/**
	 * Reads the values of the imported znodes.
	 * @throws IOException if the file cannot be used. The message has the reason, and no
	 * value
	 */
	public Content read() throws IOException {
		JsonNode json = readJson();
		if (!json.path("format").asText().equals(FORMAT) || !json.path("values").isArray()) {
			throw new IOException(DAMAGED);
		}
		String owner = json.path("application").asText();
		if (!owner.equals(this.application)) {
			throw new IOException("it belongs to the application " + owner);
		}
		if (json.has("hosts")) {
			EnsembleAddress origin = new EnsembleAddress(new TreeSet<>(texts(json.path("hosts"))),
					json.path("chroot").asText());
			if (!origin.isSameEnsemble(this.ensemble)) {
				throw new IOException("it belongs to the ensemble at " + origin);
			}
		}
		Set<String> missing = new TreeSet<>(this.contexts);
		missing.removeAll(texts(json.path("contexts")));
		return new Content(parseValues(json).limitedTo(this.contexts),
				Instant.ofEpochMilli(json.path("savedAt").asLong()), missing);
	}

	private static StoredValues parseValues(JsonNode json) throws IOException {
		Map<ValueAddress, StoredValue> values = new HashMap<>();
		Set<ValueAddress> lost = new HashSet<>();
		for (JsonNode value : json.path("values")) {
			ValueAddress key = new ValueAddress(requireText(value, "context"), requireText(value, "property"));
			values.put(key, new StoredValue(requireText(value, "text"), value.path("zxid").asLong(),
					Instant.ofEpochMilli(value.path("time").asLong())));
			if (value.path("lost").asBoolean()) {
				lost.add(key);
			}
		}
		return new StoredValues(values, lost, Set.copyOf(texts(json.path("treeMarkers"))), 0, !json.has("hosts"));
	}

	private JsonNode readJson() throws IOException {
		try {
			return JSON.readTree(readBytes());
		}
		catch (JacksonException ex) {
			// The parser's message may quote a value.
			throw new IOException(DAMAGED, ex);
		}
	}

	/** Reads on another thread, so that a hanging disk does not stop the start. */
	private byte[] readBytes() throws IOException {
		FutureTask<byte[]> bytes = new FutureTask<>(() -> Files.readAllBytes(this.path));
		new DaemonThreads("roster-config-snapshot").newThread(bytes).start();
		try {
			return bytes.get(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS);
		}
		catch (ExecutionException ex) {
			boolean isMissing = ex.getCause() instanceof NoSuchFileException;
			throw new IOException(isMissing ? "it does not exist" : String.valueOf(ex.getCause()), ex);
		}
		catch (TimeoutException | InterruptedException ex) {
			ThreadUtils.checkInterrupted(ex);
			throw new IOException("it was not read within " + READ_TIMEOUT_SECONDS + " s", ex);
		}
	}

	private static List<String> texts(JsonNode array) {
		List<String> texts = new ArrayList<>();
		array.forEach((element) -> texts.add(element.asText()));
		return texts;
	}

	private static String requireText(JsonNode value, String field) throws IOException {
		if (!value.path(field).isTextual()) {
			throw new IOException(DAMAGED);
		}
		return value.path(field).asText();
	}

	void write(StoredValues stored, Instant now) throws IOException {
		ObjectNode json = JSON.createObjectNode();
		json.put("format", FORMAT).put("application", this.application);
		json.put("savedAt", now.toEpochMilli());
		if (!stored.mayBeForeign()) {
			this.ensemble.hosts().forEach(json.putArray("hosts")::add);
			json.put("chroot", this.ensemble.chroot());
		}
		this.contexts.forEach(json.putArray("contexts")::add);
		stored.lastingTreeMarkers().forEach(json.putArray("treeMarkers")::add);
		ArrayNode values = json.putArray("values");
		stored.values()
			.forEach((key, value) -> values.addObject()
				.put("context", key.context())
				.put("property", key.property())
				.put("text", value.text())
				.put("zxid", value.zxid())
				.put("time", value.time().toEpochMilli())
				.put("lost", stored.lost().contains(key)));
		AtomicFile.replace(this.path, JSON.writeValueAsBytes(json));
	}

	/**
	 * The values of a file, and the time at which they were saved.
	 *
	 * @param missingContexts the imports that the application did not have at that time
	 */
	public record Content(StoredValues values, Instant savedAt, Set<String> missingContexts) {
	}

}
