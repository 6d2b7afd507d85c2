package io.roster.acceptance.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.roster.acceptance.Repository;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * An operator who has only the pages: the commands are read from them. Each step takes
 * over the cluster as the one before left it.
 */
@Tag("cluster")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class PagesIT {

	private static final String UPGRADE = GuideStep.UPGRADE_IMAGES.commands();

	private static final String TEST = GuideStep.INSTALL.commands().replaceAll("(?s).*(?=helm test)", "");

	private static final String RESTART = GuideStep.DEFINE_STORE_AND_RESTART.commands();

	/** registry-server changes all znodes soon after its start. */
	private static final Duration ACLS_CHANGE = Duration.ofMinutes(2);

	private Cluster cluster;

	private Operator operator;

	private boolean installed;

	private boolean keep;

	@BeforeAll
	void findTheCluster() {
		Optional<Settings> settings = Settings.read();
		Assumptions.assumeTrue(settings.isPresent(), "KUBECONFIG names no file");
		this.keep = settings.orElseThrow().keep();
		this.cluster = new Cluster(settings.orElseThrow());
		this.operator = new Operator(settings.orElseThrow(), this.cluster.version());
		this.cluster.createNamespace();
	}

	@AfterAll
	void removeTheNamespace() {
		if (this.cluster != null) {
			try (Cluster closed = this.cluster) {
				if (!this.keep) {
					closed.deleteNamespace();
				}
			}
		}
	}

	@BeforeEach
	void needsTheRelease(TestInfo test) {
		Assumptions.assumeTrue(this.installed || test.getTestMethod().orElseThrow().getName().startsWith("installs"),
				"it was not installed");
	}

	@Test
	@Order(1)
	void installsAnOlderChart() throws IOException {
		this.operator.run(GuideStep.INSTALL.commands().replace("helm/roster", olderChart().toString()));
		this.cluster.awaitReady();
		this.installed = true;
		assertThat(this.operator.run(GuideStep.READ_OPERATOR_KEY.commands()))
			.isEqualTo(Access.of(this.cluster).key("operator"));
	}

	/** A chart with another default. */
	private static Path olderChart() throws IOException {
		Path chart = Repository.root().resolve("helm/roster");
		Path copy = Operator.file("older-chart");
		try (Stream<Path> files = Files.walk(chart)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				Path target = copy.resolve(chart.relativize(file).toString());
				Files.createDirectories(target.getParent());
				Files.writeString(target, Files.readString(file).replace("heapMiB: 512", "heapMiB: 500"));
			}
		}
		return copy;
	}

	@Test
	@Order(2)
	void anUpgradeBringsTheNewDefaults() {
		assertThat(heap()).isEqualTo("500");
		this.operator.run(UPGRADE);
		assertThat(heap()).isEqualTo("512");
	}

	private String heap() {
		return this.cluster.exec(this.cluster.pods(Cluster.ENSEMBLE).get(0), "printenv", "ZK_SERVER_HEAP")
			.output()
			.strip();
	}

	@Test
	@Order(3)
	void theVolumesAreChangedOneMemberAfterTheOther() {
		String change = GuideStep.CHANGE_VOLUMES.commands();
		assertThatThrownBy(() -> this.operator.run(change.replaceAll("(?m)^k delete.*$", "")))
			.hasMessageContaining("delete statefulset zookeeper --cascade=orphan");
		this.operator.run(change);
		this.operator.run(GuideStep.REPLACE_MEMBER.commands());
		this.cluster.awaitReady();
		assertThat(size("data-zookeeper-2")).isEqualTo("8Gi");
		assertThat(size("data-zookeeper-1")).isNotEqualTo("8Gi");
		if (isExpandable("data-zookeeper-1")) {
			this.operator.run(GuideStep.EXPAND_VOLUMES.commands());
			assertThat(size("data-zookeeper-1")).isEqualTo("8Gi");
		}
	}

	private boolean isExpandable(String claim) {
		String storageClass = claim(claim).getSpec().getStorageClassName();
		return Boolean.TRUE.equals(this.cluster.client()
			.storage()
			.v1()
			.storageClasses()
			.withName(storageClass)
			.require()
			.getAllowVolumeExpansion());
	}

	private String size(String claim) {
		return String.valueOf(claim(claim).getSpec().getResources().getRequests().get("storage"));
	}

	private PersistentVolumeClaim claim(String name) {
		return this.cluster.client()
			.persistentVolumeClaims()
			.inNamespace(this.cluster.namespace())
			.withName(name)
			.require();
	}

	@Test
	@Order(4)
	void anApiKeyIsReplaced() {
		String old = Access.of(this.cluster).key("client");
		String make = GuideStep.ADD_API_KEY.commands();
		String key = this.operator.run(RESTART, make, "echo $key").lines().reduce((first, last) -> last).orElseThrow();
		// An old pod still answers while it stops.
		this.cluster.awaitReady();
		Access both = Access.of(this.cluster);
		assertThat(both.acquire(old)).isEqualTo(200);
		assertThat(both.acquire(key)).isEqualTo(200);
		this.operator.run(RESTART, "key=" + key + "; hash=$(printf %s \"$key\" | sha256sum | cut -c 1-64)",
				GuideStep.REMOVE_OLD_API_KEY.commands());
		this.cluster.awaitReady();
		Access one = Access.of(this.cluster);
		assertThat(one.key("client")).isEqualTo(key);
		assertThat(one.acquire(key)).isEqualTo(200);
		assertThat(one.acquire(old)).isEqualTo(401);
	}

	@Test
	@Order(5)
	void aRollbackKeepsAReplacedPassword() {
		Map<String, Map<String, String>> old = this.cluster.secrets();
		this.operator.run(RESTART, GuideStep.REPLACE_ROSTER_PASSWORD.commands());
		Map<String, Map<String, String>> replaced = this.cluster.secrets();
		assertThat(replaced).isNotEqualTo(old);
		this.operator.run(UPGRADE.strip() + " --set zookeeper.heapMiB=504");
		this.operator.run(GuideStep.ROLL_BACK.commands());
		this.cluster.awaitReady();
		assertThat(heap()).isEqualTo("512");
		assertThat(this.cluster.secrets()).isEqualTo(replaced);
		this.operator.run(TEST);
	}

	@Test
	@Order(6)
	void thePasswordOfTheApplicationsIsReplaced() {
		String old = Access.of(this.cluster).clientLogin();
		this.operator.run(RESTART, GuideStep.ADD_CLIENT_PASSWORD.commands(),
				GuideStep.SWITCH_CLIENT_PASSWORD.commands());
		String replaced = Access.of(this.cluster).clientLogin();
		assertThat(replaced).isNotEqualTo(old);
		Awaitility.await("both passwords")
			.atMost(ACLS_CHANGE)
			.untilAsserted(() -> assertThat(List.of(zkCli(old, "ls /servers"), zkCli(replaced, "ls /servers")))
				.noneMatch(PagesIT::isRefused));
		this.operator.run(RESTART, GuideStep.REMOVE_OLD_CLIENT_PASSWORD.commands());
		Awaitility.await("the end of the old password")
			.atMost(ACLS_CHANGE)
			.until(() -> isRefused(zkCli(old, "ls /servers")));
		assertThat(isRefused(zkCli(replaced, "ls /servers"))).isFalse();
	}

	private static boolean isRefused(String output) {
		return output.contains("Insufficient permission") || output.contains("NoAuth");
	}

	@Test
	@Order(7)
	void aLockIsTakenAwayFromAHolderThatHangs() {
		Access access = Access.of(this.cluster);
		assertThat(access.acquire(access.key("client"), "cluster-test-hangs", "10m")).isEqualTo(200);
		String commands = String.join("\n", GuideStep.DEFINE_ROSTER.commands(), GuideStep.LIST_LOCKS.commands(),
				GuideStep.REVOKE_LEASE.commands());
		assertThat(this.operator.run(commands.replace("NAME", "cluster-test-hangs"))).containsSubsequence("HOLDER",
				"cluster-test-hangs", "holds", "test: REVOKED", "test: RELEASED");
	}

	@Test
	@Order(8)
	void aLostMajorityIsRestoredFromABackup() {
		String begin = "cd " + Operator.file("") + "\n" + GuideStep.DEFINE_ROSTER.commands();
		this.operator.run(begin, "roster config set cluster-test kept before", GuideStep.BACK_UP.commands(),
				"mv roster-2*.snapshot BACKUP.snapshot", "roster config set cluster-test kept after");
		this.operator.run(GuideStep.RECREATE_ENSEMBLE.commands(),
				"k replace --force -f " + Operator.file("roster-secrets.yaml"));
		this.operator.run(begin, GuideStep.RESTORE.commands(), GuideStep.START_LOCK_SERVICE.commands());
		this.cluster.awaitReady();
		assertThat(this.operator.run(begin, "roster config get cluster-test kept")).contains("before");
	}

	@Test
	@Order(9)
	void aLostNamespaceIsRebuiltFromTheFilesOfABackup() {
		String roster = GuideStep.DEFINE_ROSTER.commands();
		String begin = "NS=%s; cd %s; ln -sfn %s helm".formatted(this.cluster.namespace(), Operator.file(""),
				Repository.root().resolve("helm"));
		this.operator.run(begin, roster, "roster config set cluster-test kept rebuilt", GuideStep.BACK_UP.commands(),
				"mv roster-2*.snapshot BACKUP.snapshot");
		Map<String, Map<String, String>> secrets = this.cluster.secrets();
		this.cluster.deleteNamespace();
		this.cluster.createNamespace();
		this.operator.run(begin, GuideStep.REBUILD_SECRETS.commands());
		this.operator.run(begin, GuideStep.REBUILD_RELEASE.commands());
		this.operator.run(begin, roster, GuideStep.REBUILD_DATA.commands());
		this.operator.run(begin, GuideStep.REBUILD_LOCK_SERVICE.commands());
		assertThat(this.cluster.secrets()).isEqualTo(secrets);
		assertThat(this.operator.run(roster, "roster config get cluster-test kept")).contains("rebuilt");
	}

	private String zkCli(String login, String command) {
		Pod member = this.cluster.pods(Cluster.ENSEMBLE).get(0);
		return this.cluster
			.exec(member, "bash", "-c",
					"printf 'addauth digest %s\\n%s\\nquit\\n' '" + login + "' '" + command
							+ "' | CLIENT_JVMFLAGS=-Xmx64m zkCli.sh -server 127.0.0.1 2>&1")
			.output();
	}

	@Test
	@Order(10)
	void theEnsembleGrowsAndShrinks() {
		assertThatThrownBy(() -> this.operator.run(UPGRADE.strip() + " --set zookeeper.members=5"))
			.hasMessageContaining("two majorities");
		GuideStep.SCALE_TO_FIVE.commands().lines().forEach(this::scale);
		this.operator.run(GuideStep.ADD_OBSERVERS.commands());
		assertThat(this.cluster.pods(Cluster.ENSEMBLE)).hasSize(5);
		assertThat(this.operator.run("helm get notes roster -n roster")).contains("observer-1.observer");
		scale(UPGRADE.strip() + " --set zookeeper.members=4 --set zookeeper.observers=0");
		this.cluster.awaitReady();
		assertThat(this.cluster.pods(Cluster.ENSEMBLE)).hasSize(4);
		this.operator.run(TEST);
	}

	/** If it hangs, the old members are restarted, as the page says. */
	private void scale(String upgrade) {
		CompletableFuture<String> scaled = CompletableFuture.supplyAsync(() -> this.operator.run(upgrade));
		while (!scaled.isDone()) {
			try {
				Awaitility.await().atMost(Duration.ofMinutes(3)).until(scaled::isDone);
			}
			catch (ConditionTimeoutException ex) {
				this.operator.run(GuideStep.RESTART_OLD_MEMBERS.commands());
			}
		}
		scaled.join();
	}

	@Test
	@Order(11)
	void theUninstallCommandsLeaveNoPodsOrSecrets() {
		this.operator.run(GuideStep.UNINSTALL.commands());
		this.operator.run(GuideStep.DELETE_ALL_DATA.commands());
		Awaitility.await("the end of all pods").until(() -> this.cluster.parts().isEmpty());
		assertThat(this.cluster.secrets()).isEqualTo(Map.of());
	}

}
