package io.roster.acceptance;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.roster.acceptance.Http.Answer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.client.ZKClientConfig;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The two ways into an installation, HTTP and ZooKeeper, and the table of who may do what
 * at each.
 *
 * @param http trusts the server
 * @param url the address of registry-server
 * @param key the API key of an operator; empty if HTTP needs none
 * @param connectString the ensemble
 * @param tls what all clients of ZooKeeper have, also a certificate that all share
 */
record Doors(HttpClient http, URI url, String key, String connectString, ZKClientConfig tls) {

	static final Duration BOUND = Duration.ofSeconds(90);

	private static final List<String> ZNODES = List.of("/", "/config", "/servers", "/services", "/locks", "/roster",
			"/zookeeper", "/zookeeper/quota", "/team-a", "/zookeeper/quota/team-a");

	private static final List<String> CALLS = List.of("GET /services", "POST /services/maps/instances",
			"PUT /config/maps/zoom", "DELETE /znodes?path=/config", "POST /locks/report/leases", "POST /teams",
			"DELETE /teams/team-a", "GET /ensemble/backup", "GET /access");

	private static final List<String> READS = List.of("exists", "getData", "getChildren", "countChildren", "getACL");

	/** Waits until the server has a session with ZooKeeper, and adds a team. */
	JsonNode addTeam(String name) throws IOException, InterruptedException {
		Awaitility.await().atMost(BOUND).ignoreExceptions().until(() -> call(this.key, "GET /teams", "").is(200));
		Answer answer = call(this.key, "POST /teams", "{\"name\":\"%s\"}".formatted(name));
		assertThat(answer.status()).as(answer.body()).isEqualTo(201);
		return answer.json();
	}

	/** The codes of what the server warns of. */
	List<String> warnings() throws IOException, InterruptedException {
		Answer answer = call(this.key, "GET /access", "");
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		return answer.json()
			.path("findings")
			.valueStream()
			.filter((finding) -> finding.path("severity").asString().equals("warning"))
			.map((finding) -> finding.path("code").asString())
			.toList();
	}

	/** Neither a caller without a key nor one with the key of another team gets in. */
	void assertHttpIsClosed(String keyOfOtherTeam) throws IOException, InterruptedException {
		for (String caller : List.of("", keyOfOtherTeam)) {
			for (String call : CALLS) {
				assertThat(call(caller, call, "{}").status()).as(call).isEqualTo(401);
			}
		}
	}

	/** Nobody without a password, and no user of a team, gets at a znode of others. */
	void assertZooKeeperIsClosed(JsonNode otherTeam) throws InterruptedException {
		try (Stranger stranger = client("")) {
			// The server closes the znodes beside its start.
			Awaitility.await("/ is closed").atMost(BOUND.dividedBy(3)).until(() -> !stranger.mayRead("/"));
		}
		SoftAssertions table = new SoftAssertions();
		for (Map.Entry<String, String> who : Map
			.of("no credentials", "", "servers of another team", servers(otherTeam), "applications of another team",
					applications(otherTeam))
			.entrySet()) {
			try (Stranger client = client(who.getValue())) {
				for (String path : ZNODES) {
					table.assertThat(allowed(client, path)).as("%s at %s", who.getKey(), path).isSubsetOf("exists");
				}
			}
		}
		table.assertAll();
	}

	/** The applications register, and only read the configuration. */
	void assertApplicationsWork(String login) throws InterruptedException {
		try (Stranger application = client(login)) {
			assertThat(allowed(application, "/servers")).contains("getChildren", "create")
				.doesNotContain("delete", "setACL");
			assertThat(allowed(application, "/config")).containsExactlyInAnyOrderElementsOf(READS);
			assertThat(allowed(application, "/roster/config")).containsExactlyInAnyOrderElementsOf(READS);
			assertThat(allowed(application, "/")).containsExactlyInAnyOrderElementsOf(READS);
			assertThat(allowed(application, "/team-a")).isSubsetOf("exists");
		}
	}

	Stranger client(String login) throws InterruptedException {
		return new Stranger(this.connectString, login, this.tls);
	}

	static String servers(JsonNode team) {
		return team.path("username").asString() + ":" + team.path("password").asString();
	}

	static String applications(JsonNode team) {
		return team.path("clientUsername").asString() + ":" + team.path("clientPassword").asString();
	}

	/** A znode that is not empty could be deleted as soon as it is. */
	static List<String> allowed(Stranger client, String path) throws InterruptedException {
		return client.tryAll(path)
			.entrySet()
			.stream()
			.filter((result) -> result.getValue() == Code.OK || result.getValue() == Code.NOTEMPTY)
			.map(Map.Entry::getKey)
			.toList();
	}

	private Answer call(String caller, String call, String body) throws IOException, InterruptedException {
		String[] parts = call.split(" ", 2);
		HttpRequest.Builder request = HttpRequest.newBuilder(this.url.resolve("/api/v1" + parts[1]))
			.timeout(BOUND)
			.header("Content-Type", "application/json")
			.method(parts[0], BodyPublishers.ofString(body));
		if (!caller.isEmpty()) {
			request.header("Authorization", "Bearer " + caller);
		}
		HttpResponse<String> response = this.http.send(request.build(), BodyHandlers.ofString());
		return new Answer(response.statusCode(), response.body());
	}

}
