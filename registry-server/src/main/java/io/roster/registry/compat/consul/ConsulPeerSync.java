package io.roster.registry.compat.consul;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import io.roster.coordination.thread.TaskThread;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.lane.Lanes;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.instances.check.CheckingReplicas;
import io.roster.registry.instances.registration.ClientRegistration;
import io.roster.registry.instances.registration.HealthCheck;
import io.roster.registry.instances.registration.ImportedInstances;
import io.roster.registry.instances.registration.RegistrationKey;
import io.roster.registry.instances.registration.RegistrationOwner;
import io.roster.registry.instances.registration.Registrations;
import lombok.extern.slf4j.Slf4j;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Shows the instances of a Consul agent's datacenter here, and those from here there,
 * while applications move. One replica does it at a time. Both sides forget the instances
 * of the other one when no replica is left. While the agent is away, its instances stay.
 * While ZooKeeper is away, the last replica goes on with the instances that it knows.
 * <p>
 * The agent learns of an instance only while the instance is in service: the agent
 * removes a service whose check has failed for a minute.
 */
@Slf4j
@Component
class ConsulPeerSync implements AutoCloseable {

	/** The metadata that marks what came from here. */
	private static final String MARK = "registered-by";

	private static final String ROSTER = "roster";

	private static final String PREFIX = ROSTER + "-";

	/**
	 * The only tag of a lane's copy. Consul lists all services, and proxies make routes
	 * from their tags. By default, Traefik also exposes a service that has no tags.
	 */
	private static final String LANE_TAG = "traefik.enable=false";

	/** Each Consul server registers itself as an instance of this service. */
	private static final String ITSELF = "consul";

	private static final String HEALTH = "/v1/health/service/";

	private static final Duration PAUSE = Duration.ofSeconds(1);

	private static final Duration RENEWAL = Duration.ofSeconds(10);

	/** How long the agent's instances stay here when no replica renews them. */
	private static final Duration TTL = Duration.ofMinutes(10);

	/** Consul rejects an instance that has any other key. */
	private static final Pattern KEY = Pattern.compile("(?!consul-)[a-zA-Z0-9_-]{1,128}");

	private static final int LONGEST_VALUE = 512;

	private static final int MOST_KEYS = 64;

	private static final int HIGHEST_WEIGHT = 65_535;

	/** In one round alone, the connection to ZooKeeper may be lost just then. */
	private static final int HANDED_OVER = 2;

	private final Directory directory;

	private final ConsulViews views;

	private final ConsulClients clients;

	private final ConsulProperties properties;

	private final CheckingReplicas replicas;

	/** What the agent has, by id. */
	private final Map<String, JsonNode> told = new HashMap<>();

	/** What the agent has rejected, by id. */
	private final Map<String, JsonNode> rejected = new HashMap<>();

	private final ImportedInstances imported;

	private final TaskThread thread = new TaskThread("roster-consul-peer");

	private long renewed;

	private boolean failing;

	/** Whether the agent may not know all instances, or may have restarted. */
	private boolean behind;

	/** In how many rounds another replica has done it since this one did. */
	private int roundsOfOthers = HANDED_OVER;

	ConsulPeerSync(Directory directory, ConsulViews views, ConsulClients clients, Registrations registrations,
			CheckingReplicas replicas, ConsulProperties properties) {
		this.directory = directory;
		this.views = views;
		this.clients = clients;
		this.imported = new ImportedInstances(registrations,
				(key) -> registrations.deregister(key, RegistrationOwner.SERVER));
		this.replicas = replicas;
		this.properties = properties;
	}

	@EventListener(ApplicationReadyEvent.class)
	void start() {
		if (this.properties.peer() != null) {
			ConsulPeer agent = new ConsulPeer(this.properties.peer());
			this.thread.repeat(() -> sync(agent), PAUSE);
		}
	}

	private void sync(ConsulPeer agent) {
		boolean stale = this.directory.stale();
		boolean holds = this.replicas.hold("consul-peer");
		if (holds) {
			this.roundsOfOthers = 0;
		}
		else if (!stale && this.roundsOfOthers < HANDED_OVER) {
			this.roundsOfOthers++;
		}
		if (!this.directory.loaded() || !this.clients.isLoaded() || this.roundsOfOthers == HANDED_OVER) {
			this.told.clear();
			this.rejected.clear();
			this.imported.forget(this.clients.replicated());
			return;
		}
		boolean due = System.nanoTime() - this.renewed >= RENEWAL.toNanos();
		if (due) {
			this.renewed = System.nanoTime();
			if (holds) {
				this.imported.renew(this.clients.replicated());
			}
		}
		// After a restart of the agent, all checks fail until they are renewed.
		boolean renews = due || this.behind;
		try {
			this.behind = true;
			if (renews) {
				compare(agent, holds && !stale);
			}
			tell(agent, renews);
			Map<RegistrationKey, ClientRegistration> there = holds ? read(agent) : Map.of();
			this.behind = false;
			if (holds) {
				requireReadable(agent);
				this.imported.take(there, this.clients.replicated());
			}
			if (this.failing) {
				this.failing = false;
				log.info("Instances are exchanged with the Consul agent at {} again", agent);
			}
		}
		catch (IOException | RuntimeException ex) {
			if (!this.failing) {
				this.failing = true;
				log.warn("No instances are exchanged with the Consul agent at {}: {}", agent, ex.toString());
			}
		}
	}

	/**
	 * Looks for what the agent has lost, and for what another replica has registered
	 * there. What is not needed any more leaves the agent only if this replica
	 * {@code decides}.
	 */
	private void compare(ConsulPeer agent, boolean decides) throws IOException {
		JsonNode there = agent.get("/v1/agent/services");
		this.told.keySet().retainAll(there.propertyNames());
		if (decides) {
			there.properties()
				.stream()
				.filter((service) -> service.getKey().startsWith(PREFIX) && isMarked(service.getValue()))
				.forEach((service) -> this.told.putIfAbsent(service.getKey(), MissingNode.getInstance()));
		}
	}

	private static boolean isMarked(JsonNode service) {
		return service.path("Meta").path(MARK).asString("").equals(ROSTER);
	}

	private void tell(ConsulPeer agent, boolean renews) throws IOException {
		Map<String, ConsulViews.Entry> here = new LinkedHashMap<>();
		for (ConsulViews.Entry entry : this.views.all()) {
			if (!entry.replicated() && entry.checks().stream().noneMatch(HealthCheck::fails)) {
				here.put(PREFIX + entry.instance().id(), entry);
			}
		}
		this.rejected.keySet().retainAll(here.keySet());
		// New instances come first, so that no service is empty in between.
		for (Map.Entry<String, ConsulViews.Entry> each : here.entrySet()) {
			tell(agent, each.getKey(), each.getValue(), renews);
		}
		for (String id : List.copyOf(this.told.keySet())) {
			if (!here.containsKey(id)) {
				String unused = agent.put("/v1/agent/service/deregister/" + ConsulPeer.encode(id), "");
				this.told.remove(id);
			}
		}
	}

	private void tell(ConsulPeer agent, String id, ConsulViews.Entry entry, boolean renews) throws IOException {
		ObjectNode body = this.views.service(entry);
		body.remove("Datacenter");
		body.set("Name", body.remove("Service"));
		body.put("ID", id);
		if (Lanes.laneOf(entry.instance().name()) != null) {
			body.putArray("Tags").add(LANE_TAG);
		}
		body.set("Meta", metadata(body.path("Meta")));
		body.putObject("Weights")
			.put("Passing", Math.max(1, Math.min(entry.instance().weight(), HIGHEST_WEIGHT)))
			.put("Warning", 1);
		body.putObject("Check").put("TTL", "30s").put("Status", "passing").put("DeregisterCriticalServiceAfter", "1m");
		boolean news = !body.equals(this.told.get(id));
		if (news && this.directory.stale()) {
			// Perhaps another replica knows that the instance has gone.
			return;
		}
		if (!renews && (!news || body.equals(this.rejected.get(id)))) {
			return;
		}
		String reason = news ? agent.put("/v1/agent/service/register?replace-existing-checks=true", body.toString())
				: "";
		if (reason.isEmpty()) {
			// A repeated registration keeps the state of the check.
			reason = agent.put("/v1/agent/check/pass/" + ConsulPeer.encode("service:" + id), "");
		}
		if (reason.isEmpty()) {
			this.rejected.remove(id);
			this.told.put(id, body);
		}
		else if (this.rejected.put(id, body) == null) {
			log.warn("The Consul agent at {} rejects the instance {} of {}: {}", agent, entry.instance().id(),
					entry.instance().name(), reason);
		}
	}

	/** Leaves out what Consul rejects. */
	private static ObjectNode metadata(JsonNode all) {
		ObjectNode metadata = JsonNodeFactory.instance.objectNode();
		all.properties()
			.stream()
			.filter((entry) -> KEY.matcher(entry.getKey()).matches()
					&& entry.getValue().asString().getBytes(StandardCharsets.UTF_8).length <= LONGEST_VALUE)
			.limit(MOST_KEYS - 1)
			.forEach((entry) -> metadata.set(entry.getKey(), entry.getValue()));
		return metadata.put(MARK, ROSTER);
	}

	private Map<RegistrationKey, ClientRegistration> read(ConsulPeer agent) throws IOException {
		Map<RegistrationKey, ClientRegistration> all = new HashMap<>();
		for (String service : agent.get("/v1/catalog/services").propertyNames()) {
			for (JsonNode entry : agent.get(HEALTH + ConsulPeer.encode(service))) {
				if (!service.equals(ITSELF) && !isMarked(entry.path("Service"))) {
					read(entry, all);
				}
			}
		}
		return all;
	}

	private static void requireReadable(ConsulPeer agent) throws IOException {
		if (agent.get(HEALTH + ITSELF).isEmpty()) {
			throw new IOException("it hides its instances. The token needs service_prefix \"\" { policy = \"write\" }"
					+ " and node_prefix \"\" { policy = \"read\" }");
		}
	}

	private void read(JsonNode entry, Map<RegistrationKey, ClientRegistration> all) {
		ObjectNode service = ((ObjectNode) entry.path("Service")).deepCopy();
		boolean works = entry.path("Checks")
			.valueStream()
			.noneMatch((check) -> check.path("Status").asString("").equals("critical"));
		service.remove(List.of("Proxy", "Connect", "Kind"));
		service.set("Name", service.remove("Service"));
		String node = entry.path("Node").path("Address").asString("");
		try {
			ConsulRegistration read = ConsulRegistration.read(ConsulBody.of(service), node, this.properties);
			all.put(ConsulRegistration.replicatedKey(node, read.key().id()), read.replicated(works, TTL));
		}
		catch (InvalidRequestException ex) {
			this.imported.warnOnce(ConsulRegistration.replicatedKey(node, service.path("ID").asString("")), ex.fact());
		}
	}

	@Override
	public void close() {
		this.thread.close();
	}

}
