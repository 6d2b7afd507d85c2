package io.roster.discovery.spring.nacos;

import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.discovery.spring.support.Warnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperRegistration;
import org.springframework.context.ApplicationListener;

import static io.roster.discovery.spring.nacos.Settings.NACOS;
import static io.roster.discovery.spring.nacos.Settings.ZOOKEEPER;

/**
 * Fails the start if the instance would get requests through Roster that Nacos's
 * properties keep from it, unless the application sets Roster's own property. Warns about
 * another name and about missing metadata, which may be intended.
 * <p>
 * The check waits for Spring Cloud's registration, because only then are the address and
 * the port known, and some applications never register. Roster writes the instance later,
 * when the application is ready.
 */
final class RegistrationCheck implements ApplicationListener<InstanceRegisteredEvent<?>> {

	private static final Logger logger = LoggerFactory.getLogger("io.roster.nacos.registration");

	/** Roster's starter derives these keys from the application's servers. */
	private static final Set<String> DERIVED_KEYS = Set.of("management.port", "management.scheme",
			"management.context-path", "health.path", "gRPC_port");

	/** These keys configure Nacos itself, for example its heartbeats. */
	private static final String NACOS_KEY_PREFIX = "preserved.";

	/** Set by {@code @EmbeddedRoster}, whose ensemble has no callers outside the test. */
	private static final String EMBEDDED_ROSTER = "roster.test.embedded";

	private final Settings settings;

	private final ObjectProvider<ZookeeperRegistration> registration;

	private final AtomicBoolean checked = new AtomicBoolean();

	RegistrationCheck(Settings settings, ObjectProvider<ZookeeperRegistration> registration) {
		this.settings = settings;
		this.registration = registration;
	}

	@Override
	public void onApplicationEvent(InstanceRegisteredEvent<?> event) {
		// Spring Cloud also publishes the event if it has skipped the registration.
		boolean registered = event.getConfig() instanceof ZookeeperDiscoveryProperties properties
				&& properties.isRegister();
		if (registered && !this.settings.isTrue(EMBEDDED_ROSTER) && !this.checked.getAndSet(true)) {
			this.registration.ifUnique(this::check);
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	private void check(ServiceInstance instance) {
		if (this.settings.isFalse(NACOS + "register-enabled")) {
			// An instance in a lane must stay out of Nacos, and gets no normal requests.
			if (!this.settings.isSet("roster.lane")) {
				requireOwn("register-enabled", "register", "false, or true if it should be in Roster alone",
						"the instance would register in Roster");
			}
			return;
		}
		if (this.settings.isFalse(NACOS + "instance-enabled")) {
			requireOwn("instance-enabled", "initial-status", "OUT_OF_SERVICE", "the instance would get requests");
		}
		String ip = this.settings.text(NACOS + "ip");
		boolean hasOwnIp = this.settings.isSet(ZOOKEEPER + "instance-ip-address");
		if (!ip.isEmpty() && !ip.equals(instance.getHost()) && !hasOwnIp) {
			requireOwn("ip", "instance-host", ip, countsTwice("address " + instance.getHost()));
		}
		String port = this.settings.text(NACOS + "port");
		String ownPort = String.valueOf(instance.getPort());
		if (port.matches("[1-9][0-9]*") && !port.equals(ownPort) && !instance.isSecure()) {
			requireOwn("port", "instance-port", port, countsTwice("port " + ownPort));
		}
		Warnings.check(() -> warnOfDifferences(instance));
	}

	private void requireOwn(String nacosKey, String ownKey, String ownValue, String consequence) {
		if (!this.settings.isSet(ZOOKEEPER + ownKey)) {
			throw new InvalidConfigurationPropertyValueException(NACOS + nacosKey, this.settings.text(NACOS + nacosKey),
					"Roster does not read this property, so " + consequence + ". Set " + ZOOKEEPER + ownKey + "="
							+ ownValue + ".");
		}
	}

	private static String countsTwice(String difference) {
		return "the instance would have the " + difference + " in Roster, count twice, and survive a drain";
	}

	private void warnOfDifferences(ServiceInstance instance) {
		String service = this.settings.text(NACOS + "service");
		if (!service.isEmpty() && !service.equalsIgnoreCase(instance.getServiceId())) {
			logger.warn("In Roster, this instance has the name {}, so callers of {} find it only in Nacos. "
					+ "Set spring.application.name={}", instance.getServiceId(), service, service);
		}
		Set<String> keys = missingMetadata(instance);
		if (!keys.isEmpty()) {
			// The values may contain passwords.
			logger.warn("In Roster, this instance lacks Nacos's metadata {}. Set the same keys below {}metadata",
					String.join(", ", keys), ZOOKEEPER);
		}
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
