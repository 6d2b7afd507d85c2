package io.roster.config.spring.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.roster.config.spring.values.StoredValues;
import io.roster.config.spring.values.StoredValues.StoredValue;
import io.roster.config.spring.values.ValueAddress;
import io.roster.discovery.file.AtomicFile;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The file with the stored values of one application. Reading and writing perform
 * blocking I/O.
 *
 * @param path the absolute path of the file
 * @param application the name of the application
 * @param contexts the znodes that the application imports
 */
public record ValuesFile(Path path, String application, Set<String> contexts) {

	private static final String FORMAT = "roster-config-1";

	private static final String DAMAGED = "it is damaged, or is no snapshot of configuration";

	private static final ObjectMapper JSON = new ObjectMapper();

	/**
	 * Returns the file that the environment names, or {@code null} if it names none.
	 */
	public static @Nullable ValuesFile of(Environment environment, Set<String> contexts) {
		Binder binder = Binder.get(environment);
		String path = binder.bind("roster.config.snapshot-file", String.class).orElse("");
		if (path.isBlank()) {
			return null;
		}
		String application = binder.bind("spring.application.name", String.class).orElse("application");
		return new ValuesFile(Path.of(path).toAbsolutePath(), application, contexts);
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
		Set<String> missing = new TreeSet<>(this.contexts);
		missing.removeAll(texts(json.path("contexts")));
		if (!missing.isEmpty()) {
			throw new IOException("it lacks the imports " + missing);
		}
		Map<ValueAddress, StoredValue> values = new HashMap<>();
		for (JsonNode value : json.path("values")) {
			ValueAddress key = new ValueAddress(requireText(value, "context"), requireText(value, "property"));
			if (this.contexts.contains(key.context())) {
				values.put(key, new StoredValue(requireText(value, "text"), value.path("zxid").asLong(),
						Instant.ofEpochMilli(value.path("time").asLong())));
			}
		}
		return new Content(new StoredValues(values, Set.of(), Set.copyOf(texts(json.path("treeMarkers"))), 0),
				Instant.ofEpochMilli(json.path("savedAt").asLong()));
	}

	private JsonNode readJson() throws IOException {
		try {
			return JSON.readTree(Files.readAllBytes(this.path));
		}
		catch (NoSuchFileException ex) {
			throw new IOException("it does not exist", ex);
		}
		catch (JacksonException ex) {
			// The parser's message may quote a value.
			throw new IOException(DAMAGED, ex);
		}
		catch (IOException ex) {
			throw new IOException(ex.toString(), ex);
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

	void write(Content content) throws IOException {
		ObjectNode json = JSON.createObjectNode();
		json.put("format", FORMAT).put("application", this.application);
		json.put("savedAt", content.savedAt().toEpochMilli());
		this.contexts.forEach(json.putArray("contexts")::add);
		content.values().lastingTreeMarkers().forEach(json.putArray("treeMarkers")::add);
		ArrayNode values = json.putArray("values");
		content.values()
			.values()
			.forEach((key, value) -> values.addObject()
				.put("context", key.context())
				.put("property", key.property())
				.put("text", value.text())
				.put("zxid", value.zxid())
				.put("time", value.time().toEpochMilli()));
		AtomicFile.replace(this.path, JSON.writeValueAsBytes(json));
	}

	/**
	 * The values of a file, and the time at which they were saved.
	 */
	public record Content(StoredValues values, Instant savedAt) {
	}

}
