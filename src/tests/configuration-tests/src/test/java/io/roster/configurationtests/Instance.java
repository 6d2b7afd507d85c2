package io.roster.configurationtests;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

import com.example.store.StoreApplication;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.SpringApplication;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

import static org.awaitility.Awaitility.await;

/** A running {@link StoreApplication}, and the ways to observe it. */
final class Instance implements AutoCloseable {

	private final ConfigurableApplicationContext context;

	private final RestClient client;

	Instance(String... arguments) {
		SpringApplication application = new SpringApplication(StoreApplication.class);
		application.setMainApplicationClass(StoreApplication.class);
		this.context = application.run(arguments);
		JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory();
		requests.setReadTimeout(Registry.TIMEOUT);
		this.client = RestClient.builder()
			.requestFactory(requests)
			.baseUrl("http://127.0.0.1:" + property("local.server.port"))
			.defaultStatusHandler((status) -> true, (request, response) -> {
			})
			.build();
		await().pollDelay(Duration.ZERO).atMost(Registry.TIMEOUT).until(() -> registeredWeights().size() == 1);
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	Object suppliedBy(String bean) {
		return this.context.getBean(bean, Supplier.class).get();
	}

	String property(String key) {
		return this.context.getEnvironment().getProperty(key, "");
	}

	List<String> registeredWeights() {
		return bean(DiscoveryClient.class).getInstances(property("spring.application.name"))
			.stream()
			.map((instance) -> Objects.requireNonNull(instance.getMetadata()).getOrDefault("weight", ""))
			.toList();
	}

	String get(String path) {
		return this.client.get().uri(path).retrieve().requiredBody(String.class);
	}

	JsonNode json(String path) {
		return JsonMapper.shared().readTree(get(path));
	}

	int status(String path) {
		return this.client.get().uri(path).retrieve().toBodilessEntity().getStatusCode().value();
	}

	int statusForOrigin(String path, String origin) {
		return this.client.get()
			.uri(path)
			.header("Origin", origin)
			.retrieve()
			.toBodilessEntity()
			.getStatusCode()
			.value();
	}

	/**
	 * Returns the properties of all {@code @ConfigurationProperties} beans, as the
	 * Actuator shows them.
	 */
	Map<String, String> boundProperties() {
		Map<String, String> properties = new TreeMap<>();
		for (JsonNode context : json("/actuator/configprops").path("contexts")) {
			for (JsonNode bean : context.path("beans")) {
				flatten(bean.path("prefix").asString(), bean.path("properties"), properties);
			}
		}
		// These differ by design: the import is switched on or off, and each start has a
		// new port.
		properties.keySet().removeIf((key) -> key.startsWith("spring.cloud.zookeeper.config."));
		properties.remove("spring.cloud.discovery.client.simple.local.port");
		return properties;
	}

	private static void flatten(String name, JsonNode node, Map<String, String> properties) {
		if (node.isString()) {
			// Roster stores text, so a property of type Object gets "1" where YAML gives
			// 1.
			properties.put(name, node.asString());
		}
		else if (node.isEmpty()) {
			properties.put(name, node.toString());
		}
		else if (node.isArray()) {
			for (int i = 0; i < node.size(); i++) {
				flatten(name + "[" + i + "]", node.get(i), properties);
			}
		}
		else {
			node.forEachEntry((key, child) -> flatten(name + "." + key, child, properties));
		}
	}

	@Override
	public void close() {
		this.context.close();
	}

}
