package io.roster.registry.compat.eureka;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import javax.xml.stream.XMLStreamException;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.ServiceName;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.instances.registration.ClientRegistration;
import io.roster.registry.instances.registration.RegistrationKey;
import io.roster.registry.instances.registration.RegistrationProperties;
import io.roster.registry.shared.problem.Problem;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads what a Eureka client sends to register. Only known fields with values of the
 * right kind are kept, because one wrong value in a list makes other clients reject the
 * whole list.
 *
 * @param key the client's name for its instance
 * @param registration what is registered; its fields are those of an answer to clients
 */
record EurekaRegistration(RegistrationKey key, ClientRegistration registration) {

	/** The kind of client, as the API names it. */
	static final String CLIENT = "eureka";

	/** What clients understand. One other word makes them reject a whole list. */
	static final Set<String> STATUSES = Set.of("UP", "DOWN", "STARTING", "OUT_OF_SERVICE", "UNKNOWN");

	/** No field of Eureka's: whether another server registers the instance here. */
	static final String REPLICATED = "replicated";

	private static final String CHANGED_AT = "lastDirtyTimestamp";

	private static final List<String> TEXTS = List.of("appGroupName", "homePageUrl", "statusPageUrl", "healthCheckUrl",
			"secureHealthCheckUrl", "secureVipAddress", "asgName");

	private static final String AMAZON = "Amazon";

	/** As in com.netflix.appinfo.LeaseInfo. */
	private static final int DEFAULT_DURATION = 90;

	private static final int DEFAULT_RENEWAL = 30;

	private static final int HIGHEST_PORT = 65_535;

	private static final int LONGEST = 10_000;

	static RegistrationKey key(String app, String id) {
		return new RegistrationKey(CLIENT, app.toUpperCase(Locale.ROOT), id);
	}

	/**
	 * Reads an instance.
	 * @param app its application
	 * @param instance what the client says of it
	 * @param properties the bounds of a time to live
	 * @return the registration
	 * @throws InvalidRequestException if it is no instance
	 */
	static EurekaRegistration read(String app, JsonNode instance, RegistrationProperties properties) {
		if (!instance.isObject()) {
			throw new InvalidRequestException("instance", "There is no object 'instance'.");
		}
		Problem.requireCharacters("instance", instance.toString());
		// Also if vipAddress names the service: clients see both names.
		InvalidRequestException.checked("app", () -> {
			ServiceName.requireNode("the name of an application", app);
			return app;
		});
		String host = text(instance, "hostName", text(instance, "ipAddr", ""));
		String id = id(text(instance, "instanceId", uniqueId(instance.path("dataCenterInfo"), host)));
		String name = app.toUpperCase(Locale.ROOT);
		String service = service(text(instance, "vipAddress", ""), app);
		ObjectNode port = port(instance.path("port"), true);
		ObjectNode securePort = port(instance.path("securePort"), false);
		boolean secure = securePort.get("@enabled").asString().equals("true");
		String status = text(instance, "status", "UP").toUpperCase(Locale.ROOT);
		String word = STATUSES.contains(status) ? status : "UNKNOWN";
		JsonNode lease = instance.path("leaseInfo");
		int duration = number(lease.path("durationInSecs"), DEFAULT_DURATION);

		ObjectNode fields = JsonNodeFactory.instance.objectNode();
		fields.put("instanceId", id).put("hostName", host).put("app", name);
		fields.put("ipAddr", text(instance, "ipAddr", host)).put("status", word);
		fields.set("port", port).set("securePort", securePort);
		fields.set("dataCenterInfo", dataCenter(instance.path("dataCenterInfo")));
		fields.putObject("leaseInfo")
			.put("renewalIntervalInSecs", number(lease.path("renewalIntervalInSecs"), DEFAULT_RENEWAL))
			.put("durationInSecs", duration);
		fields.put("vipAddress", text(instance, "vipAddress", service));
		TEXTS.forEach((field) -> {
			String text = text(instance, field, "");
			if (!text.isEmpty()) {
				fields.put(field, text);
			}
		});
		fields.put(CHANGED_AT, changedAt(instance));
		if (fields.toString().length() > LONGEST) {
			throw new InvalidRequestException("instance",
					"The fields besides metadata have more than " + LONGEST + " characters.");
		}
		InstanceData data = data(host, (secure ? securePort : port).get("$").intValue()).withSecure(secure)
			.withStatus(status(word))
			.withMetadata(metadata(instance.path("metadata")));
		return new EurekaRegistration(key(app, id),
				new ClientRegistration(service, data, ttl(duration, properties), fields));
	}

	/** What Roster's consumers see for a word of Eureka's. */
	static InstanceStatus status(String word) {
		return word.equals("UP") ? InstanceStatus.UP : InstanceStatus.OUT_OF_SERVICE;
	}

	/** A word that {@link #status} alone does not tell; {@code null} for the others. */
	static @Nullable String overrideText(String word) {
		return (STATUSES.contains(word) && !word.equals("UP") && !word.equals("OUT_OF_SERVICE")) ? word : null;
	}

	/** This came from a Eureka server, and not from the instance itself. */
	EurekaRegistration replicated() {
		((ObjectNode) this.registration.fields()).put(REPLICATED, true);
		return this;
	}

	/**
	 * Whether the instance has changed since this was said of it. Then Eureka's
	 * {@code AbstractInstanceRegistry.register} keeps what it has.
	 * @param fields the fields that are registered
	 */
	boolean isOlderThan(JsonNode fields) {
		long said = changedAt(this.registration.fields());
		return said > 0 && said < changedAt(fields);
	}

	static boolean isReplicated(JsonNode fields) {
		return fields.path(REPLICATED).asBoolean(false);
	}

	/**
	 * When the instance itself changed, by its own clock.
	 * @param fields the fields of an instance, or of what a Eureka server says of it
	 * @return milliseconds; 0 if nobody has said it
	 */
	static long changedAt(JsonNode fields) {
		return fields.path(CHANGED_AT).asLong(0);
	}

	/**
	 * Reads a body.
	 * @param body JSON, or XML as some clients write it
	 * @return the JSON
	 * @throws InvalidRequestException if it is neither of them
	 */
	static JsonNode parse(byte[] body) {
		try {
			return isXml(body) ? EurekaXmlReader.read(body) : JsonMapper.shared().readTree(body);
		}
		catch (JacksonException | XMLStreamException ex) {
			throw new InvalidRequestException("body", "The body is neither JSON nor XML.");
		}
	}

	/** The bytes of a byte order mark are negative. */
	private static boolean isXml(byte[] body) {
		int start = 0;
		while (start < body.length && body[start] <= ' ') {
			start++;
		}
		return start < body.length && body[start] == '<';
	}

	/** As {@code InstanceInfo.getId} of Eureka's client finds the id. */
	private static String uniqueId(JsonNode dataCenter, String host) {
		return dataCenter.path("name").asString("").equals(AMAZON)
				? text(dataCenter.path("metadata"), "instance-id", host) : host;
	}

	/** The id stands in the path of each heartbeat, as it is. */
	private static String id(String id) {
		if (id.isBlank() || id.chars().anyMatch((each) -> "/\\;?#".indexOf(each) >= 0)) {
			throw new InvalidRequestException("instanceId",
					"instanceId is '" + id + "', and needs at least one character, and none of / \\ ; ? #.");
		}
		return id;
	}

	private static String service(String vipAddress, String app) {
		String first = vipAddress.split(",", 2)[0].strip();
		return InvalidRequestException.checked("vipAddress",
				() -> ServiceName.requireValid(first.isEmpty() ? app.toLowerCase(Locale.ROOT) : first));
	}

	/** Clients write {@code {"$":8080,"@enabled":"true"}}, or the number alone. */
	private static ObjectNode port(JsonNode node, boolean enabledByDefault) {
		int number = number(node.isObject() ? node.path("$") : node, 0);
		boolean enabled = number > 0 && node.path("@enabled").asBoolean(enabledByDefault);
		return port(number, enabled);
	}

	static ObjectNode port(int number, boolean enabled) {
		return JsonNodeFactory.instance.objectNode().put("$", number).put("@enabled", String.valueOf(enabled));
	}

	private static int number(JsonNode node, int byDefault) {
		int number = node.asInt(byDefault);
		return (number > 0) ? number : byDefault;
	}

	/** Without a class that they know, clients reject the whole list. */
	static ObjectNode dataCenter(JsonNode node) {
		ObjectNode info = JsonNodeFactory.instance.objectNode();
		if (!node.path("name").asString("").equals(AMAZON) || !node.path("metadata").isObject()) {
			return info.put("@class", "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo").put("name", "MyOwn");
		}
		info.put("@class", "com.netflix.appinfo.AmazonInfo").put("name", AMAZON);
		ObjectNode metadata = info.putObject("metadata");
		metadata(node.path("metadata")).forEach(metadata::put);
		return info;
	}

	private static InstanceData data(String host, int port) {
		String address = (host.startsWith("[") && host.endsWith("]")) ? host.substring(1, host.length() - 1) : host;
		if (port < 1 || port > HIGHEST_PORT) {
			throw new InvalidRequestException("port", "No port from 1 to 65535 is enabled.");
		}
		return InvalidRequestException.checked("hostName", () -> InstanceData.at(address, port));
	}

	private static Map<String, String> metadata(JsonNode node) {
		Map<String, String> metadata = new LinkedHashMap<>();
		node.properties().forEach((entry) -> {
			// An empty map says of which class it is.
			if (!entry.getKey().startsWith("@") && entry.getValue().isValueNode() && !entry.getValue().isNull()) {
				metadata.put(entry.getKey(), entry.getValue().asString());
			}
		});
		return metadata;
	}

	private static Duration ttl(int seconds, RegistrationProperties properties) {
		Duration asked = Duration.ofSeconds(seconds);
		if (asked.compareTo(properties.minTtl()) < 0) {
			return properties.minTtl();
		}
		return (asked.compareTo(properties.maxTtl()) > 0) ? properties.maxTtl() : asked;
	}

	private static String text(JsonNode node, String field, String byDefault) {
		String text = node.path(field).asString("");
		return text.isBlank() ? byDefault : text.strip();
	}

}
