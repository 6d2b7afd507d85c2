package io.roster.acceptance.console;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions.IsVisibleOptions;
import com.microsoft.playwright.options.AriaRole;
import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

/** The dialogs for znodes and backups, while another client changes the znodes. */
@Tag("console")
class ZnodeDialogsIT {

	private static final String OPERATOR = ApiKeys.random();

	private static final String VIEWER = ApiKeys.random();

	@TempDir
	static Path folder;

	private static LocalEnsemble ensemble;

	private static RunningApplication server;

	private static CuratorFramework other;

	private static Chromium chromium;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		Stream<String> keys = Stream.concat(ApiKeys.properties(0, "olga", "operator", OPERATOR),
				ApiKeys.properties(1, "victor", "viewer", VIEWER));
		Stream<String> connection = Stream.of("spring.cloud.zookeeper.connect-string=" + ensemble.connectString(),
				"roster.zookeeper.own-ensemble=true");
		server = RunningApplication.launch("registry-server", FreePorts.next(), folder,
				Stream.concat(keys, connection).toArray(String[]::new));
		other = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryNTimes(30, 1_000));
		other.start();
		chromium = new Chromium();
		server.awaitReady();
	}

	@AfterAll
	static void stop() {
		try (LocalEnsemble first = ensemble;
				RunningApplication second = server;
				CuratorFramework third = other;
				Chromium fourth = chromium) {
			// Each is closed, whatever happens to the others.
		}
	}

	@Test
	void aDeletionAsksAgainAboutNewChildren() throws Exception {
		create("/jobs/a", "");
		try (ConsolePage console = open("tree/jobs")) {
			console.button("Delete").click();
			assertThat(console.button("Delete 2 znodes")).isVisible();
			create("/jobs/b/c/d", "");
			console.button("Delete 2 znodes").click();
			assertThat(console.dialog()).containsText("Nothing was done");
			Assertions.assertThat(other.getChildren().forPath("/jobs")).hasSize(2);
			console.agree("Delete 5 znodes");
			Assertions.assertThat(other.checkExists().forPath("/jobs")).isNull();
		}
	}

	@Test
	void anEditKeepsTheBytesAndReplacesANewZnodeOnlyOnRequest() throws Exception {
		String text = "a\r\nb\nc\r";
		create("/lines", text);
		other.create().forPath("/binary", new byte[] { -1, 0, 1 });
		try (ConsolePage console = open("tree/lines")) {
			console.button("Edit").click();
			other.delete().forPath("/lines");
			create("/lines", "theirs");
			console.button("Write").click();
			assertThat(console.dialog()).containsText("created it again");
			Assertions.assertThat(other.getData().forPath("/lines")).asString().isEqualTo("theirs");
			console.agree("Replace it with my data");
			Assertions.assertThat(other.getData().forPath("/lines")).asString().isEqualTo(text);

			console.go("tree/binary").button("Edit").click();
			console.dialog().getByLabel("Input format").selectOption("utf-8");
			assertThat(console.dialog()).containsText("empty the field first");
			console.agree("Write");
			Assertions.assertThat(other.getData().forPath("/binary")).containsExactly(-1, 0, 1);
		}
	}

	@Test
	void aBackupFailsRecoversAndIsRestoredAsShown() throws Exception {
		create("/kept", "old");
		for (int i = 10; i < 40; i++) {
			create("/lost/n" + i, "");
		}
		try (ConsolePage console = open("ensemble")) {
			Locator error = console.main().locator("section:has(h2:text-is('Backup')) [role=alert]");
			ensemble.stop(1);
			try {
				assertThat(console.page().locator(".banner")).containsText("ZooKeeper does not answer");
				console.button("Save a backup").click();
				// A server that has not noticed the loss yet tries to connect for 30 s.
				assertThat(error).isVisible(new IsVisibleOptions().setTimeout(2.0 * Chromium.BOUND.toMillis()));
			}
			finally {
				ensemble.start(1, false);
			}
			assertThat(console.text("No backup was saved.")).isVisible();
			assertThat(error).hasCount(0);

			Path backup = folder.resolve("console.snapshot");
			console.page().waitForDownload(() -> console.button("Save a backup").click()).saveAs(backup);
			other.delete().deletingChildrenIfNeeded().forPath("/lost");
			console.button("Restore a backup").click();
			console.dialog().locator("input[type=file]").setInputFiles(backup);
			console.press(console.dialog(), "Compare");
			assertThat(console.dialog()).containsText("will be created: 31");
			assertThat(console.dialog()).containsText("/lost/n39");
			other.setData().forPath("/kept", new byte[0]);
			console.press(console.dialog(), "Restore a backup");
			assertThat(console.dialog()).containsText("/kept");
			Assertions.assertThat(other.checkExists().forPath("/lost")).isNull();
			console.agree("Restore a backup");
			assertThat(console.text("The backup was restored.")).isVisible();
			Assertions.assertThat(other.getChildren().forPath("/lost")).hasSize(30);
		}
	}

	@Test
	void aViewerDoesNotSeeWhatTheOperatorBeforeHasLoaded() throws Exception {
		create("/roster/parent/hidden", "");
		try (ConsolePage console = open("tree/roster/parent/hidden")) {
			Locator tree = console.page().getByRole(AriaRole.TREE);
			assertThat(tree).containsText("hidden");
			console.page().evaluate("(key) => sessionStorage.setItem('roster.token', key)", ApiKeys.random());
			console.signIn(VIEWER);
			assertThat(console.text("is shown to the role operator alone")).isVisible();
			assertThat(tree).containsText("roster");
			assertThat(tree).not().containsText("hidden");
		}
	}

	private static ConsolePage open(String address) {
		ConsolePage console = ConsolePage.open(chromium.browser(), server.uri("")).go(address);
		console.signIn(OPERATOR);
		assertThat(console.main().locator("h2").first()).isVisible();
		return console;
	}

	private static void create(String path, String data) throws Exception {
		other.create().creatingParentsIfNeeded().forPath(path, data.getBytes(StandardCharsets.UTF_8));
	}

}
