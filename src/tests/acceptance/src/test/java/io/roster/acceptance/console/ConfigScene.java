package io.roster.acceptance.console;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

import io.roster.acceptance.Http;
import org.jspecify.annotations.NullMarked;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sixty stored values of a gateway, and the reports of its three instances. Nothing
 * connects to the addresses in the values.
 */
@NullMarked
final class ConfigScene {

	static final String ROUTES = "spring.cloud.gateway.server.webflux.routes";

	/** The last key in alphabetical order. */
	static final String REFUSED = "spring.datasource.hikari.maximum-pool-size";

	private static final List<String> SERVICES = List.of("customers", "visits", "vets", "billing", "notifications");

	private static final String SERVICE_VALUES = """
			spring.cloud.gateway.server.webflux.routes[%1$d].id=%2$s-service
			spring.cloud.gateway.server.webflux.routes[%1$d].uri=lb://%2$s-service
			spring.cloud.gateway.server.webflux.routes[%1$d].predicates[0]=Path=/api/%2$s/**
			spring.cloud.gateway.server.webflux.routes[%1$d].filters[0]=StripPrefix=2
			spring.cloud.gateway.server.webflux.routes[%1$d].metadata.response-timeout=2000
			resilience4j.circuitbreaker.instances.%2$s.slidingWindowSize=20
			resilience4j.circuitbreaker.instances.%2$s.permittedNumberOfCallsInHalfOpenState=3
			resilience4j.circuitbreaker.instances.%2$s.wait-duration-in-open-state=30s
			resilience4j.retry.instances.%2$s.retry-exceptions[0]=java.util.concurrent.TimeoutException
			resilience4j.timelimiter.instances.%2$s.timeout-duration=4s
			logging.level.com.example.clinic.%2$s=INFO
			""";

	private static final String OTHER_VALUES = """
			management.endpoints.web.exposure.include=health,info,metrics,prometheus,loggers,gateway,circuitbreakers
			reports.datasource.url=jdbc:mysql://reports.db.example:3306/clinic?useUnicode=true&serverTimezone=UTC
			server.shutdown=graceful
			spring.datasource.hikari.jdbc-url=jdbc:postgresql://primary.db.example:5432/clinic?sslmode=verify-full
			spring.datasource.hikari.maximum-pool-size=twenty
			""";

	private static final String REPORT = """
			{"application": "gateway", "instance": "127.0.0.1:%d", "revision": "%d", "contexts": ["/config/gateway"],
			 "evidence": true, "publicReasons": true, "refused": [%s],
			 "notes": [{"context": "/config/gateway", "property": "server.shutdown", "kind": "restart",
			            "reason": "it was read only at the start"}],
			 "hiddenLists": [{"context": "/config/gateway", "list": "%s", "elements": 4}]}""";

	private final CallScene server;

	ConfigScene(CallScene server) {
		this.server = server;
	}

	void begin() throws Exception {
		this.server.connect();
		fill();
	}

	/** Writes the values and the reports to a server that is connected. */
	void fill() throws Exception {
		for (int i = 0; i < SERVICES.size(); i++) {
			store(SERVICE_VALUES.formatted(i, SERVICES.get(i)));
		}
		store(OTHER_VALUES);
		report(8001, "");
		report(8002, "");
		refuse(REFUSED);
	}

	/** Stores lines of the form {@code key=value}. */
	void store(String lines) {
		for (String line : lines.lines().toList()) {
			String[] parts = line.split("=", 2);
			String path = "/api/v1/config/gateway/" + URLEncoder.encode(parts[0], StandardCharsets.UTF_8);
			Http.Answer answer = Http.put(this.server.uri(path), "{\"value\":\"%s\"}".formatted(parts[1]));
			assertThat(answer.status()).as(answer.body()).isBetween(200, 201);
		}
	}

	/** Makes the third instance refuse this key, and no other key. */
	void refuse(String key) throws Exception {
		report(8003, """
				{"context": "/config/gateway", "property": "%s",
				 "reason": "its value is not a whole number of the type int"}""".formatted(key));
	}

	private void report(int port, String refused) throws Exception {
		this.server.writeReport(port, REPORT.formatted(port, Long.MAX_VALUE, refused, ROUTES));
	}

}
