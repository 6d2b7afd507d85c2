package io.roster.command.config;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;

import com.grack.nanojson.JsonObject;
import io.roster.command.Run;
import io.roster.command.StubServer;
import io.roster.command.terminal.Terminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The commands {@code config history} without a key, {@code config undo} and
 * {@code config rollback}.
 */
class ConfigStepsTests {

	private static final String STEPS = "GET /config/shop/history/steps?limit=1000";

	private static final String UNDO = "POST /config/shop/history/undo";

	private static final String PREVIEW = """
			{'application':'shop','step':{'version':'7','at':'2020-01-15T04:00:00Z','by':'ann','reason':'sale\\u001b'},
			'changes':[{'key':'price','before':'4','value':'3'},{'profile':'dev','key':'new','before':'1'}]}""";

	private static final String ROLLBACK = "POST /config/shop/history/rollback";

	private static final String ROLLBACK_PREVIEW = "GET /config/shop/history/rollback?version=7";

	private static final String DELETES_MOST = PREVIEW.replace("'changes'", "'stored':1,'deletesMost':true,'changes'");

	@RegisterExtension
	final StubServer server = new StubServer();

	@BeforeEach
	void prepare() {
		String usage = "{'instances':1,'states':[{'state':'IN_USE','count':1}]}";
		this.server.answer("GET /config/shop", "{'properties':{'price':{'value':'3','usage':" + usage + "}}}");
		this.server.answer("GET /config/shop%2Cdev", "{'properties':{},'deleted':{'new':" + usage + "}}");
		this.server.answer("GET /config/shop/history/undo", PREVIEW);
		this.server.answer(UNDO, "{'version':'9'}");
	}

	@Test
	void eachStepIsOneLine() throws Exception {
		String many = String.join(",", Collections.nCopies(400, "{'key':'a.rather.long.name.of.a.key'}"));
		this.server.answer(STEPS, """
				{'total':3,'steps':[{'version':'7','by':'ann','reason':'sale',
				'changes':[{'key':'price'},{'key':'old','profile':'dev','deleted':true}]},
				{'version':'5','by':'bob','reason':null,'changes':[%s]}]}""".formatted(many));
		assertThat(this.server.run("config", "history", "shop").lines()).containsExactly(
				"VERSION  WHEN  BY   WHY   KEYS", "7              ann  sale  price, old in dev (deleted)",
				"5              bob        a.rather.long.name.of.a.key, a.rather.long.name.of.a.key and 398 more",
				"The latest 2 of 3 steps.");
		JsonObject json = this.server.run("config", "history", "shop", "--json").json();
		assertThat(json.getArray("steps").getObject(1).getArray("changes")).hasSize(400);
	}

	@ParameterizedTest
	@CsvSource({ "false, 1, shop has no steps", "true, 69, ZooKeeper" })
	void anEmptyHistoryIsAnErrorExceptInJson(boolean stale, int code, String message) throws Exception {
		this.server.answer(STEPS, "{'steps':[],'stale':" + stale + "}");
		this.server.run("config", "history", "shop").assertFailed(code, message);
		assertThat(this.server.run("config", "history", "shop", "--json").json().getArray("steps")).isEmpty();
	}

	@Test
	void anUndoWritesTheStepOfItsPreviewAndReportsTheUse() throws Exception {
		assertThat(this.server.run("config", "undo", "shop", "--require-use").lines()).containsExactly(
				"Undo of step 7 of " + Terminal.formatTime("2020-01-15T04:00:00Z") + ", by ann (sale\\u001b):",
				"- price=4", "+ price=3", "shop,dev:", "- new=1", "Written.", "In use by 1 of 1.");
		JsonObject json = this.server.run("config", "undo", "shop", "--json").json();
		assertThat(json).containsEntry("version", "9").containsEntry("dryRun", false);
		assertThat(json.getArray("changes").getObject(1).getObject("usage")).containsEntry("instances", 1);
	}

	@Test
	void aDryRunOnlyReads() throws Exception {
		this.server.answer("GET /config/shop/history/undo?version=7", PREVIEW);
		assertThat(this.server.run("config", "undo", "shop", "7", "--dry-run", "--json").json()).containsEntry("dryRun",
				true);
		assertThat(this.server.calls()).containsExactly("GET /config/shop", "GET /config/shop/history/undo?version=7");
	}

	@Test
	void aConcurrentChangeExitsWith1() throws Exception {
		this.server.answer(UNDO, 409, "{'detail':'price was written again.'}");
		Run run = this.server.run("config", "undo", "shop", "--why", "too cheap");
		run.assertFailed(1, "price was written again.");
		assertThat(run.out()).doesNotContain("Written");
		assertThat(this.server.lastRequest().json()).isEqualTo(Map.of("version", "7", "reason", "too cheap"));
	}

	@Test
	void aStepThatChangedNothingIsNotWritten() {
		this.server.answer("GET /config/shop/history/undo",
				"{'application':'shop','step':{'version':'7'},'changes':[]}");
		Run run = this.server.run("config", "undo", "shop");
		run.assertFailed(0, "has changed no value");
		assertThat(run.out()).contains("shop has these values already.");
		assertThat(this.server.calls()).doesNotContain(UNDO);
	}

	@Test
	void aServerThatIsCutOffShowsNoPreview() {
		this.server.answer("GET /config/shop", "{'stale':true}");
		this.server.run("config", "undo", "shop", "--dry-run").assertFailed(69, "ZooKeeper");
	}

	@ParameterizedTest
	@CsvSource({ "UNDO, is itself an undo", "ROLLBACK, is itself a rollback" })
	void theUndoOfAReversalAsksAtATerminalAndWarnsElsewhere(String risk, String warning) {
		String preview = PREVIEW.replace("'by'", "'reversal':{'kind':'" + risk + "','step':'5'},'by'");
		this.server.answer("GET /config/shop/history/undo", preview);
		this.server.answer("GET /config/shop/history/undo?version=7", preview);
		atTerminal("no", "config", "undo", "shop").assertFailed(1, warning, "roster config undo shop 7");
		atTerminal("no", "config", "undo", "shop", "--dry-run").assertFailed(0, warning);
		assertThat(this.server.calls()).doesNotContain(UNDO);

		assertThat(atTerminal("yes", "config", "undo", "shop").out()).contains("Written.");
		assertThat(atTerminal("no", "config", "undo", "shop", "7").out()).contains("Written.");
		Run script = this.server.run("config", "undo", "shop");
		script.assertFailed(0, warning);
		assertThat(script.out()).contains("Written.");
	}

	@Test
	void anUndoDeletesMostValuesOnlyWithForceOrAYes() {
		this.server.answer("GET /config/shop/history/undo", DELETES_MOST);
		this.server.answer("GET /config/shop/history/undo?version=7", DELETES_MOST);
		this.server.run("config", "undo", "shop").assertFailed(1, "1 of the 1 values of shop", "--force");
		this.server.run("config", "undo", "shop", "7").assertFailed(1, "--force");
		atTerminal("no", "config", "undo", "shop", "7").assertFailed(1, "Undo step 7?", "--force");
		this.server.run("config", "undo", "shop", "--dry-run").assertFailed(0, "deletes 1 of the 1 values");
		assertThat(this.server.calls()).doesNotContain(UNDO);

		assertThat(atTerminal("yes", "config", "undo", "shop").out()).contains("Written.");
		assertThat(this.server.run("config", "undo", "shop", "--force").lines()).contains("Written.");
	}

	@Test
	void aScriptThatWasStartedAtATerminalIsNotAsked() {
		this.server.answer("GET /config/shop/history/undo", DELETES_MOST);
		atTerminal("yes", "config", "undo", "shop", "--json").assertFailed(1, "--force");
		System.setProperty("roster.input-redirected", "true");
		try {
			atTerminal("yes", "config", "undo", "shop").assertFailed(1, "--force");
		}
		finally {
			System.clearProperty("roster.input-redirected");
		}
	}

	@Test
	void anOrdinaryUndoDoesNotAsk() {
		assertThat(atTerminal("no", "config", "undo", "shop").out()).contains("Written.");
	}

	@Test
	void aRollbackThatSomebodyElseHasJustMadeSucceedsWithoutClaimingAWrite() {
		this.server.answer(ROLLBACK_PREVIEW, PREVIEW);
		this.server.answer(ROLLBACK, "{'changes':[]}");
		assertThat(this.server.run("config", "rollback", "shop", "7").lines())
			.contains("shop has these values already.")
			.doesNotContain("Written.");
	}

	@Test
	void aRollbackSendsItsPreviewAsACondition() throws Exception {
		this.server.answer(ROLLBACK_PREVIEW, PREVIEW.replace("'changes'", "'fingerprint':'seen','changes'"));
		this.server.answer(ROLLBACK, 412, "{'detail':'changed since the preview'}");
		Run run = this.server.run("config", "rollback", "shop", "7");
		run.assertFailed(1, "changed since the preview");
		assertThat(run.out()).doesNotContain("Written");
		assertThat(this.server.lastRequest().json()).containsEntry("fingerprint", "seen");
	}

	@Test
	void anUndoLeavesAGapOnlyWithForceAndSendsItsPreviewAsACondition() throws Exception {
		this.server.answer("GET /config/shop/history/undo",
				PREVIEW.replace("'changes'", "'gaps':[{'profile':'dev','key':'s[1]'}],'changes'"));
		this.server.run("config", "undo", "shop").assertFailed(1, "a gap at s[1] in dev", "--close-gaps");
		assertThat(this.server.calls()).doesNotContain(UNDO);
		assertThat(this.server.run("config", "undo", "shop", "--force").out()).contains("Written.");

		this.server.answer("GET /config/shop/history/undo?closeGaps=true",
				PREVIEW.replace("'changes'", "'fingerprint':'seen','changes'"));
		this.server.answer(UNDO, 412, "{'detail':'changed since the preview'}");
		this.server.run("config", "undo", "shop", "--close-gaps").assertFailed(1, "changed since the preview");
		assertThat(this.server.lastRequest().json())
			.isEqualTo(Map.of("version", "7", "fingerprint", "seen", "closeGaps", true));
	}

	@Test
	void aSingleChangeDoesNotConflictWithOtherElementsOfItsList() {
		this.server.answer("GET /config/shop",
				"{'properties':{'s[0]':{'value':'a','version':'7'}},'lists':{'s':'abc'}}");
		this.server.answer("PUT /config/shop/s%5B0%5D", "{'value':'b','version':'8'}");
		assertThat(this.server.run("config", "set", "shop", "s[0]", "b", "--wait", "0s").out()).contains("Written.");
		assertThat(this.server.lastChange().header("If-Match")).containsExactly("\"7\"");
	}

	@Test
	void anImportCarriesTheVersionsOfItsLists(@TempDir Path folder) throws Exception {
		this.server.answer("POST /config/shop/file/diff",
				"{'changes':[{'key':'s[0]','value':'b'}],'lists':[{'name':'s','version':'abc'}]}");
		this.server.answer("POST /config/shop", 412, "{'detail':'The list has changed'}");
		Path file = Files.writeString(folder.resolve("shop.yml"), "s: [b]");
		this.server.run("config", "import", "shop", file.toString()).assertFailed(1, "The list has changed");
		assertThat(this.server.lastRequest().json().getArray("lists").getObject(0)).containsEntry("version", "abc");
	}

	private Run atTerminal(String typed, String... arguments) {
		InputStream keyboard = System.in;
		System.setIn(new ByteArrayInputStream((typed + "\n").getBytes(StandardCharsets.UTF_8)));
		System.setProperty("roster.terminal", "true");
		try {
			return this.server.run(arguments);
		}
		finally {
			System.clearProperty("roster.terminal");
			System.setIn(keyboard);
		}
	}

}
