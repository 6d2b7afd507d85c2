package io.roster.discovery.spring.registration;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import org.apache.curator.x.discovery.ServiceInstance;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.web.server.Ssl;
import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Builds the data that this application registers for an instance. Spring Cloud ZooKeeper
 * describes the instance only once, on startup, and omits the web server's TLS setting
 * and the Actuator port. This class adds both, and rereads the configured metadata each
 * time.
 */
final class OwnInstanceData {

	private static final String METADATA = "spring.cloud.zookeeper.discovery.metadata";

	private static final String WARM_UP = "roster.discovery.warm-up";

	/**
	 * The metadata key of the Actuator port. Spring Boot Admin reads this key and the
	 * following ones.
	 */
	private static final String MANAGEMENT_PORT = "management.port";

	private static final String MANAGEMENT_SCHEME = "management.scheme";

	private static final String MANAGEMENT_PATH = "management.context-path";

	private static final String HEALTH_PATH = "health.path";

	private final Environment environment;

	private final Map<String, String> configuredAtStart;

	private final Duration warmUp;

	/**
	 * The metadata keys whose configured values have changed since startup. Other keys
	 * are left alone, because their values may have been set by application code.
	 */
	private final Set<String> changedKeys = new HashSet<>();

	private volatile @Nullable Integer grpcPort;

	/**
	 * Reads the warm-up time, which defaults to zero, and remembers the metadata that is
	 * configured on startup.
	 * @throws InvalidConfigurationPropertyValueException if the warm-up time is negative
	 */
	OwnInstanceData(Environment environment) {
		this.environment = environment;
		this.configuredAtStart = readConfiguredMetadata();
		this.warmUp = Binder.get(environment).bind(WARM_UP, Duration.class).orElse(Duration.ZERO);
		if (this.warmUp.isNegative()) {
			throw new InvalidConfigurationPropertyValueException(WARM_UP, environment.getProperty(WARM_UP),
					"The time must be 0s or more, for example 1m.");
		}
	}

	/**
	 * Builds the data of an instance from the current configuration. A TLS port takes
	 * precedence over the plain port. An instance at the web server's original port
	 * follows the server to its current port, and is secure if the server uses TLS. The
	 * status is read from the metadata, to which the gRPC port is added only if there is
	 * also a web server.
	 * @param instance the instance as Spring Cloud ZooKeeper describes it
	 * @param originalPort the port of the web server at the time the instance was
	 * described, or {@code null} if there was no web server
	 * @param currentPort the current port of the web server
	 * @return the data to register
	 * @throws IllegalArgumentException if the instance has no valid endpoint
	 */
	InstanceData of(ServiceInstance<ZookeeperInstance> instance, @Nullable Integer originalPort,
			@Nullable Integer currentPort) {
		Integer sslPort = instance.getSslPort();
		Integer port = (sslPort != null) ? sslPort : instance.getPort();
		boolean isWebServerPort = port != null && port.equals(originalPort);
		boolean secure = sslPort != null || (isWebServerPort && usesTls(this.environment, "server.ssl"));
		Map<String, String> metadata = buildMetadata(instance);
		// Without a web server, gRPC callers use the port of the instance, which may be a
		// published port.
		if (this.grpcPort != null && currentPort != null) {
			metadata.putIfAbsent(Instance.GRPC_PORT_KEY, String.valueOf(this.grpcPort));
		}
		String status = metadata.getOrDefault(InstanceData.STATUS_KEY, "");
		Integer registeredPort = isWebServerPort ? currentPort : port;
		return new InstanceData(instance.getAddress(), registeredPort, secure, InstanceStatus.read(status), metadata);
	}

	/**
	 * Records the gRPC port for the data that is built from now on.
	 */
	void grpcServerStarted(int port) {
		this.grpcPort = port;
	}

	/**
	 * Returns whether SSL properties exist under the given prefix and are not disabled.
	 */
	static boolean usesTls(Environment environment, String prefix) {
		return Ssl.isEnabled(Binder.get(environment).bind(prefix, Ssl.class).orElse(null));
	}

	private Map<String, String> buildMetadata(ServiceInstance<ZookeeperInstance> instance) {
		ZookeeperInstance payload = instance.getPayload();
		Map<String, String> metadata = new HashMap<>();
		if (payload != null && payload.getMetadata() != null) {
			metadata.putAll(payload.getMetadata());
		}
		Map<String, String> configured = readConfiguredMetadata();
		Set<String> keys = new HashSet<>(this.configuredAtStart.keySet());
		keys.addAll(configured.keySet());
		for (String key : keys) {
			if (!Objects.equals(configured.get(key), this.configuredAtStart.get(key))) {
				this.changedKeys.add(key);
			}
		}
		for (String key : this.changedKeys) {
			String value = configured.get(key);
			if (value != null) {
				metadata.put(key, value);
			}
			else {
				metadata.remove(key);
			}
		}
		addManagement(metadata);
		if (!this.warmUp.isZero()) {
			metadata.put(Instance.WARM_UP_KEY, this.warmUp.toString());
		}
		return metadata;
	}

	private Map<String, String> readConfiguredMetadata() {
		return Binder.get(this.environment).bind(METADATA, Bindable.mapOf(String.class, String.class)).orElse(Map.of());
	}

	private void addManagement(Map<String, String> metadata) {
		String port = this.environment.getProperty("local.management.port");
		if (port == null) {
			return;
		}
		boolean hasSeparatePort = !port.equals(this.environment.getProperty("local.server.port"));
		if (hasSeparatePort) {
			metadata.putIfAbsent(MANAGEMENT_PORT, port);
			String scheme = managementUsesTls() ? "https" : "http";
			metadata.putIfAbsent(MANAGEMENT_SCHEME, scheme);
		}
		String serverPath = hasSeparatePort ? propertyOrEmpty("management.server.base-path") : applicationPath();
		String path = join(serverPath, this.environment.getProperty("management.endpoints.web.base-path", "/actuator"));
		if (!path.equals("/actuator")) {
			metadata.putIfAbsent(MANAGEMENT_PATH, path);
		}
		String health = propertyOrEmpty("management.endpoints.web.path-mapping.health");
		if (!health.isBlank()) {
			metadata.putIfAbsent(HEALTH_PATH, health);
		}
	}

	/**
	 * Without TLS settings of its own, the management server inherits the web server's.
	 */
	private boolean managementUsesTls() {
		boolean ownSettings = Binder.get(this.environment).bind("management.server.ssl", Ssl.class).isBound();
		String prefix = ownSettings ? "management.server.ssl" : "server.ssl";
		return usesTls(this.environment, prefix);
	}

	private String applicationPath() {
		return join(propertyOrEmpty("server.servlet.context-path"), propertyOrEmpty("spring.mvc.servlet.path"),
				propertyOrEmpty("spring.webflux.base-path"));
	}

	private static String join(String... paths) {
		String[] segments = StringUtils.tokenizeToStringArray(String.join("/", paths), "/");
		return "/" + String.join("/", segments);
	}

	private String propertyOrEmpty(String name) {
		return this.environment.getProperty(name, "");
	}

}
