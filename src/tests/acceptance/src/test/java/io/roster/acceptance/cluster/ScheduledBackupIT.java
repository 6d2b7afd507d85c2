package io.roster.acceptance.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The CronJob's files bring back lost data, by the commands of the guides. */
@Tag("cluster")
class ScheduledBackupIT {

	/** Defines the function {@code roster}. The operator has {@code k} already. */
	private static final String COMMAND = GuideStep.DEFINE_ROSTER.commands().replaceFirst("alias .*", "");

	private static final String OLDEST = "roster-2020-01-01T000000Z.snapshot";

	private static final String OLD = "roster-2020-01-02T000000Z.snapshot";

	private Settings settings;

	private Cluster cluster;

	private Operator operator;

	@BeforeEach
	void makeTheNamespace() {
		Optional<Settings> found = Settings.read();
		assumeTrue(found.isPresent(), "KUBECONFIG names no file");
		this.settings = found.orElseThrow();
		this.cluster = new Cluster(this.settings);
		assumeTrue(!this.cluster.nodes().isEmpty(), "the cluster has no node");
		this.operator = new Operator(this.settings, this.cluster.version());
		this.cluster.createNamespace();
	}

	@AfterEach
	void removeTheNamespace() {
		if (this.cluster != null) {
			try (Cluster closed = this.cluster) {
				closed.deleteNamespace();
			}
		}
	}

	@Test
	void aFileOfTheCronJobSurvivesAnUninstallAndIsRestoredIntoAnEmptyEnsemble(@TempDir Path folder) {
		Release release = new Release(this.settings, this.cluster);
		Map<String, Object> values = Map.of("zookeeper.members", 1, "registryServer.replicas", 1,
				"lockService.replicas", 0, "tls.mode", "required", "backup.keep", 2);
		release.install(values);
		String schedule = GuideStep.SCHEDULE_BACKUPS.commands();
		run(schedule, COMMAND, "roster config set shop greeting saved");
		run(GuideStep.LIST_BACKUPS.commands(),
				"k exec job/backup-files -- sh -c 'roster backup %s && cp %1$s %s && touch %2$s-1.part mine.snapshot'"
					.formatted(OLDEST, OLD),
				"k delete job backup-files");
		runTheCronJobOnce();

		release.uninstall();
		run("k delete pvc -l app.kubernetes.io/name=zookeeper");
		release.install(values);
		run(schedule);
		assertThat(run(COMMAND, "roster config get shop || true")).doesNotContain("saved");

		run(GuideStep.LIST_BACKUPS.commands());
		List<String> files = run("k exec job/backup-files -- ls").lines()
			.filter((file) -> !file.equals("lost+found"))
			.toList();
		assertThat(files).hasSize(3).startsWith("mine.snapshot", OLD);
		run("cd " + folder, GuideStep.DOWNLOAD_BACKUP.commands().replace("FILE", files.get(2)), COMMAND,
				GuideStep.RESTORE_AFTER_LOSS.commands());
		assertThat(run(COMMAND, "roster config get shop")).contains("saved");
	}

	@Test
	void theClaimStaysWithoutAScheduleAndARollbackFindsIt() {
		run("helm install roster helm/roster -n roster --create-namespace --set nodeSelector.node=none,backup.schedule=@daily,backup.storage.size=9Gi");
		String claim = "k get pvc roster-backup -o jsonpath={.metadata.uid}/{.spec.resources.requests.storage}";
		String before = run(claim);
		// No pod runs here, so a storage class that waits for one never binds the claim.
		assumeTrue(
				run("k wait --for=jsonpath={.status.phase}=Bound pvc/roster-backup || true").contains("condition met"),
				"the claim is not bound");
		run("helm upgrade roster helm/roster -n roster --reset-values --set nodeSelector.node=none"
				+ this.settings.valueOptions());
		assertThat(run("k get cronjob")).doesNotContain("roster-backup");
		run("helm rollback roster -n roster", "k get cronjob roster-backup");
		assertThat(run(claim)).endsWith("/9Gi").isEqualTo(before);
	}

	@Test
	void anInstallationWithAnExternalEnsembleNeedsNoAccessToClaims() {
		run("k create role installer --verb='*' --resource=secrets,services,serviceaccounts,deployments,poddisruptionbudgets,networkpolicies",
				"k create rolebinding installer --role=installer --user=installer",
				"helm install roster helm/roster -n roster --kube-as-user installer --set nodeSelector.node=none,externalEnsemble.connectString=zk:2181");
		assertThat(run("k get deployment")).contains("registry-server", "lock-service");
	}

	private void runTheCronJobOnce() {
		run("k create job now --from=cronjob/roster-backup",
				"k wait --for=condition=complete job/now --timeout=%ds".formatted(this.settings.timeout().toSeconds()));
	}

	private String run(String... commands) {
		return this.operator.run("set -e", String.join("\n", commands));
	}

}
