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

	private static final PageCommands KUBERNETES = PageCommands.read("kubernetes.md");

	private static final PageCommands UPGRADES = PageCommands.read("kubernetes-upgrade.md");

	private static final PageCommands VOLUMES = PageCommands.read("kubernetes-volumes.md");

	private static final PageCommands PASSWORDS = PageCommands.read("kubernetes-passwords.md");

	private static final PageCommands DAILY_WORK = PageCommands.read("daily-work.md");

	private static final PageCommands SET_UP = PageCommands.read("daily-work.md");

	private static final PageCommands BACKUP = PageCommands.read("backup.md");

	private static final PageCommands RECOVER = PageCommands.read("recover.md");

	private static final String UPGRADE = UPGRADES.block("Upgrade and roll back", "up");

	private static final String TEST = KUBERNETES.block("Install", "helm test").replaceAll("(?s).*(?=helm test)", "");

	private static final String RESTART = PASSWORDS.block("Replace keys and passwords on Kubernetes", "restart()");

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
		this.operator.run(KUBERNETES.block("Install", "helm install").replace("helm/roster", olderChart().toString()));
		this.cluster.awaitReady();
		this.installed = true;
		assertThat(this.operator.run(KUBERNETES.block("Credentials", "{.data.operator}")))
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
		String change = VOLUMES.block("Change the volumes", "--cascade=orphan");
		assertThatThrownBy(() -> this.operator.run(change.replaceAll("(?m)^k delete.*$", "")))
			.hasMessageContaining("delete statefulset zookeeper --cascade=orphan");
		this.operator.run(change);
		this.operator.run(VOLUMES.block("Replace a member", "k delete pvc"));
		this.cluster.awaitReady();
		assertThat(size("data-zookeeper-2")).isEqualTo("8Gi");
		assertThat(size("data-zookeeper-1")).isNotEqualTo("8Gi");
		if (isExpandable("data-zookeeper-1")) {
			this.operator.run(VOLUMES.block("Change the volumes", "k patch pvc"));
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
		String make = PASSWORDS.block("An API key", "openssl");
		String key = this.operator.run(RESTART, make, "echo $key").lines().reduce((first, last) -> last).orElseThrow();
		// An old pod still answers while it stops.
		this.cluster.awaitReady();
		Access both = Access.of(this.cluster);
		assertThat(both.acquire(old)).isEqualTo(200);
		assertThat(both.acquire(key)).isEqualTo(200);
		this.operator.run(RESTART, "key=" + key + "; hash=$(printf %s \"$key\" | sha256sum | cut -c 1-64)",
				PASSWORDS.block("An API key", "additional-hash: null"));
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
		this.operator.run(RESTART, PASSWORDS.block("Roster's ZooKeeper password", "$new"));
		Map<String, Map<String, String>> replaced = this.cluster.secrets();
		assertThat(replaced).isNotEqualTo(old);
		this.operator.run(UPGRADE.strip() + " --set zookeeper.heapMiB=504");
		this.operator.run(UPGRADES.block("Upgrade and roll back", "helm rollback"));
		this.cluster.awaitReady();
		assertThat(heap()).isEqualTo("512");
		assertThat(this.cluster.secrets()).isEqualTo(replaced);
		this.operator.run(TEST);
	}

	@Test
	@Order(6)
	void thePasswordOfTheApplicationsIsReplaced() {
		String heading = "The applications' ZooKeeper password";
		String old = Access.of(this.cluster).clientLogin();
		this.operator.run(RESTART, PASSWORDS.block(heading, "old="), PASSWORDS.block(heading, "client-password: $new"));
		String replaced = Access.of(this.cluster).clientLogin();
		assertThat(replaced).isNotEqualTo(old);
		Awaitility.await("both passwords")
			.atMost(ACLS_CHANGE)
			.untilAsserted(() -> assertThat(List.of(zkCli(old, "ls /servers"), zkCli(replaced, "ls /servers")))
				.noneMatch(PagesIT::isRefused));
		this.operator.run(RESTART, PASSWORDS.block(heading, "null"));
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
		String heading = "Remove a lock whose holder hangs";
		String commands = String.join("\n", SET_UP.block("On Kubernetes", "ROSTER_KEY"),
				DAILY_WORK.block(heading, "roster locks"), DAILY_WORK.block(heading, "--force"));
		assertThat(this.operator.run(commands.replace("NAME", "cluster-test-hangs"))).containsSubsequence("HOLDER",
				"cluster-test-hangs", "holds", "test: REVOKED", "test: RELEASED");
	}

	@Test
	@Order(8)
	void aLostMajorityIsRestoredFromABackup() {
		String begin = "cd " + Operator.file("") + "\n" + SET_UP.block("On Kubernetes", "ROSTER_KEY");
		this.operator.run(begin, "roster config set cluster-test kept before",
				BACKUP.block("Back up", "roster backup -"), "mv roster-2*.snapshot BACKUP.snapshot",
				"roster config set cluster-test kept after");
		this.operator.run(RECOVER.block("On Kubernetes", "k delete pvc"),
				"k replace --force -f " + Operator.file("roster-secrets.yaml"));
		this.operator.run(begin, BACKUP.block("Restore", "--yes"), RECOVER.block("On Kubernetes", "--replicas=2"));
		this.cluster.awaitReady();
		assertThat(this.operator.run(begin, "roster config get cluster-test kept")).contains("before");
	}

	@Test
	@Order(9)
	void aLostNamespaceIsRebuiltFromTheFilesOfABackup() {
		String heading = "In a new cluster or namespace";
		String roster = SET_UP.block("On Kubernetes", "ROSTER_KEY");
		String begin = "NS=%s; cd %s; ln -sfn %s helm".formatted(this.cluster.namespace(), Operator.file(""),
				Repository.root().resolve("helm"));
		this.operator.run(begin, roster, "roster config set cluster-test kept rebuilt",
				BACKUP.block("Back up", "roster backup -"), "mv roster-2*.snapshot BACKUP.snapshot");
		Map<String, Map<String, String>> secrets = this.cluster.secrets();
		this.cluster.deleteNamespace();
		this.cluster.createNamespace();
		this.operator.run(begin, RECOVER.block(heading, "roster-secrets.yaml"));
		this.operator.run(begin, RECOVER.block(heading, "helm install"));
		this.operator.run(begin, roster, RECOVER.block(heading, "roster restore"));
		this.operator.run(begin, RECOVER.block(heading, "helm upgrade"));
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
		UPGRADES.block("Scale", "zookeeper.members=5").lines().forEach(this::scale);
		this.operator.run(UPGRADES.block("Observers", "zookeeper.observers=2"));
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
				this.operator.run(UPGRADES.block("The upgrade hangs", "k delete pod"));
			}
		}
		scaled.join();
	}

	@Test
	@Order(11)
	void theUninstallCommandsLeaveNoPodsOrSecrets() {
		this.operator.run(KUBERNETES.block("Uninstall", "helm uninstall"));
		this.operator.run(KUBERNETES.block("Uninstall", "k delete pvc"));
		Awaitility.await("the end of all pods").until(() -> this.cluster.parts().isEmpty());
		assertThat(this.cluster.secrets()).isEqualTo(Map.of());
	}

}
