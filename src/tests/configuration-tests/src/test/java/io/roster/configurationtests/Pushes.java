package io.roster.configurationtests;

import java.util.List;
import java.util.stream.Stream;

import ch.qos.logback.classic.LoggerContext;
import com.example.store.RefreshedBeans;
import com.example.store.StoreApplication;
import com.example.store.StoreProperties;
import com.example.store.Supplies;
import com.zaxxer.hikari.HikariDataSource;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import jakarta.persistence.EntityManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The changes to the files in the folder {@code values}. */
final class Pushes {

	private Pushes() {
	}

	static List<Push> webMvc() {
		return Stream
			.of(jpa(), feign(), resilience4j(), routes("webmvc"), platform(), ownBeans(), refreshedBeans(),
					dependentBeans(), logback())
			.flatMap(List::stream)
			.toList();
	}

	static List<Push> webFlux() {
		return Stream.of(reactiveGateway(), routes("webflux"), platform(), refreshedBeans())
			.flatMap(List::stream)
			.toList();
	}

	private static List<Push> ownBeans() {
		return List.of(Push.live("store.price", "2.75", (app) -> app.bean(StoreProperties.class).getPrice()),
				Push.live("store.holidays", "May,June", (app) -> app.bean(StoreProperties.class).getHolidays()),
				Push.live("store.sizes[10]", "99", (app) -> app.bean(StoreProperties.class).getSizes()),
				Push.live("store.texts[/a/**]", "", (app) -> text(app, "/a/**")),
				Push.live("store.texts[404]", "gone", (app) -> text(app, "404")),
				Push.live("store.texts.empty", "filled", (app) -> text(app, "empty")),
				Push.live("store.texts.added", "new", (app) -> text(app, "added")),
				Push.live("owner", "Bob", (app) -> text(app, "placeholder")),
				Push.live("deputy", "Eve", (app) -> text(app, "fallback")),
				Push.any("store.txets.misspelt", "new", (app) -> text(app, "misspelt")),
				Push.any("address.city", "Bergen", (app) -> app.bean(StoreApplication.Address.class)),
				Push.any("greeting", "Welcome", (app) -> app.get("/greeting")),
				Push.any("banner", "Sale", (app) -> app.property("banner")));
	}

	private static @Nullable String text(Instance app, String key) {
		return app.bean(StoreProperties.class).getTexts().get(key);
	}

	private static List<Push> refreshedBeans() {
		return List.of(Push.live("refreshed.component.limit", "11", (app) -> app.suppliedBy("boundComponent")),
				Push.live("refreshed.configuration.limit", "12", (app) -> app.suppliedBy("boundConfiguration")),
				Push.live("refreshed.method.limit", "13", (app) -> app.suppliedBy("boundMethod")),
				Push.live("refreshed.enabled.limit", "14", (app) -> app.bean(RefreshedBeans.Enabled.class).get()),
				Push.live("refreshed.parameter", "15", (app) -> app.suppliedBy("methodParameter")),
				Push.live("refreshed.constructor", "16", (app) -> app.suppliedBy("constructorParameter")),
				Push.live("refreshed.field", "17", (app) -> app.get("/limit")),
				Push.any("refreshed.environment", "18", (app) -> app.suppliedBy("environmentReader")),
				Push.live("store.texts.motto", "Ride on", (app) -> app.suppliedBy("propertiesReader")));
	}

	private static List<Push> dependentBeans() {
		return List.of(
				Push.live("dependent.refreshed.called.text", "new", (app) -> app.suppliedBy("callerOfRefreshed")),
				Push.live("dependent.refreshed.listed.text", "new", (app) -> app.suppliedBy("callerOfList")),
				Push.copied("dependent.properties.copied.text", "new", (app) -> app.suppliedBy("copyOfProperties")),
				Push.live("dependent.properties.called.text", "new", (app) -> app.suppliedBy("callerOfProperties")),
				Push.copied("dependent.configuration.singleton", "new",
						(app) -> app.suppliedBy("singletonOfRefreshed")),
				Push.copiedIndirectly("dependent.configuration.lambda", "new",
						(app) -> app.suppliedBy("lambdaOfRefreshed")),
				Push.live("dependent.configuration.refreshed", "new", (app) -> app.suppliedBy("refreshedOfRefreshed")),
				Push.live("dependent.refreshed.task.text", "new", (app) -> app.suppliedBy("callerInTask")),
				Push.live("dependent.field.called.text", "new", (app) -> app.suppliedBy("callerOfField")),
				Push.copiedIndirectly("dependent.chain.text", "new", (app) -> app.suppliedBy("endOfChain")),
				Push.live("dependent.passed.text", "new", (app) -> app.suppliedBy("callerOfPassed")),
				Push.copied("dependent.shared.text", "new", (app) -> app.suppliedBy("copyInConstructor")),
				Push.live("dependent.controller", "new", (app) -> app.get("/text")));
	}

	private static List<Push> logback() {
		LoggerContext logback = (LoggerContext) LoggerFactory.getILoggerFactory();
		return List.of(Push.any("log.site", "north", (app) -> logback.getProperty("SITE")),
				Push.any("log.shared.text", "new", (app) -> logback.getProperty("SHARED")));
	}

	private static List<Push> platform() {
		return List.of(
				Push.live("logging.level.com.example.till", "DEBUG",
						(app) -> LoggerFactory.getLogger("com.example.till").isDebugEnabled()),
				Push.any("info.team", "blue", (app) -> app.json("/actuator/info").path("team")),
				Push.any("management.endpoint.health.show-details", "always",
						(app) -> app.json("/actuator/health").has("components")),
				Push.any("management.endpoints.web.exposure.exclude", "beans",
						(app) -> app.status("/actuator/metrics")),
				Push.any("spring.jackson.serialization.indent-output", "true", (app) -> app.get("/stock")),
				Push.any("spring.web.error.include-path", "always", (app) -> app.json("/missing").has("path")),
				Push.any("spring.cloud.zookeeper.discovery.metadata.weight", "7", Instance::registeredWeights));
	}

	private static List<Push> jpa() {
		return List.of(
				Push.any("spring.datasource.url", "jdbc:h2:mem:other",
						(app) -> app.bean(HikariDataSource.class).getJdbcUrl()),
				Push.any("spring.datasource.hikari.maximum-pool-size", "4",
						(app) -> app.bean(HikariDataSource.class).getMaximumPoolSize()),
				Push.any("spring.jpa.properties.hibernate.jdbc.batch_size", "50",
						(app) -> app.bean(EntityManagerFactory.class)
							.getProperties()
							.get("hibernate.jdbc.batch_size")));
	}

	private static List<Push> feign() {
		String prefix = "spring.cloud.openfeign.client.config.supplies.";
		return List.of(
				Push.any(prefix + "url", "${upstream}/v2", (app) -> app.bean(Supplies.class).list().startsWith("/v2")),
				Push.any(prefix + "default-request-headers.X-Tag", "pushed",
						(app) -> app.bean(Supplies.class).list().contains("pushed")));
	}

	private static List<Push> resilience4j() {
		return List.of(
				Push.any("resilience4j.circuitbreaker.instances.slowSupplier.slidingWindowSize", "30",
						(app) -> app.bean(CircuitBreakerRegistry.class)
							.circuitBreaker("slowSupplier")
							.getCircuitBreakerConfig()
							.getSlidingWindowSize()),
				Push.any("resilience4j.retry.configs.default.max-attempts", "5",
						(app) -> app.bean(RetryRegistry.class).retry("supplies").getRetryConfig().getMaxAttempts()));
	}

	private static List<Push> routes(String gateway) {
		String routes = "spring.cloud.gateway.server." + gateway + ".routes";
		return List.of(
				Push.live(routes + "[0].filters[0]", "PrefixPath=/v2", (app) -> app.get("/bikes/1").startsWith("/v2")),
				Push.live(routes + "[1].predicates[0]", "Path=/spares/**", (app) -> app.status("/spares/1")));
	}

	private static List<Push> reactiveGateway() {
		String prefix = "spring.cloud.gateway.server.webflux.";
		return List.of(
				Push.any(prefix + "httpclient.response-timeout", "20ms", (app) -> app.json("/silent").path("message")),
				Push.any(prefix + "default-filters[0]", "AddRequestHeader=X-Tag,pushed",
						(app) -> app.get("/bikes/1").contains("pushed")),
				Push.any(prefix + "globalcors.cors-configurations[/bikes/**].allowed-origins", "https://new.example",
						(app) -> app.statusForOrigin("/bikes/1", "https://new.example")));
	}

}
