package io.roster.registry.compat.eureka;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.roster.coordination.thread.TaskThread;
import io.roster.http.problem.ProblemException;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Periodically replicates Roster's instances to the configured Eureka servers while
 * applications migrate. Instances that came from those servers are not sent back. All
 * replicas replicate independently, which is safe because the changes are idempotent.
 */
@Slf4j
@Component
@RequiredArgsConstructor
class EurekaPeers implements AutoCloseable {

	private static final Duration REPLICATION_INTERVAL = Duration.ofMillis(500);

	private final EurekaApplications applications;

	private final EurekaProperties properties;

	private final TaskThread thread = new TaskThread("roster-eureka-peers");

	/**
	 * Starts the periodic replication, unless no peers are configured.
	 */
	@EventListener(ApplicationReadyEvent.class)
	void start() {
		List<EurekaPeer> peers = this.properties.peers().stream().map(EurekaPeer::new).toList();
		if (!peers.isEmpty()) {
			this.thread.repeat(() -> replicate(peers), REPLICATION_INTERVAL);
		}
	}

	private void replicate(List<EurekaPeer> peers) {
		try {
			Map<String, JsonNode> instances = new HashMap<>();
			Set<String> replicated = new HashSet<>();
			for (EurekaInstance each : this.applications.list().instances(null)) {
				if (EurekaRegistration.isReplicated(each.fields())) {
					replicated.add(each.name());
				}
				else {
					instances.put(each.name(), each.json());
				}
			}
			peers.forEach((peer) -> peer.replicate(instances, replicated));
		}
		catch (ProblemException ex) {
			log.debug("Skipping replication to Eureka because the instances are not loaded yet", ex);
		}
	}

	/**
	 * Stops the replication, without cancelling the instances at the peers.
	 */
	@Override
	public void close() {
		this.thread.close();
	}

}
