package io.roster.discovery.spring.nacos;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.discovery.spring.support.Warnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperRegistration;
import org.springframework.context.ApplicationListener;

import static io.roster.discovery.spring.nacos.Settings.NACOS;
import static io.roster.discovery.spring.nacos.Settings.ZOOKEEPER;

/**
 * Warns if Nacos's properties describe the instance differently than Roster registers it.
 * The check waits for the registration, because only then are the address and the port
 * known, and some applications never register.
 */
final class RegistrationWarning implements ApplicationListener<InstanceRegisteredEvent<?>> {

	private static final Logger logger = LoggerFactory.getLogger("io.roster.nacos.registration");

	/** Roster's starter derives these keys from the application's servers. */
	private static final Set<String> DERIVED_KEYS = Set.of("management.port", "management.scheme",
			"management.context-path", "health.path", "gRPC_port");

	/** These keys configure Nacos itself, for example its heartbeats. */
	private static final String NACOS_KEY_PREFIX = "preserved.";

	private final Settings settings;

	private final ObjectProvider<ZookeeperRegistration> registration;

	private final AtomicBoolean checked = new AtomicBoolean();

	RegistrationWarning(Settings settings, ObjectProvider<ZookeeperRegistration> registration) {
		this.settings = settings;
		this.registration = registration;
	}

	@Override
	public void onApplicationEvent(InstanceRegisteredEvent<?> event) {
		// Spring Cloud also publishes the event if it has skipped the registration.
		boolean registered = event.getConfig() instanceof ZookeeperDiscoveryProperties properties
				&& properties.isRegister();
		if (registered && !this.checked.getAndSet(true)) {
			Warnings.check(() -> this.registration.ifUnique(this::check));
		}
	}

	private void check(ServiceInstance instance) {
		List<String> remedies = remedies(instance);
		if (!remedies.isEmpty()) {
			logger.warn("Roster does not read Nacos's properties, and registers this instance differently. {}",
					String.join(" ", remedies));
		}
	}

	private List<String> remedies(ServiceInstance instance) {
		if (this.settings.isFalse(NACOS + "register-enabled")) {
			if (!this.settings.text(ZOOKEEPER + "register").isEmpty()) {
				return List.of();
			}
			return List.of("It registers in spite of " + NACOS + "register-enabled=false: set " + ZOOKEEPER
					+ "register=false, or true if it should be in Roster alone.");
		}
		List<String> remedies = new ArrayList<>();
		if (this.settings.isFalse(NACOS + "instance-enabled")
				&& this.settings.text(ZOOKEEPER + "initial-status").isEmpty()) {
			remedies.add("It gets requests in spite of " + NACOS + "instance-enabled=false: set " + ZOOKEEPER
					+ "initial-status=OUT_OF_SERVICE.");
		}
		String service = this.settings.text(NACOS + "service");
		if (!service.isEmpty() && !service.equalsIgnoreCase(instance.getServiceId())) {
			remedies.add("Its name is " + instance.getServiceId() + ", so callers of " + service
					+ " do not find it in Roster: set spring.application.name=" + service + ".");
		}
		String ip = this.settings.text(NACOS + "ip");
		if (!ip.isEmpty() && !ip.equals(instance.getHost())) {
			remedies.add(countsTwice("address", instance.getHost(), "instance-host=" + ip));
		}
		String port = this.settings.text(NACOS + "port");
		String ownPort = String.valueOf(instance.getPort());
		if (port.matches("[1-9][0-9]*") && !port.equals(ownPort) && !instance.isSecure()) {
			remedies.add(countsTwice("port", ownPort, "instance-port=" + port));
		}
		Set<String> keys = missingMetadata(instance);
		if (!keys.isEmpty()) {
			// The values may contain passwords.
			remedies.add("It lacks the metadata " + String.join(", ", keys) + ": set the same keys below " + ZOOKEEPER
					+ "metadata.");
		}
		return remedies;
	}

	private static String countsTwice(String part, String value, String setting) {
		return "Its " + part + " is " + value + ", so it counts twice and survives a drain: set " + ZOOKEEPER + setting
				+ ".";
	}

	private Set<String> missingMetadata(ServiceInstance instance) {
		Set<String> keys = new TreeSet<>(this.settings.keys(NACOS + "metadata"));
		keys.removeIf((key) -> key.startsWith(NACOS_KEY_PREFIX) || DERIVED_KEYS.contains(key));
		if (instance.getMetadata() != null) {
			keys.removeAll(instance.getMetadata().keySet());
		}
		return keys;
	}

}
