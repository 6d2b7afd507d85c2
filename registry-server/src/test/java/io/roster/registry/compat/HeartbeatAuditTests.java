package io.roster.registry.compat;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.micrometer.core.instrument.MeterRegistry;
import io.roster.ensemble.Loggers;
import io.roster.registry.AbstractServerTests;
import io.roster.registry.ApiClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * In every API, a successful heartbeat that changes nothing is logged only at DEBUG.
 */
@Isolated("changes the level of a logger")
@TestPropertySource(properties = "test.own=consul")
class HeartbeatAuditTests extends AbstractServerTests {

	private static final String EUREKA_INSTANCE = """
			{"hostName":"127.0.0.1","instanceId":"audited","status":"UP","port":{"$":9001,"@enabled":"true"}}""";

	private final BlockingQueue<ILoggingEvent> lines = new LinkedBlockingQueue<>();

	private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {

		@Override
		protected void append(ILoggingEvent event) {
			if (event.getFormattedMessage().matches(".*(audited|peerreplication|service/register).*")) {
				HeartbeatAuditTests.this.lines.add(event);
			}
		}

	};

	@BeforeEach
	void listen() {
		this.appender.start();
		Loggers.of("io.roster.audit").addAppender(this.appender);
		Loggers.of("io.roster.audit.routine").setLevel(Level.DEBUG);
	}

	@AfterEach
	void stopListening() {
		Loggers.of("io.roster.audit.routine").setLevel(null);
		Loggers.of("io.roster.audit").detachAppender(this.appender);
	}

	@Test
	void ownApi() throws Exception {
		String instances = "/api/v1/services/audited/instances";
		String id = ApiClient.json(this.api.send("POST", instances, "{\"address\":\"127.0.0.1\",\"port\":9001}"))
			.get("id")
			.asString();
		assertThat(nextLine().getLevel()).isEqualTo(Level.INFO);
		assertLogged(Level.DEBUG, 200, "PUT", instances + "/" + id + "/heartbeat", "");
		assertThat(this.api.send("DELETE", instances + "/" + id).statusCode()).isEqualTo(204);
		assertThat(nextLine().getLevel()).isEqualTo(Level.INFO);
		assertLogged(Level.INFO, 410, "PUT", instances + "/" + id + "/heartbeat", "");
	}

	@Test
	void eureka(@Autowired MeterRegistry meters) throws Exception {
		String instance = "/eureka/apps/audited/audited";
		assertLogged(Level.INFO, 204, "POST", "/eureka/apps/audited", "{\"instance\":" + EUREKA_INSTANCE + "}");
		assertLogged(Level.DEBUG, 200, "PUT", instance, "");
		assertLogged(Level.INFO, 200, "PUT", instance + "/status?value=DOWN", "");
		assertLogged(Level.INFO, 200, "DELETE", instance, "");
		assertLogged(Level.INFO, 404, "PUT", instance, "");
		await().atMost(Duration.ofSeconds(30))
			.until(() -> meters.find("http.server.requests")
				.tags("method", "PUT", "uri", "/eureka/apps/{app}/{id}", "status", "200")
				.timer() != null);
	}

	@Test
	void eurekaPeer() throws Exception {
		String heartbeat = "{\"appName\":\"audited-peer\",\"id\":\"audited\",\"action\":\"Heartbeat\"}";
		String registration = heartbeat.replace("\"Heartbeat\"", "\"Register\",\"instanceInfo\":" + EUREKA_INSTANCE);
		assertBatchLogged(Level.INFO, heartbeat);
		assertBatchLogged(Level.INFO, registration);
		assertBatchLogged(Level.DEBUG, heartbeat);
		assertBatchLogged(Level.INFO, heartbeat + "," + registration);
		assertBatchLogged(Level.INFO, heartbeat.replace("Heartbeat", "Cancel"));
	}

	@Test
	void consul() throws Exception {
		assertLogged(Level.INFO, 200, "PUT", "/v1/agent/service/register",
				"{\"Name\":\"audited-check\",\"Port\":9001,\"Check\":{\"TTL\":\"10m\"}}");
		for (String report : new String[] { "pass/%s", "fail/%s", "fail/%s?note=full", "warn/%s", "pass/%s" }) {
			String path = "/v1/agent/check/" + report.formatted("service:audited-check");
			assertLogged(Level.INFO, 200, "PUT", path, "");
			assertLogged(Level.DEBUG, 200, "PUT", path, "");
		}
		String update = "/v1/agent/check/update/service:audited-check";
		assertLogged(Level.DEBUG, 200, "PUT", update, "{\"Status\":\"passing\"}");
		assertLogged(Level.INFO, 200, "PUT", update, "{\"Status\":\"critical\"}");
		assertLogged(Level.INFO, 200, "PUT", "/v1/agent/service/deregister/audited-check", "");
		assertLogged(Level.INFO, 404, "PUT", update, "{\"Status\":\"passing\"}");
	}

	private void assertBatchLogged(Level level, String changes) throws Exception {
		assertLogged(level, 200, "POST", "/eureka/peerreplication/batch/", "{\"replicationList\":[" + changes + "]}");
	}

	private void assertLogged(Level level, int status, String method, String path, String body) throws Exception {
		assertThat(this.api.send(method, path, body).statusCode()).as(path).isEqualTo(status);
		assertThat(nextLine().getLevel()).as(path + " " + body).isEqualTo(level);
	}

	private ILoggingEvent nextLine() throws InterruptedException {
		ILoggingEvent line = this.lines.poll(30, TimeUnit.SECONDS);
		assertThat(line).isNotNull();
		return line;
	}

}
