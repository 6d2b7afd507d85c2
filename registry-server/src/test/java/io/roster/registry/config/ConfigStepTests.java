package io.roster.registry.config;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.registry.AbstractServerTests;
import io.roster.registry.ApiClient;
import io.roster.registry.Problems;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import org.springframework.test.context.TestPropertySource;
import org.springframework.web.util.UriUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** What one transaction changes. In the JSON, {@code '} stands for {@code "}. */
@TestPropertySource(properties = "test.own=config-steps")
@Tag("slow")
class ConfigStepTests extends AbstractServerTests {

	@Test
	void aWriteRemovesTheNestedDuplicateOfAProperty() throws Exception {
		this.nodes.write("/config/twins/pay/limit", "200");
		this.nodes.write("/config/twins/pay.limit", "100");
		assertThat(values("twins")).containsExactly("pay.limit=100");
		this.api.send("PUT", "/api/v1/config/twins/pay.limit", ApiClient.body("value", "101"));
		assertThat(this.nodes.exists("/config/twins/pay")).isFalse();
		assertThat(values("twins")).containsExactly("pay.limit=101");
	}

	@Test
	void aDeletionRemovesAllDuplicatesAndTheirEmptyParentsButNotTheApplication() throws Exception {
		for (String path : List.of("logging/level/probe", "logging.level/probe", "logging.level.probe")) {
			this.nodes.write("/config/folders/" + path, "DEBUG");
		}
		assertThat(this.api.send("DELETE", "/api/v1/config/folders/logging.level.probe").statusCode()).isEqualTo(204);
		assertThat(values("folders")).isEmpty();
		assertThat(this.nodes.exists("/config/folders")).isTrue();
	}

	@Test
	void aFolderStaysWithItsValueOrAnotherChild() throws Exception {
		for (String path : List.of("a", "a/b", "c/d", "c/e", "f/g", "f/h")) {
			this.nodes.write("/config/stays/" + path, "1");
		}
		assertThat(step("stays",
				"{'key':'a.b','delete':true},{'key':'c.d','delete':true},"
						+ "{'key':'f.g','delete':true},{'key':'f.h','delete':true},{'key':'f','value':''}")
			.statusCode()).isEqualTo(200);
		assertThat(values("stays")).containsExactly("a=1", "c.e=1", "f=");
		Problems.assertProblem(step("stays", "{'key':'c','value':''}"), 400, "invalid-request");
	}

	@Test
	void aStepIsOneTransactionWithHistoryAndChangeLog() throws Exception {
		this.nodes.write("/config/step/old", "1");
		HttpResponse<String> written = step("step",
				"{'key':'a','value':'1','version':'0'},{'key':'old','delete':true},{'key':'a','value':'2','profile':'dev'}");
		String version = ApiClient.json(written).get("version").asString();
		for (String path : List.of("/config/step/a", "/config/step,dev/a")) {
			Stat stat = new Stat();
			this.nodes.read(path, stat);
			assertThat(stat.getMzxid()).hasToString(version);
		}
		assertThat(values("step")).containsExactly("a=1");
		JsonNode versions = this.api.json("/api/v1/config/step/old/versions").get("versions");
		assertThat(versions.findValuesAsString("version")).hasSize(2).startsWith(version);
		assertThat(versions.get(0).get("reason").asString()).isEqualTo("together");
		assertThat(this.api.json("/api/v1/changes?limit=1000").findValuesAsString("revision"))
			.filteredOn(version::equals)
			.hasSize(3);
	}

	@Test
	void oneConditionThatFailsStopsTheWholeStep() throws Exception {
		this.nodes.write("/config/whole/b", "1");
		for (String version : List.of("0", "1")) {
			Problems.assertProblem(
					step("whole", "{'key':'a','value':'2'},{'key':'b','value':'2','version':'" + version + "'}"), 412,
					"config-changed");
		}
		assertThat(values("whole")).containsExactly("b=1");
	}

	@Test
	void theRulesSeeTheValuesOfAStepTogether() throws Exception {
		Problems.assertProblem(step("cycle", "{'key':'a','value':'${b}'},{'key':'b','value':'${a}'}"), 400,
				"invalid-request");
		this.nodes.write("/config/cycle/b", "${a}");
		assertThat(values("cycle")).containsExactly("b=${a}");
		assertThat(step("cycle", "{'key':'a','value':'${b}'},{'key':'b','value':'1'}").statusCode()).isEqualTo(200);
	}

	@Test
	void aStepThatIsTooLargeIsRejectedAndALargeOneIsWritten() throws Exception {
		HttpResponse<String> rejected = step("huge", many(10, 60_000));
		Problems.assertProblem(rejected, 413, "too-large-for-zookeeper");
		assertThat(rejected.body()).contains("smaller steps");
		assertThat(values("huge")).isEmpty();
		assertThat(step("huge", many(300, 10)).statusCode()).isEqualTo(200);
		assertThat(values("huge")).hasSize(300);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "null", "{'key':'a'}", "{'value':'1'}", "{'key':'a','value':'1','delete':true}",
			"{'key':'a','value':'1'},{'key':'a','value':'2'}", "{'key':'a/b','value':'1'}",
			"{'key':'a','value':'1','version':'x'}", "{'key':'a','value':'1','profile':'a/b'}" })
	void anInvalidStepIsRejected(String changes) throws Exception {
		Problems.assertProblem(step("invalid", changes), 400, "invalid-request");
	}

	@Test
	void aFileReplacesListsAndOtherSpellingsAndLeavesTheRest() throws Exception {
		for (String key : List.of("stops[0]", "stops[1]", "max-wait", "other")) {
			this.nodes.write("/config/file/" + key, "a");
		}
		JsonNode diff = ApiClient
			.json(diff("file", "stops: [a]\nmaxWait: 3s\n---\nspring.config.activate.on-profile: dev\nb: 1"));
		assertThat(diff.get("changes").valueStream())
			.map((line) -> line.path("profile").asString("") + " " + line.get("key").asString() + "="
					+ line.path("value").asString("(none)"))
			.containsExactly(" max-wait=(none)", " maxWait=3s", " stops[1]=(none)", "dev b=1");
		assertThat(diff.get("unchanged").findValuesAsString("key")).containsExactly("stops[0]");
		assertThat(values("file")).hasSize(4);
	}

	@ParameterizedTest
	@ValueSource(strings = { "a: ${a}", "a b: 1", "a: [", "a: 1\n---\nspring.config.activate.on-profile: test\nb: 1" })
	void aFileThatCannotBeWrittenIsRejectedByItsDiff(String text) throws Exception {
		Problems.assertProblem(diff("file,dev", text), 400, "invalid-request");
	}

	@ParameterizedTest
	@ValueSource(strings = { "errors: {503: later}", "errors: {0: none}", "errors[503]=later", "errors: {503: [a]}",
			"errors: {}" })
	void aFileLeavesTheOtherEntriesOfAMapWithNumbers(String text) throws Exception {
		String application = "numbers" + text.hashCode();
		step(application, "{'key':'errors[404]','value':'gone'},{'key':'errors[500]','value':'sorry'}");
		assertThat(values(application)).hasSize(2);
		assertThat(ApiClient.json(diff(application, text)).get("changes").findValuesAsString("key"))
			.doesNotContain("errors[404]", "errors[500]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "cors[/**].origin", "cors.[/a/{id:[0-9]+}]", "fares.Köln", "fares[New York]", "[404]" })
	void aKeyThatSpringBootReadsIsImportedListedAndDeleted(String key) throws Exception {
		String application = "keys" + key.hashCode();
		assertThat(ApiClient.json(diff(application, "'" + key + "': x")).findValuesAsString("key"))
			.containsExactly(key);
		step(application, "{'key':'" + key + "','value':'x'}");
		assertThat(values(application)).containsExactly(key + "=x");
		String path = "/api/v1/config/" + application + "/" + UriUtils.encode(key, "UTF-8");
		assertThat(this.api.send("DELETE", path).statusCode()).isEqualTo(204);
		assertThat(this.api.json(path + "/versions").get("versions")).hasSize(2);
	}

	@Test
	void theErrorOfADiffHasTheLineOfItsFirstProblem() throws Exception {
		assertThat(ApiClient.json(diff("lines", "a=1\nb=${b}")).path("line").asInt()).isEqualTo(2);
		assertThat(ApiClient.json(diff("lines", "a: &a [*a]")).has("line")).isFalse();
	}

	@Test
	void twoValuesForAPropertyAreRejectedOnlyOnRequest() throws Exception {
		String text = "a.b: 1\na:\n  b: 2";
		assertThat(diff("twice", text).statusCode()).isEqualTo(200);
		HttpResponse<String> strict = editorDiff(text);
		Problems.assertProblem(strict, 400, "invalid-request");
		assertThat(ApiClient.json(strict).path("line").asInt()).isEqualTo(3);
	}

	@Test
	void twoValuesInPropertiesAreRejectedOnlyOnRequest() throws Exception {
		String text = "a=1\nb=1\na=2";
		assertThat(ApiClient.json(diff("twice", text)).at("/changes/0/value").asString()).isEqualTo("2");
		HttpResponse<String> strict = editorDiff(text);
		Problems.assertProblem(strict, 400, "invalid-request");
		assertThat(strict.body()).contains("Lines 1 and 3 both set a.", "\"field\":\"text\"", "\"cause\":\"DUPLICATE\"",
				"\"key\":\"a\"", "\"firstLine\":1", "\"line\":3");
	}

	@Test
	void nestedYamlInPropertiesIsRejectedOnlyOnRequest() throws Exception {
		String text = "a=1\nredis:\n  host: cache";
		assertThat(diff("twice", text).statusCode()).isEqualTo(200);
		HttpResponse<String> strict = editorDiff(text);
		Problems.assertProblem(strict, 400, "invalid-request");
		assertThat(strict.body()).contains("\"cause\":\"NESTED_YAML\"", "\"line\":2");
	}

	@Test
	void anEscapedFirstNameMeansPropertiesOnlyForTheEditor() throws Exception {
		String text = "\ufeff# note\nm.a\\:b=x: y";
		assertThat(ApiClient.json(editorDiff(text)).at("/changes/0/key").asString()).isEqualTo("m.a:b");
		assertThat(ApiClient.json(diff("twice", text)).at("/changes/0/key").asString()).isEqualTo("m.a\\:b=x");
	}

	@Test
	void theEditorLearnsTheFormatAndTheLastLine() throws Exception {
		assertThat(ApiClient.json(editorDiff("a=1")).path("format").asString()).isEqualTo("PROPERTIES");
		assertThat(ApiClient.json(editorDiff("a: 1")).path("format").asString()).isEqualTo("YAML");
		assertThat(ApiClient.json(diff("twice", "a=1")).has("format")).isFalse();
		assertThat(ApiClient.json(editorDiff("a=1\nb=2\n}")).path("line").asInt()).isEqualTo(3);
	}

	@Test
	void oneRequestComparesSeveralApplicationsUpToTheLimit() throws Exception {
		step("batch-a", "{'key':'a','value':'1'},{'key':'old','value':'1'},{'key':'password','value':'sesame'}");
		String huge = "t: &t " + "x".repeat(60_000) + "\\nlist: [" + "*t,".repeat(100) + "]";
		String body = """
				{"shared": {"application.yml": "s: 1"}, "applications": {
				 "batch-a": {"files": {"batch-a.yml": "a: 2"}, "prune": true},
				 "batch-b": {"files": {"batch-b.yml": "b: ${b}"}},
				 "batch-c": {"files": {"batch-c.yml": "%s"}},
				 "batch-d": {"files": {"batch-d.yml": "d: 1"}}}}""".formatted(huge);
		HttpResponse<String> response = this.api.send("POST", "/api/v1/config-files/diff", body, "Roster-Secrets",
				"mask");
		JsonNode answer = ApiClient.json(response);
		assertThat(response.body()).doesNotContain("sesame", "batch-d");
		assertThat(answer.at("/applications/batch-a/changes").findValuesAsString("key")).containsExactly("a", "old",
				"password");
		assertThat(answer.at("/problems/batch-b").asString()).startsWith("batch-b.yml:1: The placeholders");
		assertThat(answer.at("/problems/batch-c").asString()).contains("4 MB");
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			[{name: b, password: '******'}, {name: a, password: '******'}] ; 400
			[{name: b, password: '******'}]                                ; 400
			{'[1]': {name: a, password: '******'}}                         ; 400
			{'[1]': {name: b, password: '******'}}                         ; 200
			[{name: a, password: '******'}, {name: c, password: '******'}] ; 200
			[{name: b, password: two}, {name: a, password: one}]           ; 200
			""")
	void masksDoNotMoveWithTheElementsOfAList(String users, int status) throws Exception {
		step("masked-list", "{'key':'users[0].name','value':'a'},{'key':'users[0].password','value':'one'},"
				+ "{'key':'users[1].name','value':'b'},{'key':'users[1].password','value':'two'}");
		HttpResponse<String> answer = diff("masked-list", "users: " + users);
		assertThat(answer.statusCode()).isEqualTo(status);
		assertThat(answer.body().contains("The list users has masked passwords")).isEqualTo(status == 400);
	}

	@Test
	void aChangeDoesNotLandOnAnElementThatHasMovedToItsIndex() throws Exception {
		step("moved", "{'key':'r[0].id','value':'a'},{'key':'r[1].id','value':'b'},{'key':'r[1].timeout','value':'5'},"
				+ "{'key':'r[2].id','value':'c'},{'key':'r[2].timeout','value':'5'}");
		String seen = listVersion("moved", "r");
		step("moved", "{'key':'r[0].id','value':'b'},{'key':'r[0].timeout','value':'5'},{'key':'r[1].id','value':'c'},"
				+ "{'key':'r[2].id','delete':true},{'key':'r[2].timeout','delete':true}");
		String path = "/api/v1/config/moved/r%5B1%5D.timeout?listVersion=";
		String value = ApiClient.body("value", "9");
		Problems.assertProblem(this.api.send("PUT", path + seen, value), 412, "config-changed");
		Problems.assertProblem(this.api.send("DELETE", path + seen), 412, "config-changed");
		Problems.assertProblem(this.api.send("PUT", path + "latest", value), 400, "invalid-request");
		assertThat(values("moved")).contains("r[1].timeout=5");

		String current = listVersion("moved", "r");
		step("moved", "{'key':'other[0]','value':'1'},{'key':'r[0].id','value':'x','profile':'dev'}");
		assertThat(this.api.send("PUT", path + current, value).statusCode()).isEqualTo(200);
		assertThat(values("moved")).contains("r[1].timeout=9");
	}

	@Test
	void theListsOfAComparisonAreTheConditionOfItsStep() throws Exception {
		step("listed", "{'key':'s[0]','value':'a','profile':'dev'},{'key':'errors[404]','value':'x'}");
		String file = "errors[404]: y\n---\nspring.config.activate.on-profile: dev\ns: [b]";
		String changes = "{'changes':[{'key':'s[0]','value':'b','profile':'dev'},{'key':'errors[404]','value':'y'}],'lists':%s}"
			.replace('\'', '"');
		JsonNode seen = ApiClient.json(diff("listed", file)).get("lists");
		step("listed", "{'key':'s[1]','value':'late','profile':'dev'}");
		HttpResponse<String> refused = this.api.send("POST", "/api/v1/config/listed", changes.formatted(seen));
		Problems.assertProblem(refused, 412, "config-changed");
		assertThat(refused.body()).contains("The list 's' of listed,dev has changed");
		Problems.assertProblem(this.api.send("POST", "/api/v1/config/listed", changes.formatted("[{}]")), 400,
				"invalid-request");

		JsonNode current = ApiClient.json(diff("listed", file)).get("lists");
		step("listed", "{'key':'errors[500]','value':'a map has no order'}");
		assertThat(this.api.send("POST", "/api/v1/config/listed", changes.formatted(current)).statusCode())
			.isEqualTo(200);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			'ride.price '      | 400
			'ride.price\u00a0' | 400
			ride. price        | 400
			ride.stops [0]     | 400
			ride.z=3           | 400
			ride.z: 3          | 400
			labels[a=b ]       | 200
			ride.base price    | 400
			cities[New York]   | 200
			hosts.db:5432      | 200
			""")
	void aNewNameHasNoStraySpaceAndNoValue(String key, int status) throws Exception {
		String path = "/api/v1/config/typos/" + UriUtils.encode(key, "UTF-8");
		assertThat(this.api.send("PUT", path, ApiClient.body("value", "1")).statusCode()).isEqualTo(status);
	}

	@Test
	void neitherAStepNorAFileAddsANameWithASpace() throws Exception {
		String changes = "{\"changes\":[{\"key\":\"ride.base price\",\"value\":\"1\"}]}";
		for (HttpResponse<String> refused : List.of(this.api.send("POST", "/api/v1/config/spaced", changes),
				diff("spaced", "ride:\n  base price: 1"))) {
			Problems.assertProblem(refused, 400, "invalid-request");
			assertThat(refused.body()).contains("'ride.base price' has a space");
		}
		assertThat(values("spaced")).isEmpty();
	}

	@Test
	void theEditorLearnsOfAnEmptyDocument() throws Exception {
		JsonNode diff = ApiClient.json(editorDiff("a: 1\n---\nspring.config.activate.on-profile: prod"));
		assertThat(diff.get("profiles")).map(JsonNode::asString).containsExactly("prod");
	}

	@Test
	void aStoredNameWithAStraySpaceCanBeChangedAndDeleted() throws Exception {
		this.nodes.write("/config/stray/ride.price ", "1");
		assertThat(values("stray")).hasSize(1);
		String path = "/api/v1/config/stray/ride.price%20";
		assertThat(this.api.send("PUT", path, ApiClient.body("value", "2")).statusCode()).isEqualTo(200);
		assertThat(diff("stray", "ride.price\\ =3").statusCode()).isEqualTo(200);
		step("stray", "{'key':'ride.price ','value':'3'}");
		assertThat(this.api.send("DELETE", path).statusCode()).isEqualTo(204);
	}

	private String listVersion(String application, String list) throws Exception {
		return this.api.json("/api/v1/config/" + application).get("lists").get(list).asString();
	}

	private HttpResponse<String> editorDiff(String text) throws Exception {
		return this.api.send("POST", "/api/v1/config/twice/file/diff?checkProperties=true",
				ApiClient.body("text", text));
	}

	private static String many(int count, int size) {
		return IntStream.range(0, count)
			.mapToObj((i) -> "{'key':'k%d','value':'%s'}".formatted(i, "x".repeat(size)))
			.collect(Collectors.joining(","));
	}

	private HttpResponse<String> step(String application, String changes) throws Exception {
		return this.api.send("POST", "/api/v1/config/" + application,
				("{'reason':'together','changes':[" + changes + "]}").replace('\'', '"'));
	}

	private HttpResponse<String> diff(String application, String text) throws Exception {
		return this.api.send("POST", "/api/v1/config/" + application + "/file/diff", ApiClient.body("text", text));
	}

	private List<String> values(String application) throws Exception {
		return this.api.json("/api/v1/config/" + application)
			.get("properties")
			.propertyStream()
			.map((each) -> each.getKey() + "=" + each.getValue().get("value").asString())
			.toList();
	}

}
