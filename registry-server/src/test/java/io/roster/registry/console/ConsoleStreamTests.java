package io.roster.registry.console;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

import io.roster.http.stream.EventReader;
import io.roster.registry.AbstractRegistryTests;
import io.roster.registry.Nodes;
import io.roster.registry.config.ConfigTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class ConsoleStreamTests extends AbstractRegistryTests {

	@Test
	void sendsExistingInstancesAndThenAdditionsAndRemovals() throws Exception {
		String first = this.nodes.add("console", 9001);
		try (EventReader reader = this.api.stream("/api/v1/console/stream")) {
			// At once, or as an instance that was added where the mirror had not seen it
			// yet.
			await().atMost(Duration.ofSeconds(30))
				.until(() -> reader.unread().anyMatch((event) -> event.data().toString().contains(first)));
			String second = this.nodes.add("console", 9002);
			awaitTold(reader, "instance",
					(data) -> data.get("change").asString().equals("added")
							&& data.get("instance").get("id").asString().equals(second)
							&& data.get("instance").get("port").asInt() == 9002);
			this.nodes.remove(second);
			awaitTold(reader, "instance", (data) -> data.get("change").asString().equals("removed")
					&& data.get("instance").get("id").asString().equals(second));
		}
	}

	@Test
	void sendsTheEnsembleItsElectionsAndTheStaleness() throws Exception {
		try (EventReader reader = this.api.stream("/api/v1/console/stream")) {
			awaitTold(reader, "ensemble", (data) -> data.get("members").size() == 1);
			awaitTold(reader, "elections", (data) -> data.get("elections").isArray());
			awaitTold(reader, "state", (data) -> !data.get("stale").asBoolean());
		}
	}

	@Test
	@Tag("slow")
	void sendsTheActivityAndFoldsSimilarEvents() throws Exception {
		try (EventReader reader = this.api.stream("/api/v1/console/stream")) {
			for (int i = 0; i < 2; i++) {
				String id = this.nodes.add("comes-and-goes", 9001);
				awaitLine(reader, "comes-and-goes", "JOINED", i + 1);
				this.nodes.remove(id);
				JsonNode line = awaitLine(reader, "comes-and-goes", "LEFT", i + 1);
				assertThat(line.get("places").get("127.0.0.1:9001").asInt()).isEqualTo(i + 1);
			}
			this.api.send("PUT", "/api/v1/config/comes-and-goes/price", "{\"value\":\"2.75\"}");
			JsonNode line = awaitLine(reader, "comes-and-goes", "WRITTEN", 1);
			assertThat(line.get("value").asString()).isEqualTo("2.75");
			assertThat(line.get("principal").asString()).isEqualTo("anonymous");
		}
		try (EventReader later = this.api.stream("/api/v1/console/stream")) {
			awaitLine(later, "comes-and-goes", "LEFT", 2);
		}
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void aLineIsCompletedWhenItsRecordArrivesAfterTheValue() throws Exception {
		try (EventReader reader = this.api.stream("/api/v1/console/stream")) {
			this.nodes.write("/config/late/price", "2");
			assertThat(awaitLine(reader, "late", "WRITTEN", 1).has("principal")).isFalse();
			String version = this.api.json("/api/v1/config/late/price/versions").findValue("version").asString();
			this.nodes.write(ConfigTree.HISTORY_ROOT + "/late/price/v0000000000",
					"{\"value\":\"2\",\"by\":\"ann\",\"version\":\"" + version + "\"}");
			awaitTold(reader, "activity", (data) -> data.findValuesAsString("principal").contains("ann"));
		}
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void theEndOfAPlainClientMayBeAStop() throws Exception {
		try (EventReader reader = this.api.stream("/api/v1/console/stream")) {
			try (Nodes plainClient = new Nodes(connectString())) {
				plainClient.add("plain-client", "127.0.0.1:9001");
				awaitLine(reader, "plain-client", "JOINED", 1);
			}
			assertThat(awaitLine(reader, "plain-client", "LEFT", 1).path("mayBeStop").asBoolean(false)).isTrue();
		}
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void anOutageIsSentWhenItIsRecordedAlthoughTheMembersLookTheSame() throws Exception {
		try (EventReader reader = this.api.stream("/api/v1/console/stream")) {
			// The first line may come with an update that was due anyway.
			for (int member = 7; member <= 8; member++) {
				this.nodes.write("/roster/members/changes",
						"[{\"member\":%d,\"answers\":false,\"at\":\"%s\"}]".formatted(member, Instant.now()));
				awaitLine(reader, Integer.toString(member), "AWAY", 1);
			}
		}
	}

	@Test
	void aConfigEventNamesTheChangedApplication() throws Exception {
		try (EventReader reader = this.api.stream("/api/v1/console/stream")) {
			awaitTold(reader, "services", (data) -> true);
			this.nodes.write("/config/console/colour", "green");
			awaitTold(reader, "config", (data) -> data.get("application").asString().equals("console"));
			this.nodes.write("/roster/reports/0/console", """
					{"application":"sign","revision":"1","publicReasons":true,
					"refused":[{"context":"/config/sign","property":"colour","reason":"is no colour"}]}""");
			awaitTold(reader, "config", (data) -> data.get("application").asString().equals("sign"));
		}
	}

	@Test
	@Tag("slow")
	void saysWhenTheLockServiceDoesNotAnswer() throws Exception {
		try (EventReader reader = this.api.stream("/api/v1/console/stream")) {
			awaitTold(reader, "locks", (data) -> !data.get("available").asBoolean()
					&& data.get("trouble").asString().equals("unreachable"));
		}
		HttpResponse<String> refused = this.api.get("/api/v1/lock-service/locks");
		assertThat(refused.statusCode()).isEqualTo(503);
		assertThat(refused.body()).contains("urn:roster:problem:lock-service-unreachable");
	}

	@Test
	void theConsoleIsServedWithNoCacheAndAContentSecurityPolicy() throws Exception {
		HttpResponse<String> page = this.api.get("/");
		assertThat(page.body()).contains("assets/app.js");
		assertThat(page.headers().firstValue("cache-control")).hasValue("no-cache");
		assertThat(page.headers().firstValue("content-security-policy"))
			.hasValueSatisfying((policy) -> assertThat(policy).contains("default-src 'self'"));
		HttpResponse<String> library = this.api.get("/webjars/lit-html/lit-html.js");
		assertThat(library.statusCode()).isEqualTo(200);
		assertThat(library.headers().firstValue("cache-control")).hasValue("no-cache");
	}

	private static JsonNode awaitLine(EventReader reader, String subject, String change, int count) {
		return await(subject + " " + change).atMost(Duration.ofSeconds(30))
			.until(() -> reader.unread()
				.filter((event) -> event.name().equals("activity"))
				.flatMap((event) -> event.data().get("changed").valueStream())
				.filter((line) -> line.get("subject").get(0).asString().equals(subject)
						&& line.get("change").asString().equals(change) && line.get("count").asInt() == count)
				.findFirst(), Optional::isPresent)
			.orElseThrow();
	}

	private static void awaitTold(EventReader reader, String name, Predicate<JsonNode> what) {
		await(name).atMost(Duration.ofSeconds(30))
			.until(() -> reader.unread().anyMatch((event) -> event.name().equals(name) && what.test(event.data())));
	}

}
