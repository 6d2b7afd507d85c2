package io.roster.registry.compat.consul;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.lane.Lanes;
import io.roster.registry.compat.consul.ConsulRegistration.Field;
import io.roster.registry.instances.catalog.ServiceCache;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.instances.registration.HealthCheck;
import io.roster.registry.instances.registration.Probe;
import io.roster.registry.instances.registration.RegistrationKey;
import io.roster.registry.instances.registration.StatusSetting;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.stereotype.Component;

/**
 * Shows instances as Consul's clients know them. Each address from which clients have
 * registered is a node of its own, because the ids of services are unique there.
 */
@Component
class ConsulViews {

	private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

	private final Directory directory;

	private final ConsulClients clients;

	private final ConsulIndex index;

	private final ConsulProperties properties;

	private final ServiceCache<ArrayNode> tags;

	ConsulViews(Directory directory, ConsulClients clients, ConsulIndex index, ConsulProperties properties) {
		this.directory = directory;
		this.clients = clients;
		this.index = index;
		this.properties = properties;
		this.tags = new ServiceCache<>(directory, (all) -> array(
				all.stream().flatMap((each) -> ConsulTags.read(each.metadata()).stream()).distinct().sorted()));
	}

	/** The answer to {@code /v1/catalog/services}. */
	ObjectNode tagsOfServices() {
		ObjectNode services = JSON.objectNode();
		servicesOutsideLanes().forEach((name) -> services.set(name, this.tags.of(this.directory.instances(name))));
		return services;
	}

	Stream<String> services() {
		return this.directory.services().services().stream().map(ServiceCatalog.Entry::name);
	}

	/**
	 * Returns the services that a client finds without naming them. A lane has the tags
	 * of its service, so a proxy would route normal requests to the lane.
	 */
	private Stream<String> servicesOutsideLanes() {
		return services().filter((name) -> Lanes.laneOf(name) == null);
	}

	/** The instances of all services that have this name in upper or lower case. */
	List<Entry> entriesInAnyCase(String service) {
		return entries(this.index.names(service).stream());
	}

	List<Entry> all() {
		return entries(services());
	}

	/** The instances that were registered from one address. */
	List<Entry> entriesOfAgent(String agent) {
		return entries(this.clients.of(agent).map(Field.SERVICE::of).distinct()).stream()
			.filter((entry) -> !entry.replicated() && entry.node().equals(agent))
			.filter((entry) -> this.clients.state(String.valueOf(entry.instance().registrationId())) != null)
			.toList();
	}

	/**
	 * The instances of some services that have an address, in the order of the directory.
	 */
	List<Entry> entries(Stream<String> services) {
		return services.flatMap((service) -> this.directory.instances(service).instances().stream())
			.map(this::entry)
			.filter(Objects::nonNull)
			.toList();
	}

	@Nullable Entry entry(Instance instance) {
		List<String> tags = ConsulTags.read(instance.metadata());
		if (!RegistrationKey.clientOf(instance.registrationId()).equals(ConsulRegistration.CLIENT)) {
			String address = instance.address();
			return (address != null)
					? new Entry(instance, instance.id(), address, address, checks(instance, null), tags, false) : null;
		}
		// The instance is known a moment before what its client has said.
		ClientState state = this.clients.state(instance);
		return (state != null) ? new Entry(instance, Field.ID.of(state), Field.AGENT.of(state), Field.ADDRESS.of(state),
				checks(instance, state), tags, ConsulRegistration.isReplicated(state)) : null;
	}

	/** Who is not UP for another reason than its checks is in maintenance. */
	private static List<HealthCheck> checks(Instance instance, @Nullable ClientState state) {
		List<HealthCheck> checks = new ArrayList<>((state != null) ? state.checks() : List.of());
		boolean set = state != null && state.override() != null && state.override() != InstanceStatus.UP;
		if (set || (instance.status() != InstanceStatus.UP && checks.stream().noneMatch(HealthCheck::fails))) {
			StatusSetting setting = StatusSetting.of(instance);
			String reason = (setting != null && setting.reason() != null) ? " " + setting.reason() : "";
			checks.add(new HealthCheck("_service_maintenance", "Service Maintenance Mode", HealthCheck.State.CRITICAL,
					"The instance is " + instance.status() + "." + reason, 0, 0, 0, null));
		}
		return checks;
	}

	/** An entry of {@code /v1/health/service}. */
	ObjectNode health(Entry entry) {
		ObjectNode shown = JSON.objectNode().set("Node", node(entry.node())).set("Service", service(entry));
		ArrayNode checks = shown.putArray("Checks");
		entry.checks().forEach((check) -> checks.add(check(entry, check)));
		return shown;
	}

	ObjectNode node(String name) {
		return node(name, "Meta");
	}

	private ObjectNode node(String name, String metadataField) {
		ObjectNode node = JSON.objectNode();
		node.put("ID", UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
		node.put("Node", name).put("Address", name).put("Datacenter", this.properties.datacenter());
		node.putObject("TaggedAddresses").put("lan", name).put("wan", name);
		node.putObject(metadataField);
		return node;
	}

	/** A service as its agent shows it. */
	ObjectNode service(Entry entry) {
		ObjectNode service = JSON.objectNode();
		service.put("ID", entry.id()).put("Service", entry.instance().name());
		service.set("Tags", array(entry.tags().stream()));
		ObjectNode metadata = service.put("Address", entry.address()).putObject("Meta");
		StatusSetting.metadataOf(entry.instance()).forEach(metadata::put);
		metadata.remove(ConsulTags.KEY);
		if (entry.instance().secure()) {
			// Spring's client looks there for https.
			metadata.put("secure", "true");
		}
		service.put("Port", Objects.requireNonNullElse(entry.instance().port(), 0));
		service.putObject("Weights").put("Passing", entry.instance().weight()).put("Warning", 1);
		return service.put("EnableTagOverride", false).put("Datacenter", this.properties.datacenter());
	}

	/** An entry of {@code /v1/catalog/service}. */
	ObjectNode catalog(Entry entry) {
		ObjectNode shown = node(entry.node(), "NodeMeta");
		shown.put("ServiceID", entry.id()).put("ServiceName", entry.instance().name());
		ObjectNode service = service(entry);
		Stream.of("Tags", "Address", "Port", "Meta", "Weights", "EnableTagOverride")
			.forEach((field) -> shown.set("Service" + field, service.get(field)));
		return shown;
	}

	ObjectNode check(Entry entry, HealthCheck check) {
		ObjectNode shown = JSON.objectNode();
		// Its id is unique at the node.
		String id = check.id().startsWith("_") ? check.id() + ":" + entry.id() : check.id();
		shown.put("Node", entry.node()).put("CheckID", id).put("Name", check.name());
		shown.put("Status", check.state().name().toLowerCase(Locale.ROOT));
		shown.put("Notes", "").put("Output", check.output());
		shown.put("ServiceID", entry.id()).put("ServiceName", entry.instance().name());
		shown.set("ServiceTags", array(entry.tags().stream()));
		Probe probe = check.probe();
		String type = (probe == null) ? "maintenance" : (probe.path() != null) ? "http" : "tcp";
		return shown.put("Type", (check.ttlMs() > 0) ? "ttl" : type);
	}

	private static ArrayNode array(Stream<String> texts) {
		return JSON.arrayNode().addAll(texts.map(JSON::stringNode).toList());
	}

	/**
	 * An instance of any client.
	 *
	 * @param instance the instance
	 * @param id the id that is unique at its node
	 * @param node the address of its agent
	 * @param address its own address
	 * @param checks its checks
	 * @param tags its tags
	 * @param replicated whether a Consul agent has told it
	 */
	record Entry(Instance instance, String id, String node, String address, List<HealthCheck> checks, List<String> tags,
			boolean replicated) {

		boolean passes() {
			return this.checks.stream().allMatch((check) -> check.state() == HealthCheck.State.PASSING);
		}

	}

}
