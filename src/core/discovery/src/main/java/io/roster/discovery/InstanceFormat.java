package io.roster.discovery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * The data of an instance's znode. What is written is the JSON of Curator's
 * {@code JsonInstanceSerializer} (in its compatible mode) with the payload class of
 * Spring Cloud ZooKeeper. What is read may be that, {@code host:port}, or anything at
 * all. An example, without the fields that are always the same: <pre>{@code
 * {"name":"bikesvc","id":"5f0c7c2e","address":"10.0.0.7","port":8080,
 *  "payload":{"name":"bikesvc","metadata":{"instance_status":"UP","zone":"a"}}}
 * }</pre>
 */
public final class InstanceFormat {

	/** Named, not linked: nothing in here depends on Spring. */
	private static final String PAYLOAD_CLASS = "org.springframework.cloud.zookeeper.discovery.ZookeeperInstance";

	/**
	 * What one instance may write, in bytes. More than 1 MB ({@code jute.maxbuffer})
	 * would close the connection each time; this leaves room for reading several at once.
	 */
	public static final int LARGEST = 100_000;

	private static final String REGISTRATION_TIME = "registrationTimeUTC";

	private static final ObjectMapper MAPPER = new ObjectMapper();

	private InstanceFormat() {
	}

	/**
	 * Writes an instance.
	 * @param service the service
	 * @param registrationId tells this registration from all others
	 * @param since when it was asked for
	 * @param data what the instance says
	 * @return JSON in UTF-8
	 * @throws IllegalArgumentException if it would be larger than {@link #LARGEST}
	 */
	public static byte[] write(String service, String registrationId, Instant since, InstanceData data) {
		return write(service, registrationId, since, data, UriSpec.parse(UriSpec.DEFAULT));
	}

	/** The same with another way to build the address. */
	public static byte[] write(String service, String registrationId, Instant since, InstanceData data,
			UriSpec uriSpec) {
		ObjectNode root = MAPPER.createObjectNode();
		root.put("name", service).put("id", registrationId);
		root.put("address", data.address()).put("port", data.port());
		// Spring Cloud ZooKeeper takes an instance with an sslPort for a secure one, and
		// builds its URI from the port all the same.
		root.put("sslPort", data.secure() ? data.port() : null);
		ObjectNode payload = root.putObject("payload");
		payload.put("@class", PAYLOAD_CLASS).put("id", registrationId).put("name", service);
		ObjectNode metadata = payload.putObject("metadata");
		data.metadata().forEach(metadata::put);
		metadata.put(InstanceData.STATUS_KEY, data.status().name());
		root.put(REGISTRATION_TIME, since.toEpochMilli()).put("serviceType", "DYNAMIC");
		ArrayNode parts = root.putObject("uriSpec").putArray("parts");
		uriSpec.parts()
			.forEach((part) -> parts.addObject().put("value", part.value()).put("variable", part.variable()));
		byte[] bytes = bytes(root);
		if (bytes.length > LARGEST) {
			throw new InstanceTooLargeException("what an instance of " + service + " says about itself takes "
					+ bytes.length + " bytes, and at most " + LARGEST + " are taken: shorten its metadata");
		}
		return bytes;
	}

	/**
	 * Changes what stands in a node, and nothing else in it.
	 * @param bytes what stands there
	 * @param edit what is to be different
	 * @return what is to be written instead
	 * @throws IllegalArgumentException if nothing of that form stands there, or it would
	 * be larger than {@link #LARGEST}
	 */
	static byte[] edit(byte[] bytes, InstanceEdit edit) {
		ObjectNode root = json(bytes)
			.orElseThrow(() -> new IllegalArgumentException("its data is of another program's form, without a status"));
		ObjectNode metadata = object(object(root, "payload"), "metadata");
		edit.metadata().forEach((key, value) -> {
			if (value != null) {
				metadata.put(key, value);
			}
			else {
				metadata.remove(key);
			}
		});
		if (edit.status() != null) {
			// UP too: it ends the status that an operator has set (OperatorOverride).
			metadata.put(InstanceData.STATUS_KEY, edit.status().name());
			metadata.put(InstanceData.STATUS_SET_KEY, "true");
		}
		byte[] after = bytes(root);
		if (after.length > LARGEST) {
			throw new InstanceTooLargeException("its data would take " + after.length + " bytes, and at most " + LARGEST
					+ " are taken: shorten the metadata");
		}
		return after;
	}

	private static ObjectNode object(ObjectNode parent, String name) {
		JsonNode child = parent.path(name);
		if (child.isObject()) {
			return (ObjectNode) child;
		}
		if (child.isMissingNode() || child.isNull()) {
			return parent.putObject(name);
		}
		throw new IllegalArgumentException("its data has a " + name + " of another program's form");
	}

	private static byte[] bytes(JsonNode node) {
		try {
			return MAPPER.writeValueAsBytes(node);
		}
		catch (JsonProcessingException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Reads what any program may have written.
	 * @param bytes any bytes
	 * @return what could be understood; never an exception
	 */
	public static InstanceData read(byte[] bytes) {
		return content(bytes).data();
	}

	/**
	 * Reads what any program may have written, and which registration it was.
	 * @param bytes any bytes, {@code null} for none
	 * @return what could be understood; never an exception
	 */
	static Content content(byte @Nullable [] bytes) {
		if (bytes == null) {
			return Content.NONE;
		}
		return json(bytes).map((root) -> new Content(fromJson(root), id(root), time(root)))
			.or(() -> endpoint(bytes).map((at) -> new Content(InstanceData.at(at.address(), at.port()), null, null)))
			.orElse(Content.NONE);
	}

	private static @Nullable String id(JsonNode root) {
		String id = root.path("id").textValue();
		return (id != null && !id.isBlank()) ? id : null;
	}

	private static @Nullable Instant time(JsonNode root) {
		JsonNode time = root.path(REGISTRATION_TIME);
		return (time.isIntegralNumber() && time.canConvertToLong()) ? Instant.ofEpochMilli(time.longValue()) : null;
	}

	/**
	 * Reads which registration wrote a node.
	 * @param bytes any bytes
	 * @return the id that was given to {@link #write}, if there is one
	 */
	public static Optional<String> registrationId(byte[] bytes) {
		return json(bytes).map(InstanceFormat::id);
	}

	/**
	 * Whether an edit has set the status. The status alone does not tell, if it was the
	 * same before.
	 * @param bytes any bytes
	 * @return {@code true} until the application writes its own data again
	 */
	public static boolean isStatusSet(byte[] bytes) {
		return json(bytes).filter((root) -> root.path("payload").path("metadata").has(InstanceData.STATUS_SET_KEY))
			.isPresent();
	}

	private static Optional<ObjectNode> json(byte[] bytes) {
		if (!startsAsObject(bytes)) {
			return Optional.empty();
		}
		try {
			return (MAPPER.readTree(bytes) instanceof ObjectNode root) ? Optional.of(root) : Optional.empty();
		}
		catch (IOException ex) {
			// Not JSON: an instance all the same, as text or as nothing.
			return Optional.empty();
		}
	}

	/** Cheaper than an exception of the parser. */
	private static boolean startsAsObject(byte[] bytes) {
		for (byte each : bytes) {
			if (each != ' ' && each != '\t' && each != '\r' && each != '\n') {
				return each == '{';
			}
		}
		return false;
	}

	/** Bytes that are not UTF-8 become U+FFFD, which no endpoint has. */
	private static Optional<Endpoint> endpoint(byte[] bytes) {
		return (bytes.length <= Endpoint.LONGEST) ? Endpoint.parse(new String(bytes, StandardCharsets.UTF_8).strip())
				: Optional.empty();
	}

	private static InstanceData fromJson(JsonNode root) {
		Map<String, String> metadata = metadata(root.path("payload").path("metadata"));
		boolean enabled = root.path("enabled").asBoolean(true);
		InstanceStatus status = enabled ? InstanceStatus.read(metadata.getOrDefault(InstanceData.STATUS_KEY, ""))
				: InstanceStatus.OUT_OF_SERVICE;
		boolean secure = root.hasNonNull("sslPort");
		JsonNode port = secure ? root.path("sslPort") : root.path("port");
		return Endpoint.of(root.path("address").textValue(), number(port))
			.map((at) -> new InstanceData(at.address(), at.port(), secure, status, metadata))
			.orElseGet(() -> new InstanceData(null, null, secure, status, metadata));
	}

	/** A port that is no number is no port. */
	private static int number(JsonNode node) {
		return node.isIntegralNumber() && node.canConvertToInt() ? node.intValue() : 0;
	}

	private static Map<String, String> metadata(JsonNode node) {
		Map<String, String> metadata = new LinkedHashMap<>();
		node.properties().forEach((entry) -> {
			JsonNode value = entry.getValue();
			if (!value.isNull()) {
				metadata.put(entry.getKey(), value.isValueNode() ? value.asText() : value.toString());
			}
		});
		return metadata;
	}

	/**
	 * What the data of a node says.
	 *
	 * @param data what the instance says about itself
	 * @param registrationId tells the registration that wrote the data from all others,
	 * and is the same in all of its nodes; {@code null} where the data names none
	 * @param registrationTime when the registration began, {@code null} where the data
	 * does not say
	 */
	record Content(InstanceData data, @Nullable String registrationId, @Nullable Instant registrationTime) {

		private static final Content NONE = new Content(InstanceData.NONE, null, null);

	}

}
