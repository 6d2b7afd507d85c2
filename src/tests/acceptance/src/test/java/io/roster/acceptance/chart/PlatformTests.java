package io.roster.acceptance.chart;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.roster.acceptance.chart.Manifests.at;
import static io.roster.acceptance.chart.Manifests.environment;
import static io.roster.acceptance.chart.Manifests.list;
import static io.roster.acceptance.chart.Manifests.map;
import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What a platform team sets, and what its cluster asks of a member. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class PlatformTests {

	private static Manifests rendered(Map<String, ?> values) {
		return Manifests.rendered("roster", "1.34", values);
	}

	@Test
	void aTestPodWithACpuLimitHasTheServersRequest() {
		Map<String, Object> values = Map.of("registryServer.resources.limits.cpu", "900m",
				"registryServer.resources.requests.cpu", "450m");
		assertThat(rendered(values).all("Pod")).isNotEmpty()
			.allSatisfy((pod) -> assertThat(pod.toString()).contains("cpu=450m").doesNotContain("cpu=50m"));
	}

	@Test
	void podValuesApplyToAllPodsUnlessAComponentOverridesThem() {
		Map<String, Object> values = new HashMap<>(ChartTests.BY_CERTIFICATE);
		values.putAll(Map.of("nodeSelector.pool", "all", "zookeeper.nodeSelector.pool", "disks", "tolerations[0].key",
				"spot", "priorityClassName", "high", "podLabels.team", "platform", "podAnnotations.owner", "ann",
				"podSecurityContext.runAsNonRoot", true, "extraVolumes[0].name", "ca", "extraVolumeMounts[0].name",
				"ca", "global.imagePullSecrets[0].name", "login"));
		values.putAll(Map.of("enabled", true, "podLabels.app\\.kubernetes\\.io/name", "other"));
		assertThat(rendered(values).pods()).hasSize(9).allSatisfy((pod) -> {
			boolean member = text(pod, "spec", "containers", 0, "name").equals("zookeeper");
			assertThat(map(pod, "spec")).containsEntry("nodeSelector", Map.of("pool", member ? "disks" : "all"))
				.containsEntry("tolerations", List.of(Map.of("key", "spot")))
				.containsEntry("priorityClassName", "high")
				.containsEntry("securityContext", Map.of("runAsNonRoot", true))
				.containsEntry("imagePullSecrets", List.of(Map.of("name", "login")));
			assertThat(map(pod, "metadata", "labels")).containsEntry("team", "platform").doesNotContainValue("other");
			assertThat(map(pod, "metadata", "annotations")).containsEntry("owner", "ann");
			assertThat(list(pod, "spec", "volumes")).contains(Map.of("name", "ca"));
			assertThat(list(pod, "spec", "containers", 0, "volumeMounts")).contains(Map.of("name", "ca"));
		});
	}

	@ParameterizedTest
	@CsvSource({ "512, 832Mi, false", "1024, 832Mi, true", "1024, 1Gi, true", "1024, 1.5Gi, false", "1024, 1G, true",
			"1024, 2G, false" })
	void theNotesWarnOfAHeapThatDoesNotFit(int heap, String limit, boolean warned) throws IOException {
		String notes = notes(Map.of("zookeeper.heapMiB", heap, "zookeeper.resources.limits.memory", limit));
		assertThat(notes.contains("killed when its heap fills")).as(notes).isEqualTo(warned);
	}

	@Test
	void theNotesSayThatAGlobalRegistryHasNoEffect() throws IOException {
		assertThat(notes(Map.of("global.imageRegistry", "registry.example.com"))).contains("global.imageRegistry");
		assertThat(notes(Map.of())).doesNotContain("global.imageRegistry");
	}

	@ParameterizedTest
	@CsvSource({ "zookeeper.resources.requests.cpu, 500m, requests.cpu=500m",
			"zookeeper.resources.requests.cpu, 2, requests.cpu=500m",
			"externalEnsemble.connectString, zk:2181, --set zookeeper", "tls.mode, required, --set tls.mode=" })
	void theNotesListAStepToProductionOnlyWhileItIsNeeded(String key, String value, String command) throws IOException {
		Map<String, ?> littleCpu = Map.of("zookeeper.resources.requests.cpu", "100m");
		assertThat(notes(littleCpu)).contains(command);
		assertThat(notes(ChartTests.and(littleCpu, Map.of(key, value)))).doesNotContain(command);
	}

	@Test
	void byDefaultTheMembersRequestEnoughCpu() throws IOException {
		assertThat(notes(Map.of())).doesNotContain("requests.cpu");
	}

	@Test
	void aCpuLimitBelowTheMembersRequestIsRefused() {
		String limit = "zookeeper.resources.limits.cpu";
		assertThatThrownBy(() -> rendered(Map.of(limit, "400m"))).hasMessageContaining("less than the request of 500m");
		for (Object enough : List.of("500m", "0.5", 1)) {
			assertThat(rendered(Map.of(limit, enough)).names("StatefulSet")).contains("zookeeper");
		}
	}

	@Test
	void theStepsToProductionFitThePresentValues() throws IOException {
		assertThat(notes(Map.of("tls.mode", "offered", "zookeeper.resources.requests.cpu", "100m",
				"zookeeper.resources.limits.cpu", "200m")))
			.contains("tls.mode=preferred", "requests.cpu=500m,zookeeper.resources.limits.cpu=500m");
	}

	@ParameterizedTest
	@CsvSource({ "JVMFLAGS", "SERVER_JVMFLAGS" })
	void theNotesRemoveAFlagThatLetsEmptyMembersVote(String variable) throws IOException {
		String key = "zookeeper.env." + variable;
		assertThat(notes(Map.of(key, "-Da=b -Dzookeeper.db.autocreate=true"))).contains("--set '" + key + "=-Da=b'");
		assertThat(notes(Map.of(key, "-Dzookeeper.db.autocreate=false"))).doesNotContain("autocreate");
	}

	@Test
	void theTestPodsHaveTheCpuLimitOfRegistryServer() {
		assertThat(rendered(Map.of("registryServer.resources.limits.cpu", "700m", "tls.mode", "required")).all("Pod"))
			.hasSize(3)
			.allSatisfy((pod) -> assertThat(List.of("containers", "initContainers"))
				.map((kind) -> text(pod, "spec", kind, 0, "resources", "limits", "cpu"))
				.containsOnly("700m"));
	}

	private static String notes(Map<String, ?> values) throws IOException {
		return text(Manifests.withNotes("team", values).object("ConfigMap", "notes"), "data", "text");
	}

	@Test
	void customVariablesReplaceDefaultsAndJvmFlagsAreAdded() {
		String digest = "sha256:" + "0a".repeat(32);
		Map<String, Object> pod = map(
				rendered(Map.of("lockService.env.JAVA_TOOL_OPTIONS", "-Dmine", "lockService.env.SERVER_ADDRESS", "::",
						"lockService.envValueFrom.KEY.secretKeyRef.name", "keys",
						"lockService.envFrom[0].secretRef.name", "all", "lockService.image.digest", digest,
						"lockService.resources.limits.cpu", 1))
					.object("Deployment", "lock-service"),
				"spec", "template");
		assertThat(environment(pod)).containsEntry("SERVER_ADDRESS", "::").containsKey("KEY");
		assertThat(environment(pod).get("JAVA_TOOL_OPTIONS")).contains("ExitOnOutOfMemoryError").endsWith(" -Dmine");
		Map<String, Object> container = map(pod, "spec", "containers", 0);
		assertThat(text(container, "env", 0, "name")).as("others can use it").isEqualTo("KEY");
		assertThat(text(container, "envFrom", 0, "secretRef", "name")).isEqualTo("all");
		assertThat(text(container, "image")).endsWith("@" + digest);
		assertThat(text(container, "resources", "limits", "cpu")).isEqualTo("1");
	}

	@Test
	void oneFieldOfASecurityContextKeepsTheOthers() {
		assertThat(rendered(
				Map.of("podSecurityContext.fsGroup", 2000, "containerSecurityContext.readOnlyRootFilesystem", false))
			.pods()).isNotEmpty().allSatisfy((pod) -> {
				assertThat(map(pod, "spec", "securityContext")).containsEntry("fsGroup", 2000)
					.containsEntry("runAsNonRoot", true);
				assertThat(map(pod, "spec", "containers", 0, "securityContext"))
					.containsEntry("readOnlyRootFilesystem", false)
					.containsEntry("allowPrivilegeEscalation", false);
			});
	}

	@Test
	void aVolumeThatKubernetesWouldRefuseIsRefusedFirst() {
		assertThatThrownBy(() -> rendered(Map.of("extraVolumes[0].name", "config")))
			.hasMessageContaining("have a volume \"config\" already");
		assertThatThrownBy(() -> rendered(Map.of("extraVolumeMounts[0].name", "ca")))
			.hasMessageContaining("have no volume \"ca\"");
	}

	@Test
	void flagsFromASecretDoNotHideThoseOfTheChart() {
		assertThatThrownBy(() -> rendered(Map.of("zookeeper.envValueFrom.SERVER_JVMFLAGS.secretKeyRef.name", "flags",
				"zookeeper.envValueFrom.SERVER_JVMFLAGS.secretKeyRef.key", "flags")))
			.hasMessageContaining("would hide the chart's flags");
	}

	@Test
	void httpsNeedsNoTlsAtAnExternalEnsemble() {
		Manifests manifests = rendered(Map.of("externalEnsemble.connectString", "[2001:db8::1]:2181",
				"externalEnsemble.tls", false, "tls.mode", "required"));
		assertThat(manifests.names("Secret")).containsExactlyInAnyOrder("roster-access", "roster-zookeeper",
				"roster-http-tls");
		assertThat(manifests.pods()).allSatisfy(
				(pod) -> assertThat(pod.toString()).contains("/https").doesNotContain("/tls/", "zookeeper-tls"));
	}

	@ParameterizedTest
	@CsvSource({ "20, 10", "61, 31" })
	void theInitLimitIsRoundedUpToTicks(int seconds, int ticks) {
		Manifests manifests = rendered(Map.of("zookeeper.initLimitSeconds", seconds));
		assertThat(text(manifests.object("ConfigMap", "zookeeper"), "data", "zoo.cfg").lines())
			.contains("tickTime=2000", "initLimit=" + ticks);
	}

	@Test
	void istioGetsItsConnectionsAndItsPort() {
		Manifests manifests = rendered(Map.of("zookeeper.maxClientCnxns", 0, "networkPolicy.istioAmbient", true));
		assertThat(text(manifests.object("ConfigMap", "zookeeper"), "data", "zoo.cfg")).contains("maxClientCnxns=0");
		assertThat(manifests.all("NetworkPolicy").flatMap((policy) -> list(policy, "spec", "ingress").stream()))
			.isNotEmpty()
			.allSatisfy((rule) -> assertThat(list(rule, "ports")).contains(Map.of("port", 15008)));
	}

	@ParameterizedTest
	@CsvSource({ "readinessProbe, 'Zxid: 0x1\nMode: follower\n', true",
			"readinessProbe, 'not currently serving requests\n', false", "readinessProbe, , false",
			"livenessProbe, 'not currently serving requests\n', true", "livenessProbe, , false" })
	void aProbeEndsByItselfAlsoIfTheMemberIsFrozen(String probe, @Nullable String answer, boolean passes)
			throws Exception {
		Object command = at(rendered(Map.of("zookeeper.readinessDelaySeconds", 0)).object("StatefulSet", "zookeeper"),
				"spec", "template", "spec", "containers", 0, probe, "exec", "command", 2);
		try (ServerSocket member = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Process process = new ProcessBuilder("bash", "-c",
					String.valueOf(command).replace("2181", String.valueOf(member.getLocalPort())))
				.start();
			try {
				if (answer != null) {
					try (Socket asked = member.accept()) {
						assertThat(asked.getInputStream().readNBytes(4)).asString().isEqualTo("srvr");
						asked.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
					}
				}
				assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
				assertThat(process.exitValue() == 0).isEqualTo(passes);
			}
			finally {
				process.destroyForcibly();
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "startupProbe, 0, ''", "livenessProbe, 0, ''", "readinessProbe, 1, The disk is full." })
	void aMemberThatIsHeldBackIsNotKilledAndShowsTheReason(String probe, int exitCode, String output,
			@TempDir Path folder) throws Exception {
		Files.writeString(folder.resolve("held"), "The disk is full.\n");
		String command = text(rendered(Map.of()).object("StatefulSet", "zookeeper"), "spec", "template", "spec",
				"containers", 0, probe, "exec", "command", 2);
		Process process = new ProcessBuilder("bash", "-c", command.replace("/tmp/", "")).directory(folder.toFile())
			.start();
		assertThat(process.onExit()).succeedsWithin(1, TimeUnit.MINUTES);
		assertThat(process.exitValue()).isEqualTo(exitCode);
		assertThat(process.getInputStream()).hasContent(output);
	}

}
