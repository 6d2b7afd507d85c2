package io.roster.acceptance.command;

import io.roster.command.Run;
import org.junit.jupiter.api.Test;

import static io.roster.acceptance.command.SharedServer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the subcommands of {@code config} for single values and for the history. The
 * tests write the reports of instances.
 */
abstract class ConfigCommands extends AbstractCommands {

	ConfigCommands(SharedServer server) {
		super(server);
	}

	@Test
	void aPropertyIsWrittenOnceItsChangeIsShown() {
		Run dryRun = this.roster.run("config", "set", "订单", "ride.price", "3 €", "--dry-run");
		assertThat(dryRun.lines()).containsExactly("+ ride.price=3 €");
		assertThat(dryRun.err()).contains("no running instance imports the configuration of 订单", "ApplicationRunner");
		this.roster.run("config", "get", "订单", "ride.price").assertFailed(1, "no property ride.price");
		assertThat(this.roster.rows("config", "set", "订单", "ride.price", "3 €")).startsWith("+ ride.price=3 €",
				"Written.");
		this.roster.run("config", "revert", "订单", "ride.price")
			.assertFailed(1, "no such version", "roster config undo 订单 " + latestStep("订单"));
		assertThat(this.roster.rows("config", "set", "订单", "ride.price", "4 €", "--why", "dearer"))
			.startsWith("- ride.price=3 €", "+ ride.price=4 €", "Written.");
		assertThat(this.roster.rows("config", "get")).contains("APPLICATION|PROPERTIES", "订单|1");
		assertThat(this.roster.rows("config", "get", "订单")).containsExactly("PROPERTY|VALUE|SINCE|BY|USE",
				"ride.price|4 €|TIME|ann|no instance runs");

		assertThat(this.roster.rows("config", "revert", "订单", "ride.price")).contains("+ ride.price=3 €");
		assertThat(this.roster.rows("config", "get", "订单", "ride.price")).containsExactly("3 €");
		assertThat(this.roster.rows("config", "unset", "订单", "ride.price", "--why", "not used"))
			.startsWith("- ride.price=3 €", "Written.");
		assertThat(this.roster.rows("config", "history", "订单", "ride.price"))
			.map((row) -> row.replaceAll("\\d{2,}", "N"))
			.containsExactly("VERSION|VALUE|SINCE|BY|WHY", "N|(deleted)|TIME|ann|not used",
					"N|3 €|TIME|ann|back to version N", "N|4 €|TIME|ann|dearer", "N|3 €|TIME|ann");
		this.roster.run("config", "revert", "订单", "ride.price", "1").assertFailed(1, "no such version");
	}

	@Test
	void theCommandReportsWhichInstancesUseOrRejectAValue() throws Exception {
		report("a", "0", "");
		report("b", "0", "");
		eventually(() -> {
			Run early = set("bikes", "0s");
			assertThat(early.out()).contains("no answer from 2 of 2", "no answer from a, b");
			assertThat(early.code()).isEqualTo(75);
		});

		String version = latestStep("bikes");
		report("a", version, "");
		report("b", version, "{'context':'/config/bikes','property':'price','reason':'no \\u001b[2Jnumber'}");
		Run refused = set("bikes", "2m");
		assertThat(refused.out()).contains("refused by 1 of 2, in use by 1 of 2", "refused by b: no \\u001b[2Jnumber");
		assertThat(refused.code()).isEqualTo(1);
		eventually(() -> assertThat(this.roster.run("status").out())
			.contains("! bikes: price is refused by 1 instance: no \\u001b"));
		assertThat(this.roster.output("config", "get", "bikes")).contains("! price: refused by b: no \\u001b");
		this.roster.run("config", "get", "bikes", "price").assertFailed(0, "refused by b");

		report("b", version, "");
		eventually(() -> assertThat(set("bikes", "0s").lines())
			.containsExactly("price of bikes has this value already.", "In use by 2 of 2."));
		assertThat(this.roster.output("config", "unset", "bikes", "price", "--wait", "0s"))
			.contains("The deletion of price: no answer from 2 of 2");

		report("b", latestStep("bikes"), "{'context':'/config/bikes','property':'price','reason':'is needed'}");
		eventually(() -> assertThat(this.roster.output("config", "get", "bikes")).contains("(deleted)",
				"deletion refused by 1 of 2", "! price: refused by b: is needed"));
		this.roster.run("config", "get", "bikes", "price").assertFailed(1, "the deletion: refused by b: is needed");

		this.roster.run("config", "get", "bikse").assertFailed(1, "bikse has no properties", "Did you mean bikes?");
		Run mistyped = set("bikse", "0s");
		mistyped.assertFailed(75, "Did you mean bikes?");
		assertThat(mistyped.out()).contains("No instance runs.");
	}

	@Test
	void aStepIsUndoneOnceWithAllItsProfiles() {
		this.roster.answering("price: 3\nstops: [a, b]").output("config", "import", "ferry", "-");
		String before = this.roster.output("config", "export", "ferry");
		this.roster.answering("price: 4\nstops: [a]\n---\nspring.config.activate.on-profile: dev\nfree: true")
			.output("config", "import", "ferry", "-", "--why", "summer");
		String version = latestStep("ferry");
		assertThat(this.roster.rows("config", "history", "ferry").get(1)).startsWith(version + "|TIME|ann|summer|")
			.contains("price", "stops[1] (deleted)", "free in dev");

		assertThat(this.roster.rows("config", "undo", "ferry")).containsSubsequence(
				"Undo of step %s of TIME, by ann (summer):".formatted(version), "- price=4", "+ price=3",
				"+ stops[1]=b", "ferry,dev:", "- free=true", "Written.");
		assertThat(this.roster.run("config", "undo", "ferry", version).code()).isEqualTo(1);
		assertThat(this.roster.output("config", "export", "ferry")).isEqualTo(before);
		assertThat(this.roster.rows("config", "history", "ferry").get(1)).contains("|Undo of step " + version + "|");
		this.roster.run("config", "undo", "ferry", "--dry-run").assertFailed(0, "is itself an undo");
	}

	@Test
	void anUndoLeavesNoGapInAListUnlessItIsForced() {
		this.roster.answering("a: 1\nb: 2\nc: 3").output("config", "import", "metro", "-");
		this.roster.output("config", "set", "metro,dev", "stops[0]", "a");
		String first = latestStep("metro");
		this.roster.output("config", "set", "metro,dev", "stops[1]", "b");
		this.roster.run("config", "undo", "metro", first).assertFailed(1, "a gap at stops[0] in dev", "--close-gaps");
		assertThat(this.roster.rows("config", "undo", "metro", first, "--close-gaps")).contains("+ stops[0]=b",
				"- stops[1]=b", "Written.");
	}

	@Test
	void aRollbackGoesBackOverSeveralStepsAndIsRepeatable() {
		this.roster.answering("price: 3\nstops: [a, b]").output("config", "import", "tram", "-");
		String before = this.roster.output("config", "export", "tram");
		String good = latestStep("tram");
		this.roster.answering("price: 4\nstops: [a]").output("config", "import", "tram", "-");
		this.roster.output("config", "set", "tram,dev", "price", "5");

		assertThat(this.roster.output("config", "rollback", "tram", good, "--why", "winter")).contains("Written.");
		assertThat(this.roster.output("config", "export", "tram")).isEqualTo(before);
		assertThat(this.roster.output("config", "rollback", "tram", good)).contains("tram has these values already.");
		assertThat(this.roster.output("config", "history", "tram")).contains("Rollback to step " + good + ": winter");
	}

	@Test
	void mostValuesAreDeletedOnlyByForce() {
		this.roster.output("config", "set", "cable", "a", "1");
		this.roster.answering("b: 2\nc: 3").output("config", "import", "cable", "-");
		String bad = latestStep("cable");
		this.roster.run("config", "undo", "cable").assertFailed(1, "2 of the 3 values of cable", "--force");
		this.roster.run("config", "rollback", "cable", "--before", bad)
			.assertFailed(1, "2 of the 3 values of cable", "--force");
		assertThat(this.roster.rows("config", "rollback", "cable", "--before", bad, "--force", "--dry-run"))
			.contains("- b=2", "This is a dry run. Nothing was changed.");
		assertThat(latestStep("cable")).isEqualTo(bad);

		assertThat(this.roster.output("config", "rollback", "cable", "--before", bad, "--force"))
			.startsWith("Rollback to before step " + bad)
			.contains("Written.");
		assertThat(this.roster.output("config", "history", "cable")).contains("Rollback to before step " + bad);
	}

	@Test
	void nothingIsWrittenIfThePreviewIsOutdated() {
		this.roster.answering("price: 3\nstops: [a]").output("config", "import", "race", "-");
		String good = latestStep("race");
		this.roster.output("config", "set", "race", "price", "4");
		this.roster
			.runDisturbedBy(() -> this.roster.output("config", "set", "race", "stops[0]", "b"), "config", "rollback",
					"race", good)
			.assertFailed(1, "preview");
		this.roster.answering("stops: [c]")
			.runDisturbedBy(() -> this.roster.output("config", "set", "race", "stops[1]", "d"), "config", "import",
					"race", "-")
			.assertFailed(1, "stops");
		assertThat(this.roster.rows("config", "export", "race", "--format", "properties")).containsExactly("price=4",
				"stops[0]=b", "stops[1]=d");
	}

	@Test
	void aViewerGetsNoSecret() {
		this.roster.answering("password: s3cret\npool: 5\nstripe.key: s3cret-too")
			.output("config", "import", "vault", "-");
		InProcessCommand viewer = this.server.commandOf("ben");
		viewer.run("config", "get", "vault", "password").assertFailed(1, "these credentials may not read");
		assertThat(viewer.rows("config", "get", "vault", "pool")).containsExactly("5");
		assertThat(viewer.output("config", "get", "vault")).contains("stripe.key", "could be a secret")
			.doesNotContain("s3cret");
		Run export = viewer.run("config", "export", "vault");
		export.assertFailed(1, "An export needs an operator");
		assertThat(export.out()).isEmpty();
		assertThat(this.roster.output("config", "get", "vault", "--json")).containsOnlyOnce("s3cret");
		assertThat(this.roster.output("config", "get", "vault", "--json", "--show-secrets")).contains("s3cret");
		assertThat(this.roster.output("config", "set", "vault", "password", "s3cret"))
			.startsWith("password of vault has this value already.");
	}

	private String latestStep(String application) {
		return this.roster.rows("config", "history", application).get(1).replaceFirst("\\|.*", "");
	}

	private Run set(String application, String wait) {
		return this.roster.run("config", "set", application, "price", "3", "--require-use", "--wait", wait);
	}

	private void report(String instance, String revision, String refused) throws Exception {
		this.server.report("bikes-" + instance, """
				{'application':'bikes','instance':'%s','revision':'%s','contexts':['/config/bikes'],
				'publicReasons':true,'evidence':true,'refused':[%s]}""".formatted(instance, revision, refused));
	}

}
