package io.roster.acceptance.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The ways out of an operator's bad days, by the commands of the pages. Most need only a
 * control plane, and take seconds: no node matches their pods.
 */
@Tag("cluster")
class RecoveryIT {

	private static final String NO_EMPTY_VOTES = " --set zookeeper.env.JVMFLAGS=-Dzookeeper.db.autocreate=false";

	private static final String NO_PODS = " --set nodeSelector.node=none";

	private Cluster cluster;

	private Operator operator;

	@BeforeEach
	void makeTheNamespace() {
		Optional<Settings> settings = Settings.read();
		assumeTrue(settings.isPresent(), "KUBECONFIG names no file");
		this.cluster = new Cluster(settings.orElseThrow());
		this.operator = new Operator(settings.orElseThrow(), this.cluster.version());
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
	void anInstallationOnOldVolumesNeedsTheirNumberOfMembers() {
		install(NO_PODS + " --set zookeeper.members=1");
		await().atMost(Duration.ofMinutes(1)).until(() -> run("k get pvc").contains("data-zookeeper-0"));
		run("helm uninstall roster -n roster");
		assertThatThrownBy(() -> install(NO_PODS)).hasMessageContaining("the volumes of 1 are there");
		install(NO_PODS + " --set zookeeper.members=1");
	}

	@Test
	void oldVolumesNeedAllTheirMembersAndTheirUsers() {
		install(NO_PODS + " --set zookeeper.members=7");
		await().atMost(Duration.ofMinutes(1)).until(() -> run("k get pvc").contains("data-zookeeper-6"));
		assertThatThrownBy(() -> up("--set fullnameOverride=other"))
			.hasMessageContaining("fullnameOverride cannot change");
		run("helm uninstall roster -n roster");
		assertThatThrownBy(() -> install(NO_PODS)).hasMessageContaining("the volumes of 7 are there");
		String seven = NO_PODS + " --set zookeeper.members=7";
		assertThatThrownBy(() -> install(seven + ",tls.mode=mutual,ensembleAccess.byCertificate=true"))
			.hasMessageContaining("byCertificate cannot change");
		assertThatThrownBy(() -> install(seven + ",ensembleAccess.enabled=false"))
			.hasMessageContaining("ensembleAccess.enabled cannot become false");
		run("k delete secret roster-zookeeper");
		assertThatThrownBy(() -> install(seven)).hasMessageContaining("The Secret roster-zookeeper is missing");
	}

	@Test
	void onlyASingleNewMemberCannotBeKeptFromVoting() {
		assertThatThrownBy(() -> install(NO_PODS + NO_EMPTY_VOTES + " --set zookeeper.members=1"))
			.hasMessageContaining("a single new member");
		install(NO_PODS + NO_EMPTY_VOTES);
	}

	@Test
	void replacingTheEnsembleKeepsOtherVolumes() {
		install(NO_PODS);
		run("helm install other helm/roster -n roster" + NO_PODS);
		await().atMost(Duration.ofMinutes(1)).until(() -> run("k get pvc").contains("data-other-zookeeper-2"));
		run("helm uninstall other -n roster");
		run(GuideStep.RECREATE_ENSEMBLE.commands().replaceAll("k rollout status.*", ""));
		assertThat(run("k get pvc")).contains("data-other-zookeeper-2");
	}

	@Test
	void theSavedSecretsAndValuesOfAnotherNamespaceAreInstalled(@TempDir Path folder) {
		String begin = "set -e; NS=%s; ln -sfn \"$PWD/helm\" %s; cd %2$s".formatted(this.cluster.namespace(), folder);
		install(NO_PODS + " --set tls.mode=required");
		up(NO_EMPTY_VOTES);
		Map<String, String> users = this.cluster.secrets().get("roster-zookeeper");
		run(begin, GuideStep.BACK_UP.commands().replaceAll("roster backup.*", ""),
				"sed -i.bak 's/namespace: .*/namespace: lost/' roster-secrets.yaml");
		this.cluster.deleteNamespace();
		this.cluster.createNamespace();
		for (GuideStep step : List.of(GuideStep.REBUILD_SECRETS, GuideStep.REBUILD_CERTIFICATES,
				GuideStep.REBUILD_RELEASE, GuideStep.REBUILD_LOCK_SERVICE)) {
			run(begin, step.commands().replaceAll(" --wait|helm test.*", ""));
		}
		assertThat(this.cluster.secrets()).containsEntry("roster-zookeeper", users);
		assertThat(run("k get statefulset zookeeper -o jsonpath={..env}")).contains("autocreate=false");
		assertThat(run("k get deployment lock-service -o jsonpath={.spec.replicas}")).isEqualTo("2");
	}

	@Test
	void aRenderingKeepsTheSecretsThatThePageCreates() {
		run(GuideStep.CREATE_SECRETS.commands().replace("kubectl create namespace roster", "set -e"));
		String read = "k get secret roster-access roster-zookeeper roster-members -o jsonpath={..data}";
		String secrets = run(read);
		assertThat(secrets).contains("operator-hash", "session-key", "client-password");
		run(GuideStep.APPLY_TEMPLATE.commands().replace(" -f my-values.yaml", NO_PODS));
		assertThat(run(read)).isEqualTo(secrets);
	}

	@Test
	void aStepThatHasNotEndedIsNotSkipped() {
		install(NO_PODS);
		assertThatThrownBy(() -> up("--set zookeeper.members=4,zookeeper.priorityClassName=NO_NAME"))
			.hasMessageContaining("UPGRADE FAILED");
		assertThatThrownBy(() -> up("--set zookeeper.members=5")).hasMessageContaining("the step to 4 has not ended");
		up("--set zookeeper.members=4");
	}

	@Test
	void secretsThatAreRestoredDuringARenewalAreRenewedAgain() {
		install(NO_PODS + " --set tls.mode=required");
		up("--set tls.renewal=prepare");
		run("k get secret roster-zookeeper-tls -o yaml | k replace --force -f -");
		List.of("switch", "").forEach((step) -> up("--set tls.renewal=" + step));
		Certificate first = certificate();
		List.of("prepare", "switch", "").forEach((step) -> up("--set tls.renewal=" + step));
		assertThat(trusts(certificate(), first)).isFalse();
	}

	@Test
	void anUpgradeWorksAfterARestoreOfTheSecretsAndAScale() {
		install(NO_PODS);
		Map<String, Map<String, String>> secrets = this.cluster.secrets();
		run("k get secret roster-access roster-zookeeper -o yaml | k replace --force -f -",
				"k scale deployment lock-service --replicas=3");
		up("--set lockService.replicas=4");
		assertThat(run("k get deployment lock-service -o jsonpath={.spec.replicas}")).isEqualTo("4");
		assertThat(this.cluster.secrets()).isEqualTo(secrets);
	}

	@Test
	void aRollbackGoesBackToTheSecretsOfTheChart() {
		install(NO_PODS + " --set tls.mode=offered");
		Map<String, Map<String, String>> secrets = this.cluster.secrets();
		for (String change : List.of("tls.mode=none", "tls.existingSecrets.http=own", "access.existingSecret=own")) {
			up("--set " + change);
			run("helm rollback roster -n roster");
			assertThat(this.cluster.secrets()).isEqualTo(secrets);
		}
	}

	@Test
	void aCertificateForAnotherDomainIsRefused() {
		install(NO_PODS + " --set tls.mode=required");
		assertThatThrownBy(() -> up("--set clusterDomain=cluster.lo")).hasMessageContaining("Delete the Secret");
		run("k delete secret roster-zookeeper-tls");
		up("--set clusterDomain=cluster.lo");
	}

	@Test
	void eachStepOfARenewalTrustsTheCertificateOfTheStepBefore() {
		install(NO_PODS + " --set tls.mode=required");
		assertThatThrownBy(() -> up("--set tls.renewal=switch")).hasMessageContaining("tls.renewal=prepare");
		Certificate first = certificate();
		for (String step : GuideStep.RENEW_CERTIFICATES.commands().lines().toList()) {
			Certificate before = certificate();
			run(step.replaceFirst("up", "up --wait=false"));
			assertThat(trusts(certificate(), before)).as(step).isTrue();
			assertThat(trusts(before, certificate())).as(step).isTrue();
		}
		assertThat(trusts(certificate(), first)).isFalse();
	}

	private Certificate certificate() {
		return Certificate.read(this.cluster, "roster-zookeeper-tls");
	}

	private boolean trusts(Certificate one, Certificate other) {
		return run("openssl verify -CAfile <(echo '%s') <(echo '%s') || true".formatted(one.issuer(), other.chain()))
			.contains(": OK");
	}

	@Test
	void crashingMembersRecoverWithTheDocumentedStepsAndScaleToFour() {
		assumeTrue(!this.cluster.nodes().isEmpty(), "the cluster has no node");
		// As OpenShift chooses a user.
		install(" --set registryServer.replicas=0,lockService.replicas=0,zookeeper.env.SERVER_JVMFLAGS=-XX:MaxMetaspaceSize=4m --set-json 'podSecurityContext={\"runAsNonRoot\":true,\"runAsUser\":1000680000,\"fsGroup\":1000680000,\"seccompProfile\":{\"type\":\"RuntimeDefault\"}}'");
		await().atMost(Duration.ofMinutes(5))
			.pollInterval(Duration.ofSeconds(2))
			.until(() -> run("k get pods").split("CrashLoopBackOff|Error", -1).length > 3);
		for (String values : List.of("zookeeper.env.SERVER_JVMFLAGS=", "zookeeper.members=4")) {
			up("--set " + values);
			run(GuideStep.RESTART_OLD_MEMBERS.commands().strip() + " --timeout=10m");
			assertThat(this.cluster.leader()).isPresent();
		}
		assertThat(this.cluster.pods(Cluster.ENSEMBLE)).hasSize(4);
	}

	private void install(String values) {
		run("helm install roster helm/roster -n roster --create-namespace" + values);
	}

	private void up(String values) {
		run("up --wait=false " + values);
	}

	private String run(String... commands) {
		return this.operator.run(commands);
	}

}
