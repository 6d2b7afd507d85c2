package io.roster.registry.compat.consul;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.Probe;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.model.StatusSetting;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.shared.ConsulTags;
import io.roster.registry.shared.secrets.MetadataAccess;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.stereotype.Component;

/**
 * Converts instances to Consul's JSON formats. Each address from which clients have
 * registered appears as a separate node, because service ids are unique per address.
 */
@Component
class ConsulViews {

	private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

	private final Directory directory;

	private final ConsulClients clients;

	private final ConsulIndex index;

	private final ConsulProperties properties;

	private final Map<MetadataAccess, ServiceCache<ArrayNode>> tags = new EnumMap<>(MetadataAccess.class);

	/**
	 * Creates the views, with a cache of the distinct, sorted tags of each service.
	 */
	ConsulViews(Directory directory, ConsulClients clients, ConsulIndex index, ConsulProperties properties) {
		this.directory = directory;
		this.clients = clients;
		this.index = index;
		this.properties = properties;
		for (MetadataAccess access : MetadataAccess.values()) {
			this.tags.put(access,
					new ServiceCache<>(directory,
							(all) -> toJsonArray(all.stream()
								.flatMap((each) -> ConsulTags.read(access.show(each.metadata())).stream())
								.distinct()
								.sorted())));
		}
	}

	/**
	 * Returns the body for {@code /v1/catalog/services}, which maps each service outside
	 * lanes to the distinct, sorted tags of all its instances.
	 */
	ObjectNode tagsOfServices(MetadataAccess access) {
		ServiceCache<ArrayNode> cache = Objects.requireNonNull(this.tags.get(access));
		ObjectNode services = JSON.objectNode();
		for (String name : servicesOutsideLanes().toList()) {
			services.set(name, cache.get(this.directory.instances(name)));
		}
		return services;
	}

	/**
	 * Returns the names of all services in the directory, including lanes.
	 */
	Stream<String> serviceNames() {
		return this.directory.services().services().stream().map(ServiceCatalog.Entry::name);
	}

	/**
	 * A lane has the tags of its service, so a proxy would route normal requests to a
	 * listed lane.
	 */
	private Stream<String> servicesOutsideLanes() {
		return serviceNames().filter((name) -> Lanes.laneOf(name) == null);
	}

	/**
	 * Returns the instances of all services with the given name, ignoring case.
	 */
	List<Entry> entriesIgnoringCase(String service, MetadataAccess access) {
		return entries(this.index.findNamesIgnoringCase(service).stream()).stream()
			.map((entry) -> entry.shownTo(access))
			.toList();
	}

	/**
	 * Returns the {@linkplain #entries entries} of all services, including lanes.
	 */
	List<Entry> allEntries() {
		return entries(serviceNames());
	}

	/**
	 * Returns the instances that Consul clients have registered from the given address,
	 * excluding imported instances and those whose registration has been removed.
	 */
	List<Entry> entriesOfAgent(String agent, MetadataAccess access) {
		return entries(this.clients.findByAgent(agent).map(Field.SERVICE::of).distinct()).stream()
			.filter((entry) -> !entry.replicated() && entry.node().equals(agent))
			.filter((entry) -> this.clients.state(String.valueOf(entry.instance().registrationId())) != null)
			.map((entry) -> entry.shownTo(access))
			.toList();
	}

	/**
	 * Returns the instances of the given services in the order of the directory, omitting
	 * those for which {@link #toEntry} returns {@code null}.
	 */
	List<Entry> entries(Stream<String> services) {
		return services.flatMap((service) -> this.directory.instances(service).instances().stream())
			.map(this::toEntry)
			.filter(Objects::nonNull)
			.toList();
	}

	/**
	 * Returns the Consul view of an instance. A Consul client's instance has the id, node
	 * and address of its registration, or results in {@code null} if the registration is
	 * not known yet. Any other instance keeps its Roster id and has its own address as
	 * the node, or results in {@code null} if it has no address.
	 */
	@Nullable Entry toEntry(Instance instance) {
		Map<String, String> metadata = StatusSetting.metadataOf(instance);
		List<String> tags = ConsulTags.read(metadata);
		if (!RegistrationKey.clientOf(instance.registrationId()).equals(ConsulRegistration.CLIENT)) {
			String address = instance.address();
			if (address == null) {
				return null;
			}
			return new Entry(instance, instance.id(), address, address, effectiveChecks(instance, null), metadata, tags,
					false);
		}
		// An instance becomes visible shortly before the state of its registration.
		ClientState state = this.clients.state(instance);
		if (state == null) {
			return null;
		}
		return new Entry(instance, Field.ID.of(state), Field.AGENT.of(state), Field.ADDRESS.of(state),
				effectiveChecks(instance, state), metadata, tags, ConsulRegistration.isReplicated(state));
	}

	private static List<HealthCheck> effectiveChecks(Instance instance, @Nullable ClientState state) {
		List<HealthCheck> checks = new ArrayList<>();
		if (state != null) {
			checks.addAll(state.checks());
		}
		boolean downByOverride = state != null && state.override() != null && state.override() != InstanceStatus.UP;
		boolean downWithoutFailedCheck = instance.status() != InstanceStatus.UP
				&& checks.stream().noneMatch(HealthCheck::fails);
		if (downByOverride || downWithoutFailedCheck) {
			StatusSetting setting = StatusSetting.of(instance);
			String reason = "";
			if (setting != null && setting.reason() != null) {
				reason = " " + setting.reason();
			}
			checks.add(new HealthCheck("_service_maintenance", "Service Maintenance Mode", HealthCheck.State.CRITICAL,
					"The instance is " + instance.status() + "." + reason, 0, 0, 0, null));
		}
		return checks;
	}

	/**
	 * Returns an instance in the format of {@code /v1/health/service}.
	 */
	ObjectNode toHealthJson(Entry entry) {
		ObjectNode json = JSON.objectNode().set("Node", toNodeJson(entry.node())).set("Service", toServiceJson(entry));
		ArrayNode checks = json.putArray("Checks");
		entry.checks().forEach((check) -> checks.add(toCheckJson(entry, check)));
		return json;
	}

	/**
	 * Returns a node in the format of {@code /v1/catalog/nodes}, with an empty
	 * {@code Meta}.
	 */
	ObjectNode toNodeJson(String name) {
		return toNodeJson(name, "Meta");
	}

	private ObjectNode toNodeJson(String name, String metadataField) {
		ObjectNode node = JSON.objectNode();
		node.put("ID", UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
		node.put("Node", name).put("Address", name).put("Datacenter", this.properties.datacenter());
		node.putObject("TaggedAddresses").put("lan", name).put("wan", name);
		node.putObject(metadataField);
		return node;
	}

	/**
	 * Returns an instance in the format in which an agent lists its services.
	 * {@code Meta} omits the entries for the tags and for an operator's
	 * {@link StatusSetting}, and has {@code secure=true} if the instance uses TLS. A
	 * missing port becomes 0.
	 */
	ObjectNode toServiceJson(Entry entry) {
		ObjectNode service = JSON.objectNode();
		service.put("ID", entry.id()).put("Service", entry.instance().name());
		service.set("Tags", toJsonArray(entry.tags().stream()));
		ObjectNode metadata = service.put("Address", entry.address()).putObject("Meta");
		entry.metadata().forEach(metadata::put);
		metadata.remove(ConsulTags.KEY);
		if (entry.instance().secure()) {
			// Spring's Consul client reads this entry to choose HTTPS.
			metadata.put("secure", "true");
		}
		service.put("Port", Objects.requireNonNullElse(entry.instance().port(), 0));
		service.putObject("Weights").put("Passing", entry.instance().weight()).put("Warning", 1);
		return service.put("EnableTagOverride", false).put("Datacenter", this.properties.datacenter());
	}

	/**
	 * Returns an instance in the format of {@code /v1/catalog/service}.
	 */
	ObjectNode toCatalogJson(Entry entry) {
		ObjectNode json = toNodeJson(entry.node(), "NodeMeta");
		json.put("ServiceID", entry.id()).put("ServiceName", entry.instance().name());
		ObjectNode service = toServiceJson(entry);
		for (String field : List.of("Tags", "Address", "Port", "Meta", "Weights", "EnableTagOverride")) {
			json.set("Service" + field, service.get(field));
		}
		return json;
	}

	/**
	 * Returns a check in Consul's format, together with its node and service. The id of a
	 * built-in check, which begins with an underscore, is suffixed with the service id.
	 */
	ObjectNode toCheckJson(Entry entry, HealthCheck check) {
		ObjectNode json = JSON.objectNode();
		// Append the service id to the id of a built-in check, because check ids are
		// unique per node.
		String id = check.id().startsWith("_") ? check.id() + ":" + entry.id() : check.id();
		json.put("Node", entry.node()).put("CheckID", id).put("Name", check.name());
		json.put("Status", check.state().name().toLowerCase(Locale.ROOT));
		json.put("Notes", "").put("Output", check.output());
		json.put("ServiceID", entry.id()).put("ServiceName", entry.instance().name());
		json.set("ServiceTags", toJsonArray(entry.tags().stream()));
		return json.put("Type", checkType(check));
	}

	private static String checkType(HealthCheck check) {
		if (check.ttlMs() > 0) {
			return "ttl";
		}
		Probe probe = check.probe();
		if (probe == null) {
			return "maintenance";
		}
		return (probe.path() != null) ? "http" : "tcp";
	}

	private static ArrayNode toJsonArray(Stream<String> texts) {
		return JSON.arrayNode().addAll(texts.map(JSON::stringNode).toList());
	}

	/**
	 * The Consul view of an instance, regardless of the protocol with which it was
	 * registered.
	 *
	 * @param instance the instance in the directory
	 * @param id the service id, which is unique per node
	 * @param node the address of the instance's agent
	 * @param address the address of the instance
	 * @param checks the health checks
	 * @param metadata the metadata to show
	 * @param tags the Consul tags in this metadata
	 * @param replicated whether the instance was imported from a real Consul agent
	 */
	record Entry(Instance instance, String id, String node, String address, List<HealthCheck> checks,
			Map<String, String> metadata, List<String> tags, boolean replicated) {

		/**
		 * Returns the entry as a caller gets it.
		 */
		Entry shownTo(MetadataAccess access) {
			Map<String, String> shown = access.show(this.metadata);
			if (shown.equals(this.metadata)) {
				return this;
			}
			return new Entry(this.instance, this.id, this.node, this.address, this.checks, shown,
					ConsulTags.read(shown), this.replicated);
		}

		/**
		 * Returns whether no check is in the warning or critical state.
		 */
		boolean allChecksPass() {
			return this.checks.stream().allMatch((check) -> check.state() == HealthCheck.State.PASSING);
		}

	}

}
