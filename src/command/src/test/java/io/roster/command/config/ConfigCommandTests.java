package io.roster.command.config;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.command.Run;
import io.roster.command.StubServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ConfigCommandTests {

	@RegisterExtension
	final StubServer server = new StubServer();

	@BeforeEach
	void prepare() {
		this.server.answer("GET /config/bikesvc", "{'properties':{'price':{'value':'3','version':'7','by':'ann'}}}");
		this.server.answer("PUT /config/bikesvc/price", "{'value':'4','version':'8'}");
	}

	@Test
	void oneValueIsPrintedAlone() {
		assertThat(this.server.run("config", "get", "bikesvc", "price").lines()).containsExactly("3");
	}

	@Test
	void aChangeIsShownAndReplacesOnlyTheVersionThatWasRead() throws Exception {
		assertThat(this.server.run("config", "set", "bikesvc", "price", "4", "--why", "summer").lines())
			.containsExactly("- price=3", "+ price=4", "Written.");
		assertThat(this.server.lastChange().header("If-Match")).containsExactly("\"7\"");
		assertThat(this.server.lastChange().json()).isEqualTo(Map.of("value", "4", "reason", "summer"));
	}

	@Test
	void aNewPropertyIsWrittenOnlyIfItStillDoesNotExist() {
		this.server.answer("GET /config/new", "{'properties':{}}");
		this.server.answer("PUT /config/new/price", 201, "{'value':'4'}");
		assertThat(this.server.run("config", "set", "new", "price", "4").lines()).containsExactly("+ price=4",
				"Written.");
		assertThat(this.server.lastChange().header("If-None-Match")).containsExactly("*");
	}

	@Test
	void aConcurrentChangeExitsWith1() {
		this.server.answer("PUT /config/bikesvc/price", 412, "{'detail':'The version is 9.'}");
		Run run = this.server.run("config", "set", "bikesvc", "price", "4");
		run.assertFailed(1, "The version is 9.");
		assertThat(run.out()).doesNotContain("Written");
	}

	@ParameterizedTest
	@ValueSource(strings = { "-1", "--json", "@file", "发票" })
	void afterTwoDashesAValueIsTakenAsItIs(String value) throws Exception {
		assertThat(this.server.run("config", "set", "--", "bikesvc", "price", value).lines()).contains("Written.");
		assertThat(this.server.lastChange().json()).containsEntry("value", value);
	}

	@ParameterizedTest
	@CsvSource({ "@prices.yml, true", "-, true", "@daily, false", "a@b, false" })
	void aValueThatLooksLikeAFileGetsAHint(String value, boolean hasHint) {
		Run run = this.server.run("config", "set", "bikesvc", "price", value);
		assertThat(run.lines()).contains("Written.");
		assertThat(run.err()).doesNotContain("prices.yml");
		assertThat(run.err().contains("roster config import")).isEqualTo(hasHint);
	}

	@ParameterizedTest
	@CsvSource({ "IN_USE, 0, In use by 1 of 1", "UNREAD, 75, not read by a: why", "REFUSED, 1, refused by a: why",
			"RESTART, 75, taken only at a restart by a: why", "OVERRIDDEN, 75, overridden in a: why",
			"PENDING, 75, no answer from 1 of 1", "UNKNOWN, 75, unknown for 1 of 1", "NOVEL, 75, unknown for 1 of 1" })
	void theExitCodeReflectsTheUsageOnlyWithRequireUse(String state, int code, String text) {
		this.server.answer("GET /config/bikesvc", """
				{'instances':1,'properties':{'price':{'value':'3','usage':{'instances':1,
				'states':[{'state':'%s','count':1,'examples':[{'instance':'a','reason':'why'}]}]}}}}"""
			.formatted(state));
		assertThat(this.server.run("config", "set", "bikesvc", "price", "3", "--wait", "0s").code()).isZero();
		Run run = this.server.run("config", "set", "bikesvc", "price", "3", "--wait", "0s", "--require-use");
		assertThat(run.out()).contains(text);
		assertThat(run.code()).isEqualTo(code);
	}

	@Test
	void requireUseFailsIfASecretWasOverwritten() {
		this.server.answer("GET /config/db", "{'properties':{'password':{'value':'******','masked':true,'version':'9',"
				+ "'usage':{'instances':1,'states':[{'state':'IN_USE','count':1}]}}}}");
		this.server.answer("PUT /config/db/password", "{'value':'******','version':'8'}");
		this.server.run("config", "set", "db", "password", "a", "--require-use").assertFailed(75, "somebody else");
		this.server.answer("PUT /config/db/password", "{'value':'******','version':'9'}");
		assertThat(this.server.run("config", "set", "db", "password", "a", "--require-use").code()).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "-s3cret", "my s3cret", "--s3cret" })
	void aUsageErrorDoesNotQuoteTheValue(String words) {
		Run run = this.server.run(("config set db password " + words).split(" "));
		assertThat(run.code()).isEqualTo(64);
		assertThat(run.err()).doesNotContain("s3cret");
	}

	@Test
	void aDryRunMasksAValueThatTheServerHasNotJudged() {
		assertThat(this.server.run("config", "set", "bikesvc", "price", "s3cret", "--dry-run").lines())
			.contains("+ price=******");
	}

	@Test
	void requireUseFailsIfTheValueWasOverwritten() {
		this.server.answer("GET /config/bikesvc", "{'instances':1,'properties':{'price':{'value':'3','version':'7',"
				+ "'usage':{'instances':1,'states':[{'state':'IN_USE','count':1}]}}}}");
		this.server.run("config", "set", "bikesvc", "price", "4", "--require-use").assertFailed(75, "somebody else");
	}

	@Test
	void aDryRunWritesNothing() throws Exception {
		this.server.answer("POST /config/bikesvc/file/diff", "{'changes':[{'key':'price','value':'4'}]}");
		assertThat(this.server.run("config", "set", "bikesvc", "price", "4", "--dry-run", "--json").json())
			.isEqualTo(Map.of("before", "3", "after", "4", "dryRun", true));
		assertThat(this.server.calls()).containsExactly("GET /config/bikesvc", "POST /config/bikesvc/file/diff");
	}

	@Test
	void unsetDeletesTheVersionThatWasRead() {
		this.server.answer("DELETE /config/bikesvc/price?reason=not%20used", 204, "");
		assertThat(this.server.run("config", "unset", "bikesvc", "price", "--why", "not used").lines())
			.containsExactly("- price=3", "Written.");
		assertThat(this.server.lastChange().header("If-Match")).containsExactly("\"7\"");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			a[0] a[1] a[2]                | a[1]       | a
			a[0] a[1] a[2]                | a[0]       | a
			a[0] a[1] a[2]                | a[2]       |
			a[0]                          | a[0]       |
			a[0].host a[1].host           | a[0].host  | a
			a[0].host a[0].port a[1].host | a[0].host  |
			a[0].b[0] a[0].b[1] a[1].b[0] | a[0].b[0]  | a[0].b
			a[0] ab[0] ab[1]              | a[0]       |
			errors[404] errors[500]       | errors[404]|
			codes[0] codes[1] codes[7]    | codes[0]   |
			""")
	void unsetWarnsOfAGapInAListAndStillDeletes(String storedKeys, String key, String list) {
		this.server.answer("GET /config/shop",
				Stream.of(storedKeys.split(" "))
					.map("'%s':{'value':'x','version':'7'}"::formatted)
					.collect(Collectors.joining(",", "{'properties':{", "}}")));
		this.server.answer("DELETE /config/shop/" + URLEncoder.encode(key, StandardCharsets.UTF_8), 204, "");
		Run run = this.server.run("config", "unset", "shop", key);
		assertThat(run.code()).as(run.err()).isZero();
		assertThat(run.out()).contains("Written.");
		if (list != null) {
			assertThat(run.err()).contains("a gap in the list " + list + ",");
		}
		else {
			assertThat(run.err()).doesNotContain("gap");
		}
	}

	@Test
	void aServerWithoutConfigurationDeletesNothing() {
		this.server.run("config", "unset", "other", "price").assertFailed(1, "no answer is prepared");
	}

	/** The JSON of a list has the field {@code stale}. */
	@ParameterizedTest
	@CsvSource({ "get, 69", "get bikesvc, 69", "get bikesvc price, 69", "get bikesvc price --json, 69",
			"history bikesvc price, 69", "get --json, 0", "get bikesvc --json, 0", "history bikesvc price --json, 0" })
	void staleDataHasAWarning(String line, int code) {
		this.server.answer("GET /config", "{'stale':true,'applications':[]}");
		this.server.answer("GET /config/bikesvc", "{'stale':true,'properties':{'price':{'value':'3','usage':{}}}}");
		this.server.answer("GET /config/bikesvc/price/versions", "{'stale':true,'versions':[]}");
		this.server.run(("config " + line).split(" ")).assertFailed(code, "last known");
	}

	@Test
	void aValueIsEscapedOnATerminalAndExactInAPipe() {
		this.server.answer("GET /config/bikesvc", "{'properties':{'price':{'value':'a\\u001b[2J\\r\\n\\tb'}}}");
		assertThat(this.server.run("config", "get", "bikesvc", "price").out()).startsWith("a\u001b[2J\r\n\tb");
		System.setProperty("roster.terminal", "true");
		try {
			assertThat(this.server.run("config", "get", "bikesvc", "price").lines())
				.containsExactly("a\\u001b[2J\\u000d", "\tb");
		}
		finally {
			System.clearProperty("roster.terminal");
		}
	}

}
