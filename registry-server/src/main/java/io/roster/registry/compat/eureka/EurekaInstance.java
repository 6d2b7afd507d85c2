package io.roster.registry.compat.eureka;

import java.util.Locale;

import io.roster.discovery.Endpoint;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.StatusSetting;
import io.roster.registry.shared.secrets.MetadataAccess;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An instance in Eureka's format.
 *
 * @param instance the instance in the directory
 * @param version the version of the fields
 * @param fields the fields that the Eureka client registered, or generated fields for
 * other instances
 * @param json the JSON with the real metadata, which must not be modified
 */
record EurekaInstance(Instance instance, long version, ObjectNode fields, ObjectNode json) {

	static final String ADDED = "ADDED";

	static final String MODIFIED = "MODIFIED";

	private static final String ACTION = "actionType";

	private static final String RENEWED_AT = "lastRenewalTimestamp";

	private static final int DEFAULT_PORT = 80;

	private static final int DEFAULT_SECURE_PORT = 443;

	/**
	 * Creates an instance whose JSON combines the fields with the current status and
	 * metadata, and with the given action type.
	 * @param overrideText the Eureka status that an operator has set, to report instead
	 * of {@code OUT_OF_SERVICE}, or {@code null} if there is none
	 */
	static EurekaInstance of(Instance instance, long version, ObjectNode fields, @Nullable String overrideText,
			String action) {
		return new EurekaInstance(instance, version, fields,
				createJson(instance, fields, overrideText).put(ACTION, action));
	}

	/**
	 * Returns a copy with the action type {@code DELETED}.
	 */
	EurekaInstance asDeleted() {
		return new EurekaInstance(this.instance, this.version, this.fields,
				this.json.deepCopy().put(ACTION, "DELETED"));
	}

	/**
	 * Returns the JSON as a caller gets it, which must not be modified.
	 */
	ObjectNode json(MetadataAccess access) {
		if (!access.masks(this.instance.metadata())) {
			return this.json;
		}
		ObjectNode masked = this.json.deepCopy();
		access.showInPlace(masked.path("metadata"));
		return masked;
	}

	/**
	 * Returns a copy of the JSON with the given renewal time, for a request for this
	 * instance alone. Lists are shared by all clients and are not updated by heartbeats.
	 * @param renewedAt the time of the last heartbeat, in milliseconds since the epoch
	 */
	ObjectNode jsonWithRenewalTime(long renewedAt, MetadataAccess access) {
		ObjectNode renewed = json(access).deepCopy();
		((ObjectNode) renewed.get("leaseInfo")).put(RENEWED_AT, renewedAt);
		return renewed;
	}

	String app() {
		return this.json.get("app").asString();
	}

	/**
	 * Returns Eureka's {@code instanceId}, which may differ from the id in Roster.
	 */
	String id() {
		return this.json.get("instanceId").asString();
	}

	/**
	 * Returns the name that identifies the instance in Eureka: {@code APP/id}.
	 */
	String name() {
		return app() + "/" + id();
	}

	/**
	 * Returns the effective status that is reported to Eureka clients.
	 */
	String status() {
		return this.json.get("status").asString();
	}

	/**
	 * Generates Eureka's registration fields for an instance that was not registered by a
	 * Eureka client, including the URLs of its home page and Actuator endpoints. The
	 * service name serves as both virtual addresses and, in upper case, as the
	 * application name. The given port is enabled as the secure port if the instance uses
	 * TLS, and otherwise as the plain port. The {@code status} field is always
	 * {@code UP}.
	 */
	static ObjectNode generateFields(Instance instance, String address, int port) {
		String host = Endpoint.uriHost(address);
		String app = instance.name().toUpperCase(Locale.ROOT);
		ObjectNode fields = JsonNodeFactory.instance.objectNode();
		fields.put("instanceId", instance.id()).put("hostName", host).put("app", app);
		fields.put("ipAddr", address).put("status", "UP");
		boolean secure = instance.secure();
		int plainPort = secure ? DEFAULT_PORT : port;
		int securePort = secure ? port : DEFAULT_SECURE_PORT;
		String scheme = secure ? "https" : "http";
		fields.set("port", EurekaRegistration.port(plainPort, !secure));
		fields.set("securePort", EurekaRegistration.port(securePort, secure));
		fields.set("dataCenterInfo", EurekaRegistration.normalizeDataCenter(MissingNode.getInstance()));
		fields.put("homePageUrl", scheme + "://" + host + ":" + port + "/");
		ActuatorUrls actuator = ActuatorUrls.of(instance, host, port);
		fields.put("statusPageUrl", actuator.info()).put("healthCheckUrl", actuator.health());
		if (actuator.secure()) {
			fields.put("secureHealthCheckUrl", actuator.health());
		}
		fields.put("vipAddress", instance.name()).put("secureVipAddress", instance.name());
		return fields;
	}

	private static ObjectNode createJson(Instance instance, ObjectNode fields, @Nullable String overrideText) {
		ObjectNode json = fields.deepCopy();
		json.remove(EurekaRegistration.REPLICATED);
		String reportedStatus = fields.get("status").asString();
		String status = effectiveStatus(instance.status(), reportedStatus, overrideText);
		long since = (instance.registeredAt() != null) ? instance.registeredAt().toEpochMilli() : 0;
		String overriddenStatus = status.equals(reportedStatus) ? "UNKNOWN" : status;
		json.put("status", status).put("overriddenStatus", overriddenStatus);
		json.put("countryId", 1);
		ObjectNode lease = (json.get("leaseInfo") instanceof ObjectNode stored) ? stored : json.putObject("leaseInfo");
		lease.put("registrationTimestamp", since)
			.put(RENEWED_AT, since)
			.put("evictionTimestamp", 0)
			.put("serviceUpTimestamp", since);
		ObjectNode metadata = json.putObject("metadata");
		StatusSetting.metadataOf(instance).forEach((key, value) -> {
			// Skip the keys that clients would interpret as instructions for the parser.
			if (!key.isEmpty() && !key.startsWith("@") && !key.equals("$")) {
				metadata.put(key, value);
			}
		});
		json.put("isCoordinatingDiscoveryServer", "false").put("lastUpdatedTimestamp", String.valueOf(since));
		json.put("lastDirtyTimestamp", fields.path("lastDirtyTimestamp").asString(String.valueOf(since)));
		return json;
	}

	/**
	 * The instance's own report comes before an override, as in Eureka's
	 * {@code DownOrStartingRule}. The result is never {@code DRAINING}, because clients
	 * reject a list with an unsupported status.
	 */
	private static String effectiveStatus(InstanceStatus status, String reportedStatus, @Nullable String overrideText) {
		if (status == InstanceStatus.UP) {
			return "UP";
		}
		if (!reportedStatus.equals("UP") && !reportedStatus.equals("OUT_OF_SERVICE")) {
			return reportedStatus;
		}
		return (overrideText != null) ? overrideText : "OUT_OF_SERVICE";
	}

}
