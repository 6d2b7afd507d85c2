package io.roster.registry.instances.imports;

import java.net.URI;
import java.time.Duration;
import java.util.List;

import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.AbstractRegistryTests;
import io.roster.registry.ApiClient;
import io.roster.registry.RegistryServerApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A team imports all services of another registry-server. */
@Tag("slow")
class ImportOfAllTests extends AbstractRegistryTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	@Test
	void ownServicesStayApartAndFailingImportsAreNamed() throws Exception {
		String url = "http://" + this.api.get("/api/v1/services").uri().getAuthority();
		try (LocalEnsemble own = LocalEnsemble.start(1);
				ConfigurableApplicationContext server = new SpringApplicationBuilder(RegistryServerApplication.class)
					.run("--server.port=0", "--spring.cloud.zookeeper.connect-string=" + own.connectString(),
							"--roster.imports[0].url=" + url, "--roster.imports[0].services=*,both-named",
							"--roster.imports[1].url=" + url + "/wrong", "--roster.imports[1].services=*",
							"--roster.imports[2].url=" + url + "/wrong", "--roster.imports[2].services=invoices",
							"--roster.imports[3].url=" + url, "--roster.imports[3].services=maps",
							"--roster.imports[3].token=s3cret\nkey")) {
			ApiClient team = new ApiClient(
					server.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
			this.nodes.add("both-named", 9002);
			this.nodes.add("both-own", 9002);
			awaitPorts(team, "both-own", 9002);
			register(team, "both-named");
			String instance = register(team, "both-own");
			awaitPorts(team, "both-own", 9001);
			awaitPorts(team, "both-named", 9001, 9002);

			team.send("DELETE", instance, "");
			awaitPorts(team, "both-own");
			this.nodes.add("only-there", 9002);
			awaitPorts(team, "only-there", 9002);
			assertThat(ports(team, "both-own")).isEmpty();

			await().atMost(BOUND).until(() -> team.json("/api/v1/reserves").path("failingImports").size() == 3);
			assertThat(team.get("/api/v1/reserves").body()).contains(url + "/wrong", "invoices", "it answers 40")
				.doesNotContain("s3cret");
		}
	}

	private static String register(ApiClient team, String service) throws Exception {
		return URI
			.create(team
				.send("POST", "/api/v1/services/" + service + "/instances",
						"{\"address\":\"127.0.0.1\",\"port\":9001,\"ttl\":\"1h\"}")
				.headers()
				.firstValue("Location")
				.orElseThrow())
			.getPath();
	}

	private static void awaitPorts(ApiClient team, String service, Integer... ports) {
		await().atMost(BOUND).untilAsserted(() -> assertThat(ports(team, service)).containsExactlyInAnyOrder(ports));
	}

	private static List<Integer> ports(ApiClient team, String service) throws Exception {
		return team.json("/api/v1/services/" + service)
			.path("instances")
			.valueStream()
			.map((each) -> each.path("port").asInt())
			.toList();
	}

}
