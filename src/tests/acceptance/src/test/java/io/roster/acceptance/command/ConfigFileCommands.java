package io.roster.acceptance.command;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.acceptance.Repository;
import io.roster.command.Run;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.roster.acceptance.command.SharedServer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests the subcommands of {@code config} that read and write files. */
abstract class ConfigFileCommands extends AbstractCommands {

	/** A word of a shell command, in which double quotes protect spaces. */
	private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|\\S)+");

	private final CuratorFramework client;

	ConfigFileCommands(SharedServer server) {
		super(server);
		this.client = server.zooKeeper();
	}

	@ParameterizedTest
	@CsvSource({ "UTF-8, true, yml", "UTF-16LE, true, properties", "UTF-16BE, true, yaml", "UTF-8, false, txt" })
	void aFileIsReadAsItWasSaved(String charset, boolean hasMark, String extension, @TempDir Path folder)
			throws Exception {
		String application = charset + "-" + extension;
		String text = "# Tarif\r\nride.sign" + (extension.startsWith("y") ? ": " : "=") + "Müller\r\n";
		Path file = Files.writeString(folder.resolve("saved." + extension), (hasMark ? "\ufeff" : "") + text,
				Charset.forName(charset));
		assertThat(this.roster.output("config", "import", application, file.toString()))
			.contains("+ ride.sign=Müller\nWritten.\n");
	}

	@Test
	void aShorterListLeavesNoElementsAndADryRunWritesNothing() throws Exception {
		this.roster.answering("stops: [a, b]\n---\nspring.config.activate.on-profile: dev\nstops: [c]")
			.output("config", "import", "lists", "-");
		InProcessCommand shorter = this.roster.answering("stops: [b]");
		String diff = "- stops[0]=a\n+ stops[0]=b\n- stops[1]=b\n";
		assertThat(shorter.output("config", "import", "lists", "-", "--dry-run")).startsWith(diff);
		assertThat(shorter.output("config", "import", "lists", "-", "--why", "closed")).startsWith(diff + "Written.");
		assertThat(this.roster.output("config", "export", "lists"))
			.isEqualTo("\"stops[0]\": \"b\"\n---\nspring.config.activate.on-profile: \"dev\"\n\"stops[0]\": \"c\"\n");
	}

	@ParameterizedTest
	@ValueSource(strings = { "yaml", "properties" })
	void anImportOfAnExportChangesNothing(String format) throws Exception {
		List<String> values = List.of("2.50", "010", "", " a ", "\tb\r\nc: d\n", "\\u0041 \\", "\"'#!=:", "单车 🚲 é",
				"\u0085\u2028\ufeff\u0000", "${a:b}", "#---\n---");
		List<String> keys = List.of("no", "1", "a.b[0]", "a.b[1].c", "m.n[x.y]", "a b", "x:y=z", "#", "max-wait",
				"maxWait", "单");
		for (int i = 0; i < values.size(); i++) {
			for (String context : List.of(format, format + ",dev")) {
				this.client.create()
					.creatingParentsIfNeeded()
					.forPath("/config/" + context + "/" + keys.get(i), values.get(i).getBytes(StandardCharsets.UTF_8));
			}
		}
		String file = this.roster.output("config", "export", format, "--format", format);
		assertThat(this.roster.answering(file).output("config", "import", format, "-"))
			.startsWith(format + " has these values already.");
	}

	@Test
	void aPipelineAppliesAFolderAndFindsDrift(@TempDir Path files) throws Exception {
		Files.writeString(files.resolve("vets-service.yml"), "\ufeffa: 1\r\ndb.password: plain\r\n");
		Path canary = Files.writeString(files.resolve("vets-service-canary.properties"), "a=2");
		Path broken = Files.writeString(files.resolve("visits.yml"), "a: [");
		assertThat(apply(1, files)).contains("visits.yml: The file cannot be read");
		Files.delete(broken);
		assertThat(apply(0, files, "--dry-run")).contains("vets-service,canary:\n+ a=2", "+ db.password=******")
			.doesNotContain("plain");
		assertThat(this.client.checkExists().forPath("/config/vets-service")).isNull();
		assertThat(apply(0, files)).contains("Written: vets-service").containsOnlyOnce("no running instance");

		Files.delete(canary);
		assertThat(apply(2, files, "--check")).contains("- a=2");
		assertThat(apply(0, files)).contains("- a=2");
		apply(0, files, "--check");

		Files.writeString(files.resolve("vets-service.yml"), "other: 1");
		assertThat(apply(1, files)).contains("would delete 2 of the 2 values");
		assertThat(apply(0, files, "--force")).contains("- a=1", "Written: vets-service");
	}

	@Test
	void anAmbiguousNameIsRefusedUntilTheFolderDeclaresIt(@TempDir Path files) throws Exception {
		for (String name : List.of("fleet", "fleet-api", "fleet-us", "levies-staging", "levies-prod")) {
			Files.writeString(files.resolve(name + ".yml"), "file: " + name);
		}
		for (String mode : List.of("--check", "--dry-run", "--force")) {
			assertThat(apply(1, files, "--profiles", "staging", mode)).contains("are ambiguous",
					"if fleet-api is an application", "if us is a profile of fleet");
		}
		assertThat(this.client.checkExists().forPath("/config/fleet")).isNull();

		Files.writeString(files.resolve(".application-names"), "fleet-api\n");
		Files.writeString(files.resolve("fleet-us.yml"), "spring.config.activate.on-profile: us\nfile: fleet-us");
		apply(0, files, "--profiles", "staging");
		assertThat(this.client.getChildren().forPath("/config")).filteredOn((name) -> name.matches("(fleet|levies).*"))
			.containsExactlyInAnyOrder("fleet", "fleet-api", "levies,staging");
	}

	@Test
	void aStoredApplicationDoesNotSilentlyBecomeAProfile(@TempDir Path files) throws Exception {
		Files.writeString(files.resolve("postcard-worker.yml"), "threads: 1");
		apply(0, files);
		Files.writeString(files.resolve("postcard-worker.yml"), "threads: 2");
		Files.writeString(files.resolve("stamps.yml"), "spring.config.activate.on-profile: worker\nweb: false");
		assertThat(apply(1, files)).contains("the application postcard-worker has stored values", "are ambiguous");

		Files.writeString(files.resolve(".application-names"), "postcard\n");
		assertThat(apply(0, files, "--dry-run")).contains("postcard,worker:");
		Files.writeString(files.resolve(".application-names"), "postcard-worker\n");
		apply(0, files);
		assertThat(this.client.getData().forPath("/config/postcard-worker/threads")).asString().isEqualTo("2");
	}

	@Test
	void aFirstImportIsRefusedIfConfigServerWouldChooseAnotherValue(@TempDir Path files) throws Exception {
		Files.writeString(files.resolve("application.yml"), "spring.config.activate.on-profile: docker\nport: 1");
		Files.writeString(files.resolve("barge.yml"), "port: 2");
		assertThat(apply(1, files)).contains("port of barge with the profile docker", "in barge-docker.yml");
		assertThat(this.client.checkExists().forPath("/config/barge")).isNull();
		Files.writeString(files.resolve("barge-docker.yml"), "port: 2");
		assertThat(apply(0, files, "--dry-run", "--force")).doesNotContain("Config Server prefers");
	}

	@Test
	void aListThatHidesTheApplicationsOwnListGetsAWarning() throws Exception {
		this.server
			.report("tram", "{'application':'trams','instance':'tram','revision':'0','contexts':['/config/trams'],"
					+ "'publicReasons':true,'hiddenLists':[{'context':'/config/trams','list':'stops','elements':4}]}");
		String warning = "The stored list stops hides 4 elements";
		InProcessCommand withFile = this.roster.answering("stops: [a, b]");
		eventually(() -> assertThat(withFile.output("config", "import", "trams", "-", "--wait", "0s"))
			.containsOnlyOnce(warning));
		assertThat(this.roster.output("config", "set", "trams", "stops[0]", "c", "--wait", "0s")).contains(warning);
		assertThat(this.roster.output("config", "get", "trams")).containsOnlyOnce(warning);
	}

	@Test
	void surprisesInFilesAreShown(@TempDir Path files) throws Exception {
		Path file = Files.writeString(files.resolve("inv.yml"), """
				rules: {"[/public/**]": anon, "[/**]": user}
				rates: {EUR: 1}
				body: "one\\ntwo\\n"
				---
				rates: {eur: 2}
				""");
		Files.writeString(files.resolve("inv-prod.yml"), "a: 1");
		String[] expected = { "the order of the map 'rules' changes", "rates.EUR is left out",
				"+ body=one\\ntwo\\n\n" };
		assertThat(this.roster.output("config", "import", "inv", file.toString(), "--dry-run")).contains(expected);
		assertThat(apply(0, files)).contains(expected);
	}

	@Test
	void theValuesOfUnreadFilesStay(@TempDir Path files) throws Exception {
		Path base = Files.writeString(files.resolve("shop.yml"), "a: 1\nb: 2\nc: 3\nold: 4");
		Files.writeString(files.resolve("shop.properties"), "extra=1");
		Files.writeString(files.resolve("shop-prod.properties"), "pool=50\nlive=true");
		Path eu = Files.writeString(files.resolve("shop-eu.yml"), "spring.config.activate.on-profile: eu\nvat: 19");
		apply(0, files);
		Files.move(eu, Files.createDirectory(files.resolve("eu")).resolve("shop-eu.yml"));
		Files.writeString(base, "a: 1\nb: 2\nc: 3\n---\nspring.config.activate.on-profile: prod\npool: 10");
		assertThat(apply(0, files, "--exclude", files.resolve("shop.properties").toString()))
			.contains("shop is not pruned", "shop has these values already.");
		assertThat(apply(1, files, "--exclude", "shop-prod.yml"))
			.contains("'shop-prod.yml', but no file has this name");
		Files.writeString(files.resolve("compose.yml"), "services: {}");
		assertThat(apply(0, files, "--exclude", "shop-prod.properties,compose.yml"))
			.contains("shop,prod stays as it is", "shop,eu stays as it is")
			.doesNotContain("compose.yml");
		assertThat(this.roster.output("config", "export", "shop", "--format", "properties"))
			.contains("extra=1", "pool=50", "live=true", "vat=19")
			.doesNotContain("old=");
	}

	@Test
	void onlyTheSelectedProfilesAreCheckedWrittenAndPruned(@TempDir Path files) throws Exception {
		this.roster.answering("""
				old: 1
				---
				spring.config.activate.on-profile: test, prod, canary
				old: 2
				""").output("config", "import", "cart", "-");
		Files.writeString(files.resolve("cart.yml"), """
				password: s3cret
				size: 1
				---
				spring.config.activate.on-profile: prod
				token: '{cipher}0123'
				---
				spring.config.activate.on-profile: test | qa
				size: 2
				""");
		Files.writeString(files.resolve("cart-eu.properties"),
				"vat=19\n#---\nspring.config.activate.on-profile=eu\nzone=1");
		Files.writeString(files.resolve("cart-us.yml"), "spring.config.activate.on-profile: us\nbroken: [");
		assertThat(apply(1, files, "--profiles", "prod")).contains("cart.yml:5: ", "cannot decrypt");
		assertThat(apply(1, files, "--profiles", "eu,tset")).contains("'tset'",
				"The files have eu, prod, qa, test, us");
		assertThat(stored("cart/old")).isEqualTo("1");

		assertThat(apply(0, files, "--profiles", "test,eu", "--force"))
			.contains("us (not selected)", "Profiles that are not selected: prod, qa, us\n")
			.doesNotContain("s3cret");
		Map<String, List<String>> keys = Map.of("cart", List.of("password", "size"), "cart,test", List.of("size"),
				"cart,eu", List.of("vat", "zone"), "cart,prod", List.of("old"), "cart,canary", List.of("old"));
		for (String context : keys.keySet()) {
			assertThat(this.client.getChildren().forPath("/config/" + context)).as(context)
				.hasSameElementsAs(keys.get(context));
		}
		assertThat(this.client.checkExists().forPath("/config/cart,qa")).isNull();
		assertThat(stored("cart/password")).isEqualTo("s3cret");
		apply(0, files, "--profiles", "default", "--check");

		Files.writeString(files.resolve("cart-canary.yml"), "");
		assertThat(apply(2, files, "--profiles", "canary", "--check")).contains("cart,canary:\n- old=2");
	}

	@Test
	void secretsAreStoredButNotPrinted(@TempDir Path files) throws Exception {
		Path file = Files.writeString(files.resolve("db.yml"), "password: s3cret1\nurl: postgres://ann:s3cret1@one/db");
		assertThat(apply(0, files)).contains("+ url=postgres://ann:******@one/db").doesNotContain("s3cret");
		assertThat(stored("db/url")).isEqualTo("postgres://ann:s3cret1@one/db");
		Files.writeString(file, "password: s3cret2");
		assertThat(this.roster.output("config", "import", "db", file.toString()))
			.contains("- password=******\n+ password=******\n")
			.doesNotContain("s3cret", "somebody else");
		assertThat(stored("db/password")).isEqualTo("s3cret2");
		for (String command : List.of("set db keys[1].password s3cret3 --dry-run --json",
				"set db password s3cret3 --json", "set db password s3cret3", "revert db password", "undo db --json",
				"history db password", "get db")) {
			assertThat(this.roster.output(("config " + command).split(" "))).as(command)
				.doesNotContain("s3cret", "somebody else");
		}
		assertThat(this.roster.output("config", "set", "db", "hosts[1]", "two", "--dry-run"))
			.contains("+ hosts[1]=two");
		this.roster.answering("password: '******'\npool: 5").output("config", "import", "db", "-");
		assertThat(this.roster.output("config", "get", "db", "password")).isEqualTo("s3cret3\n");
		assertThat(this.roster.output("config", "export", "db")).contains("s3cret3", "ann:s3cret1@");
	}

	private String stored(String path) throws Exception {
		return new String(this.client.getData().forPath("/config/" + path), StandardCharsets.UTF_8);
	}

	@Test
	void theProblemsOfAllApplicationsAreListedOnce(@TempDir Path files) throws Exception {
		Files.writeString(files.resolve("application.yml"), "a: [");
		Files.writeString(files.resolve("good.yml"), "a: 1");
		Files.writeString(files.resolve("loops.yml"), "a: ${a}\nb: ${b}");
		assertThat(apply(1, files)).containsOnlyOnce("cannot be read").contains("loops.yml:1: ", "loops.yml:2: ");
		assertThat(this.client.checkExists().forPath("/config/good")).isNull();
	}

	@Test
	void valuesThatMoveInBothDirectionsAreWrittenBeforeTheyAreDeleted(@TempDir Path files) throws Exception {
		Path shared = Files.writeString(files.resolve("application.yml"), "down: live");
		Path own = Files.writeString(files.resolve("pay.yml"), "up: live");
		apply(0, files);
		Files.writeString(shared, "up: live");
		Files.writeString(own, "down: live");
		assertThat(apply(0, files, "--force")).containsSubsequence("Written in part: pay", "Written: application",
				"Written: pay");
		long sharedStep = this.client.checkExists().forPath("/config/application/up").getCzxid();
		assertThat(this.client.checkExists().forPath("/config/pay/down").getCzxid()).isLessThan(sharedStep);
		assertThat(this.client.checkExists().forPath("/config/pay").getPzxid()).isGreaterThan(sharedStep);
		apply(0, files, "--check");
		this.client.delete().forPath("/config/application/up");
	}

	@Test
	void aKeyForOneApplicationChangesNothingIfAFileIsForAnother(@TempDir Path files) throws Exception {
		InProcessCommand pipeline = this.server.commandOf("pipeline");
		this.roster.output("config", "set", "search", "size", "1");
		Files.writeString(files.resolve("checkout.yml"), "db.password: sesame");
		Files.writeString(files.resolve("checkout-prod.yml"), "size: 2");
		Files.writeString(files.resolve("search.yml"), "size: 2");

		String[] refusal = { "may not configure search, but only checkout", "nothing was changed" };
		pipeline.run("config", "apply", files.toString()).assertFailed(1, refusal);
		pipeline.run("config", "set", "search", "size", "2").assertFailed(1, refusal);
		assertThat(this.roster.output("config", "get")).contains("search").doesNotContain("checkout");
		assertThat(stored("search/size")).isEqualTo("1");

		pipeline.output("config", "apply", files.toString(), "--exclude", "search.yml");
		assertThat(pipeline.output("config", "export", "checkout")).contains("sesame", "prod");
	}

	@Test
	void theGuideAppliesAnExportOfNacos(@TempDir Path export) throws Exception {
		Path group = Files.createDirectory(export.resolve("DEFAULT_GROUP"));
		Map<String, String> dataIds = Map.of("common.yaml", "a: 1", "orders.yaml", "b: 2", "orders-api-dev.yaml",
				"c: 3", "billing", "d=4", "user.json", "{\"e\": {\"f\": 5}}");
		for (Map.Entry<String, String> dataId : dataIds.entrySet()) {
			Files.writeString(group.resolve(dataId.getKey()), dataId.getValue());
		}
		assertThat(apply(1, group, "--application-names", "orders", "--dry-run"))
			.contains("--application-names orders-api\n");
		assertThat(apply(0, group, "--application-names", "orders-api", "--dry-run"))
			.containsPattern("orders-api-dev.yaml +orders-api +dev\n")
			.contains("were not read: %s, %s\n".formatted(group.resolve("billing"), group.resolve("user.json")));

		List<String> commands = codeOf("move-from-nacos.md");
		assertThat(codeOf("move-from-nacos.zh.md")).isEqualTo(commands);
		for (String command : commands) {
			String[] words = WORD.matcher(command.replace("DEFAULT_GROUP", "\"" + group + "\""))
				.results()
				.map((word) -> word.group().replace("\"", ""))
				.toArray(String[]::new);
			if (command.startsWith("mv ")) {
				Files.move(Path.of(words[1]), Path.of(words[2]));
			}
			else if (command.startsWith("roster config ")) {
				assertThat(this.roster.output(Arrays.copyOfRange(words, 1, words.length)))
					.doesNotContain("were not read");
			}
		}
		assertThat(List.of("common/a", "orders/b", "orders-api,dev/c", "billing/d", "user/e.f"))
			.map((path) -> new String(this.client.getData().forPath("/config/" + path), StandardCharsets.UTF_8))
			.containsExactly("1", "2", "3", "4", "5");
	}

	private static List<String> codeOf(String guide) throws IOException {
		return Files.readAllLines(Repository.root().resolve("src/docs/how-to").resolve(guide))
			.stream()
			.filter((line) -> line.startsWith("    "))
			.map(String::strip)
			.toList();
	}

	private String apply(int exitCode, Path files, String... more) {
		Stream<String> command = Stream.of("config", "apply", files.toString(), "--prune");
		Run run = this.roster.run(Stream.concat(command, Stream.of(more)).toArray(String[]::new));
		assertThat(run.code()).as(run.out() + run.err()).isEqualTo(exitCode);
		return run.out() + run.err();
	}

}
