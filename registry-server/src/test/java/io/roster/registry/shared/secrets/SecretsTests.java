package io.roster.registry.shared.secrets;

import java.lang.reflect.RecordComponent;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import io.roster.http.access.TestKey;
import io.roster.http.stream.EventReader;
import io.roster.registry.ApiClient;
import io.roster.registry.Nodes;
import io.roster.registry.Problems;
import io.roster.registry.RegistryServerApplication;
import io.roster.registry.shared.Fingerprint;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

import static io.roster.registry.ApiClient.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Each secret of these tests contains {@link #SECRET}. */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class SecretsTests {

	private static final String SECRET = "hunter";

	private static final String MASK = "******";

	private static final String CONFIG = "/api/v1/config/";

	private static final Duration BOUND = Duration.ofSeconds(60);

	private static final Map<String, String> SHAPES = Map.of("db.password", "%s", "mq.url", "amqp://ann:%s@mq/a",
			"login", "${DB_PASSWORD:%s}", "db.url", "jdbc:mysql://db/a?password=%s&ssl=on", "long.url",
			"amqp://" + "a".repeat(85) + ":%s@mq/a");

	/** Secrets that no pattern recognizes, and a PEM block. */
	private static final Map<String, String> LIBRARY_SHAPES = Map.of("stripe.key", "sk_%s", "tls.pem",
			"-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----", "spring.rabbitmq.addresses", "ann:%s@mq",
			"kafka.basic.auth.user.info", "ann:%s", "gateway.filter", "AddRequestHeader=Authorization, Bearer %s");

	private final TestKey viewerKey = TestKey.make("vic", "viewer");

	private final TestKey clientKey = TestKey.make("billing", "client");

	private final TestKey operatorKey = TestKey.make("ann", "operator");

	private final TestKey ownerKey = TestKey.make("shop-pipeline", "viewer");

	private final TestKey neighbourKey = TestKey.make("other-pipeline", "client");

	private final String[] owner = { "Authorization", "Bearer " + this.ownerKey.value() };

	private final String[] neighbour = { "Authorization", "Bearer " + this.neighbourKey.value() };

	private final String[] viewer = { "Authorization", "Bearer " + this.viewerKey.value() };

	private final String[] client = { "Authorization", "Bearer " + this.clientKey.value() };

	private final String[] operator = { "Authorization", "Bearer " + this.operatorKey.value() };

	private final String[] maskedOperator = with(this.operator, "mask");

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final Nodes nodes = new Nodes(this.ensemble.connectString());

	private final ConfigurableApplicationContext server;

	private final ApiClient api;

	SecretsTests() throws Exception {
		List<String> arguments = new ArrayList<>(
				List.of("--server.port=0", "--roster.console.lock-service=", "--roster.stream.heartbeat=100ms",
						"--roster.zookeeper.shared-roots=jobs", "--roster.access.api-keys[3].applications=shop",
						"--roster.access.api-keys[4].applications=sho,shop-*,application",
						"--spring.cloud.zookeeper.connect-string=" + this.ensemble.connectString()));
		for (String property : TestKey.properties(this.viewerKey, this.clientKey, this.operatorKey, this.ownerKey,
				this.neighbourKey)) {
			arguments.add("--" + property);
		}
		this.server = new SpringApplicationBuilder(RegistryServerApplication.class)
			.run(arguments.toArray(String[]::new));
		this.api = new ApiClient(this.server.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
		await().atMost(BOUND).until(() -> this.api.get("/api/v1/config", this.viewer).statusCode() == 200);
	}

	@AfterAll
	void stop() {
		this.server.close();
		this.nodes.close();
		this.ensemble.close();
	}

	@Test
	void noRouteOrStreamShowsASecret() throws Exception {
		List<String> versions = new ArrayList<>();
		for (Map.Entry<String, String> shape : SHAPES.entrySet()) {
			put("shop/" + shape.getKey(), shape.getValue().formatted(SECRET + "-old"));
			versions.add(put("shop/" + shape.getKey(), shape.getValue().formatted(SECRET + "-new")));
		}
		put("shop/gone.token", SECRET);
		this.api.send("DELETE", CONFIG + "shop/gone.token", "", this.operator);
		put("shop/size", "20");
		this.nodes.write("/config/shop/nested/secret", SECRET);
		this.nodes.write("/jobs/api-key", SECRET);
		this.nodes.write("/jobs/roster/config/other/password/v0000000000", body("value", SECRET));
		refuse("shop", "size", "password: '" + SECRET + "' 1' size must be between 20 and 30", "null");
		List<String> keys = Stream.concat(SHAPES.keySet().stream(), Stream.of("gone.token", "nested.secret")).toList();
		List<String> paths = new ArrayList<>(List.of("/config/shop/nested/secret", "/jobs/api-key",
				"/jobs/roster/config/other/password/v0000000000", "/roster/config/shop/db.password/v0000000000"));
		SHAPES.keySet().forEach((key) -> paths.add("/config/shop/" + key));
		Map<String, List<String>> arguments = Map.of("application", List.of("shop"), "selected", List.of("shop"), "key",
				keys, "version", versions, "search", List.of("url", "password", "mq", "ssl"), "path", paths);

		Set<String> showSecrets = new HashSet<>();
		Set<String> showOwnSecrets = new HashSet<>();
		for (Map.Entry<String, JsonNode> route : this.api.json("/v3/api-docs").get("paths").properties()) {
			JsonNode get = route.getValue().path("get");
			if (get.isMissingNode() || route.getKey().equals("/api/v1/ensemble/backup")) {
				continue;
			}
			boolean isStream = get.at("/responses/200/content").has("text/event-stream");
			for (String url : urlsOf(route.getKey(), get, arguments)) {
				if (read(url, isStream, this.operator).contains(SECRET)) {
					showSecrets.add(route.getKey());
				}
				String forOwner = read(url, isStream, this.owner);
				assertThat(forOwner).as("a quotation in %s", url).doesNotContain(SECRET + "' 1");
				if (forOwner.contains(SECRET)) {
					showOwnSecrets.add(route.getKey());
				}
				for (String[] caller : List.of(this.viewer, this.client, this.maskedOperator, this.neighbour,
						with(this.owner, "mask"))) {
					assertThat(read(url, isStream, caller)).as(url).doesNotContain(SECRET);
				}
			}
		}
		assertThat(showOwnSecrets).containsExactlyInAnyOrder("/api/v1/changes", "/api/v1/config",
				CONFIG + "{application}", CONFIG + "{application}/history/rollback",
				CONFIG + "{application}/history/undo", CONFIG + "{application}/history/steps/{version}",
				CONFIG + "{application}/{key}/versions", "/api/v1/console/stream");
		assertThat(showSecrets).containsAll(showOwnSecrets).contains("/api/v1/znodes");
		assertThat(read("/api/v1/console/stream?secrets=mask", true, this.operator)).contains(MASK)
			.doesNotContain(SECRET);
		Problems.assertProblem(this.api.get("/api/v1/ensemble/backup", this.client), 403, "forbidden");
	}

	@Test
	void noRouteOrStreamShowsAViewerAnyText() throws Exception {
		String secret = "sesame";
		List<String> versions = new ArrayList<>();
		for (Map.Entry<String, String> shape : LIBRARY_SHAPES.entrySet()) {
			String key = shape.getKey();
			put("pay/" + key, shape.getValue().formatted(secret + "-old"));
			versions.add(put("pay/" + key, shape.getValue().formatted(secret + "-new")));
		}
		refuse("pay", "stripe.key", "'sk_sesame-new' is not a number", quoted("pay", "stripe.key", "sk_sesame-new"));
		refuse("pay", "kafka.basic.auth.user.info", "'ann:sesame-new' is not a number", "null");
		List<String> keys = List.copyOf(LIBRARY_SHAPES.keySet());
		Map<String, List<String>> arguments = Map.of("application", List.of("pay"), "selected", List.of("pay"), "key",
				keys, "version", versions, "search", keys, "path",
				keys.stream().map((key) -> "/config/pay/" + key).toList());
		for (Map.Entry<String, JsonNode> route : this.api.json("/v3/api-docs").get("paths").properties()) {
			JsonNode get = route.getValue().path("get");
			boolean isStream = get.at("/responses/200/content").has("text/event-stream");
			for (String url : get.isMissingNode() ? List.<String>of() : urlsOf(route.getKey(), get, arguments)) {
				for (String[] caller : List.of(this.viewer, this.neighbour)) {
					assertThat(read(url, isStream, caller)).as(url).doesNotContain(secret);
				}
			}
		}
		for (String diff : List.of("config/pay/file/diff", "config/pay/files/diff", "config-files/diff")) {
			Problems.assertProblem(this.api.send("POST", "/api/v1/" + diff, "{}", this.viewer), 403, "forbidden");
		}
		assertThat(json("/api/v1/config?search=" + secret, this.viewer).at("/found/total").asInt()).isZero();
		assertThat(json("/api/v1/config?search=" + secret, this.maskedOperator).at("/found/total").asInt())
			.isEqualTo(4);
		assertThat(json(CONFIG + "pay", this.viewer).get("properties").propertyNames()).hasSameElementsAs(keys);
		assertThat(json(CONFIG + "pay", this.viewer).get("restricted").asBoolean()).isTrue();
	}

	@Test
	void eachAnswerWithAMaskedPartIsMaskable() {
		List<ResolvableType> answers = this.server
			.getBean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class)
			.getHandlerMethods()
			.values()
			.stream()
			.map((handler) -> ResolvableType.forMethodReturnType(handler.getMethod()))
			.filter((type) -> hasMaskedPart(type, new HashSet<>()))
			.toList();
		assertThat(answers).isNotEmpty().allSatisfy((answer) -> {
			ResolvableType body = answer;
			while (body.getGenerics().length == 1 && !Iterable.class.isAssignableFrom(body.toClass())) {
				body = body.getGeneric(0);
			}
			assertThat(Maskable.class.isAssignableFrom(body.toClass()) || body.toString().endsWith(".ZnodeView"))
				.as("%s", body)
				.isTrue();
		});
	}

	@Test
	void aViewerCannotConfirmAGuess() throws Exception {
		String first = put("guess/password", SECRET);
		put("guess/password", SECRET + "2");
		assertThat(json("/api/v1/config?search=" + SECRET, this.viewer).at("/found/total").asInt()).isZero();
		assertThat(json("/api/v1/config?search=" + SECRET, this.operator).at("/found/total").asInt()).isPositive();
		JsonNode znode = json("/api/v1/znodes?encoding=base64&path=/config/guess/password", this.viewer);
		assertThat(Base64.getDecoder().decode(znode.get("data").asString())).asString().isEqualTo(MASK);
		assertThat(json("/api/v1/znodes?path=/config/guess/password", this.viewer).at("/stat/dataLength").asInt())
			.isEqualTo(MASK.length());
		JsonNode preview = json(CONFIG + "guess/history/rollback?version=" + first, this.viewer);
		assertThat(preview.get("changes")).hasSize(1);
		assertThat(preview.at("/changes/0/masked").asBoolean()).isTrue();
		String fingerprint = preview.get("fingerprint").asString();
		Fingerprint ofShownLines = new Fingerprint();
		preview.get("changes").forEach((line) -> ofShownLines.add(line.toString()));
		assertThat(fingerprint).isEqualTo(ofShownLines.text());
		this.api.send("POST", CONFIG + "guess/history/rollback", body("version", first, "fingerprint", fingerprint),
				this.maskedOperator);
		assertThat(stored("guess/password")).isEqualTo(SECRET);
	}

	@Test
	void aReasonQuotesOnlyWhatTheCallerSees() throws Exception {
		List<String> keys = List.of("price", "pin.secret", "earlier");
		for (String key : keys) {
			put("shop-b/" + key, "3,20");
			String quoted = key.equals("earlier") ? "null" : quoted("shop-b", key, "3,20");
			refuse("shop-b", key, "bean 'a' fails: '3,20' is no " + key, quoted);
		}
		Map<String[], List<String>> expected = new IdentityHashMap<>();
		String price = "bean 'a' fails: '3,20' is no price";
		String pin = "bean 'a' fails: '******' is no pin.secret";
		expected.put(this.viewer, List.of("bean 'a' fails: '******' is no price", pin, "bean '******'…"));
		expected.put(with(this.neighbour, "mask"), List.of(price, pin, "bean '******'…"));
		expected.put(this.maskedOperator, List.of(price, pin, "bean 'a' fails: '3,20' is no earlier"));
		for (Map.Entry<String[], List<String>> caller : expected.entrySet()) {
			JsonNode properties = json(CONFIG + "shop-b", caller.getKey()).get("properties");
			assertThat(keys).map((key) -> properties.get(key).at("/refused/reasons/0").asString())
				.isEqualTo(caller.getValue());
		}
	}

	@Test
	void aViewerWhoAsksForASecretIsRefused() throws Exception {
		put("asked/password", SECRET);
		put("asked/size", "20");
		String[] asking = with(this.viewer, "show");
		HttpResponse<String> refused = this.api.get(CONFIG + "asked/password/versions", asking);
		Problems.assertProblem(refused, 403, "forbidden");
		assertThat(refused.body()).contains("'password' of asked", "operator");
		Problems.assertProblem(this.api.get("/api/v1/znodes?path=/config/asked/password", asking), 403, "forbidden");
		assertThat(json(CONFIG + "asked/size/versions", asking).at("/versions/0").has("masked")).isFalse();
		assertThat(json(CONFIG + "asked", with(this.operator, "show")).toString()).contains(SECRET)
			.doesNotContain("masked");
		Problems.assertProblem(
				this.api.send("PUT", CONFIG + "asked/size", body("value", "1"), with(this.operator, "no")), 400,
				"invalid-request");
		assertThat(stored("asked/size")).isEqualTo("20");
	}

	@Test
	void theRefusalOfAFileDoesNotQuoteItsPassword() throws Exception {
		for (String format : List.of("'%s", "*%s", "!%s x", "!!%s x", "@%s", "%s: x", "%s\n b: c")) {
			String file = body("format", "YAML", "text", "password: " + format.formatted(SECRET));
			HttpResponse<String> refused = this.api.send("POST", CONFIG + "broken/file/diff", file,
					this.maskedOperator);
			Problems.assertProblem(refused, 400, "invalid-request");
			assertThat(refused.body()).contains("line").doesNotContain(SECRET);
		}
	}

	@Test
	void theMaskedFormOfAStoredValueChangesNothing() throws Exception {
		put("kept/password", SECRET);
		put("kept/url", "amqp://ann:" + SECRET + "@mq");
		String url = "amqp://ann:******@mq";
		put("kept/password", MASK);
		assertThat(step("kept", "url", url).statusCode()).isEqualTo(200);
		assertThat(writeZnode("/config/kept/url", url).statusCode()).isEqualTo(200);
		String files = "{\"prune\":true,\"files\":" + body("kept.properties", "password=******\nurl=" + url) + "}";
		JsonNode diff = ApiClient.json(this.api.send("POST", CONFIG + "kept/files/diff", files, this.maskedOperator));
		assertThat(diff.get("changes")).isEmpty();
		assertThat(diff.get("unchanged")).hasSize(2);
		assertThat(diff.toString()).doesNotContain(SECRET);
		assertThat(stored("kept/password")).isEqualTo(SECRET);
		assertThat(stored("kept/url")).isEqualTo("amqp://ann:" + SECRET + "@mq");
		assertThat(json(CONFIG + "kept/password/versions", this.operator).toString()).doesNotContain(MASK);
		put("kept/log.replacement", MASK);
		assertThat(stored("kept/log.replacement")).isEqualTo(MASK);
	}

	@Test
	void anyOtherMaskIsRefused() throws Exception {
		put("moved/db.url", "amqp://ann:" + SECRET + "@mq");
		String moved = "amqp://ann:******@other";
		for (HttpResponse<String> refused : List.of(step("moved", "db.url", moved), step("moved", "db.password", MASK),
				this.api.send("PUT", CONFIG + "moved/db.url", body("value", moved), this.operator),
				this.api.send("POST", CONFIG + "moved/file/diff", body("text", "db.url=" + moved), this.operator),
				writeZnode("/config/moved/db.url", moved), this.api.send("POST", "/api/v1/znodes?force=true",
						body("path", "/config/moved/db.password", "data", MASK), this.operator))) {
			Problems.assertProblem(refused, 400, "invalid-request");
			assertThat(refused.body()).contains("db.", "mask");
		}
		assertThat(stored("moved/db.url")).isEqualTo("amqp://ann:" + SECRET + "@mq");
		assertThat(this.nodes.exists("/config/moved/db.password")).isFalse();
	}

	@Test
	void aViewerDoesNotSeeTheZnodesOfOtherPrograms() throws Exception {
		List<String> foreign = List.of("/config/changes", "/config/brokers", "/config/topics", "/config/users/alice",
				"/other/alice");
		for (String path : foreign) {
			this.nodes.write(path, "scram");
		}
		this.nodes.write("/jobs/alice", "1");
		// This read makes the server catch up.
		json("/api/v1/config", this.viewer);
		for (String path : foreign) {
			for (String call : List.of("?path=", "/search?path=", "/stream?path=")) {
				Problems.assertProblem(this.api.get("/api/v1/znodes" + call + path, this.viewer), 403, "forbidden");
			}
			assertThat(json("/api/v1/znodes?path=" + path, this.operator).get("data").asString()).isEqualTo("scram");
		}
		assertThat(json("/api/v1/znodes?path=/", this.viewer).toString()).contains("jobs").doesNotContain("other");
		assertThat(json("/api/v1/znodes?path=/config", this.viewer).toString()).doesNotContain("users");
		assertThat(json("/api/v1/znodes/search?text=alice", this.viewer).get("paths")).map(JsonNode::asString)
			.containsExactly("/jobs/alice");
		try (EventReader events = this.api.stream("/api/v1/znodes/stream?recursive=true&path=/", this.viewer)) {
			await().atMost(BOUND).until(() -> !events.nextOfAll().data().get("stale").asBoolean());
			this.nodes.write("/config/users/alice", "changed");
			this.nodes.write("/other/alice", "changed");
			this.nodes.write("/jobs/alice", "2");
			assertThat(events.next("changed").data().get("path").asString()).isEqualTo("/jobs/alice");
		}
	}

	private static boolean hasMaskedPart(ResolvableType type, Set<Class<?>> seen) {
		Class<?> raw = type.toClass();
		if (raw.isRecord() && seen.add(raw)) {
			for (RecordComponent part : raw.getRecordComponents()) {
				if (part.getName().startsWith("masked")
						|| hasMaskedPart(ResolvableType.forType(part.getGenericType()), seen)) {
					return true;
				}
			}
		}
		return Arrays.stream(type.getGenerics()).anyMatch((generic) -> hasMaskedPart(generic, seen));
	}

	/** Returns a URL for each combination of the arguments that the operation takes. */
	private static List<String> urlsOf(String template, JsonNode operation, Map<String, List<String>> arguments) {
		List<String> urls = List.of(template + "?");
		for (JsonNode parameter : operation.path("parameters")) {
			String name = parameter.get("name").asString();
			boolean isInPath = parameter.get("in").asString().equals("path");
			if (isInPath || arguments.containsKey(name)) {
				List<String> values = arguments.getOrDefault(name, List.of("shop"));
				urls = urls.stream()
					.flatMap((url) -> values.stream()
						.map((value) -> isInPath ? url.replace("{" + name + "}", value)
								: url + name + "=" + value + "&"))
					.toList();
			}
		}
		return urls;
	}

	/** Reads a stream until it has become idle. */
	private String read(String url, boolean isStream, String[] caller) throws Exception {
		if (!isStream) {
			return this.api.get(url, caller).body();
		}
		if (this.api.send("HEAD", url, "", caller).statusCode() != 200) {
			return this.api.get(url, caller).body();
		}
		StringBuilder text = new StringBuilder();
		try (EventReader events = this.api.stream(url, caller)) {
			int idle = 0;
			while (idle < 2) {
				EventReader.Event event = events.nextOfAll();
				text.append(event.data());
				idle = Set.of("heartbeat", "state").contains(event.name()) ? idle + 1 : 0;
			}
		}
		return text.toString();
	}

	private static String quoted(String application, String key, String text) {
		return "[" + body("context", "/config/" + application, "property", key, "text", text) + "]";
	}

	private void refuse(String application, String key, String reason, String quoted) throws Exception {
		await().atMost(BOUND).until(() -> this.nodes.exists("/roster/reports/a"));
		this.nodes.write("/roster/reports/a/" + application + key, """
				{"application":"%1$s","instance":"%2$s","revision":"999999999999","contexts":["/config/%1$s"],\
				"publicReasons":true,"refused":[{"context":"/config/%1$s","property":"%2$s","reason":"%3$s",\
				"quoted":%4$s}]}""".formatted(application, key, reason, quoted));
		await().atMost(BOUND).until(() -> json(CONFIG + application, this.operator).toString().contains(reason));
	}

	private String put(String property, String value) throws Exception {
		HttpResponse<String> written = this.api.send("PUT", CONFIG + property, body("value", value),
				this.maskedOperator);
		assertThat(written.statusCode()).as(written.body()).isEqualTo(200);
		assertThat(written.body()).doesNotContain(SECRET);
		return ApiClient.json(written).get("version").asString();
	}

	private HttpResponse<String> step(String application, String key, String value) throws Exception {
		return this.api.send("POST", CONFIG + application, "{\"changes\":[" + body("key", key, "value", value) + "]}",
				this.operator);
	}

	private HttpResponse<String> writeZnode(String path, String data) throws Exception {
		return this.api.send("PUT", "/api/v1/znodes?force=true&path=" + path, body("data", data), this.operator);
	}

	private String stored(String property) throws Exception {
		return this.nodes.read("/config/" + property, new Stat());
	}

	private JsonNode json(String url, String[] caller) throws Exception {
		HttpResponse<String> response = this.api.get(url, caller);
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return ApiClient.json(response);
	}

	private static String[] with(String[] caller, String wish) {
		return new String[] { caller[0], caller[1], "Roster-Secrets", wish };
	}

}
