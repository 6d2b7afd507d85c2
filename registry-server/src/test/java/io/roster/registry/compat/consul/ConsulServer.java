package io.roster.registry.compat.consul;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;

import io.roster.ensemble.FreePorts;
import io.roster.registry.ApiClient;
import io.roster.registry.compat.Programs;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A real Consul server with ACLs, which keeps its data in memory.
 */
final class ConsulServer implements AutoCloseable {

	/** Somebody who may do everything. */
	private static final String ADMINISTRATOR = "11111111-1111-1111-1111-111111111111";

	/** The token for registry-server. */
	static final String TOKEN = "22222222-2222-2222-2222-222222222222";

	private static final String CONFIGURATION = """
			acl { enabled = true default_policy = "deny" tokens { master = "%1$s" agent = "%1$s" } }"""
		.formatted(ADMINISTRATOR);

	private final String program;

	private final Path log;

	private final int port = FreePorts.next();

	private final ApiClient api = new ApiClient(this.port);

	private Process process;

	private String policy = "";

	ConsulServer(String program, Path log) throws IOException {
		this.program = program;
		this.log = log;
		this.process = start();
	}

	int port() {
		return this.port;
	}

	private Process start() throws IOException {
		Process started = Programs
			.run(this.program, "agent", "-dev", "-bind=127.0.0.1", "-client=127.0.0.1", "-http-port=" + this.port,
					"-server-port=" + FreePorts.next(), "-serf-lan-port=" + FreePorts.next(), "-serf-wan-port=-1",
					"-dns-port=-1", "-grpc-port=-1", "-hcl=" + CONFIGURATION)
			.redirectErrorStream(true)
			.redirectOutput(this.log.toFile())
			.start();
		try {
			await("Consul, " + this.log).atMost(Duration.ofSeconds(60))
				.ignoreExceptions()
				.until(() -> !get("/v1/catalog/nodes").isEmpty());
			return started;
		}
		catch (RuntimeException | Error ex) {
			started.destroyForcibly();
			throw ex;
		}
	}

	/** The server comes back without its data. */
	void restart() throws IOException {
		close();
		this.process = start();
	}

	/** Makes the token of registry-server. */
	void allow(String rules) {
		this.policy = send("PUT", "/v1/acl/policy", ApiClient.body("Name", "roster", "Rules", rules)).get("ID")
			.asString();
		send("PUT", "/v1/acl/token", "{\"SecretID\":\"" + TOKEN + "\",\"Policies\":[{\"Name\":\"roster\"}]}");
	}

	/** Changes what the token of registry-server may do. */
	void allowInstead(String rules) {
		send("PUT", "/v1/acl/policy/" + this.policy,
				ApiClient.body("ID", this.policy, "Name", "roster", "Rules", rules));
	}

	JsonNode get(String path) {
		return send("GET", path, "");
	}

	JsonNode send(String method, String path, String body) {
		try {
			HttpResponse<String> answer = this.api.send(method, path, body, "X-Consul-Token", ADMINISTRATOR);
			assertThat(answer.statusCode()).as("%s: %s", path, answer.body()).isEqualTo(200);
			return ApiClient.parse(answer.body());
		}
		catch (IOException ex) {
			throw new AssertionError(path, ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new AssertionError(path, ex);
		}
	}

	@Override
	public void close() {
		this.process.destroyForcibly();
		int unused = Programs.end(this.process);
	}

}
