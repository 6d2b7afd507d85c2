package io.roster.acceptance.chart;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.roster.acceptance.chart.Manifests.at;
import static io.roster.acceptance.chart.Manifests.environment;
import static io.roster.acceptance.chart.Manifests.list;
import static io.roster.acceptance.chart.Manifests.map;
import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;

/** How {@code zookeeper.keepAddresses} keeps the members' addresses in the pods. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class KeepAddressesTests {

	private static final String CLIENT_VARIABLE = "ROSTER_ZOOKEEPER_KEEPADDRESSES";

	private static final String JOB = "keep_addresses \"$1\" &";

	private static final String DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";

	private static final Map<String, Object> HOSTS_MOUNT = Map.of("name", "scratch", "mountPath", "/etc/hosts",
			"subPath", "hosts");

	@TempDir
	Path folder;

	@Test
	void membersAndServicesKeepAddressesByDefault() {
		assertAllKeepAddresses(rendered(Map.of()), 1, 2);
	}

	@Test
	void observersAndDemosKeepAddresses() {
		assertAllKeepAddresses(rendered(Map.of("zookeeper.observers", 2, "demos.enabled", true)), 2, 4);
	}

	@ParameterizedTest
	@CsvSource({ "zookeeper.keepAddresses, false", "zookeeper.members, 1", "externalEnsemble.connectString, zk1:2181" })
	void noPodKeepsAddressesWith(String key, String value) {
		Manifests manifests = rendered(Map.of(key, value));
		assertThat(pods(manifests, "StatefulSet")).allSatisfy((pod) -> {
			assertLeavesHostsAlone(pod);
			assertThat(mounts(pod)).extracting("mountPath").doesNotContain("/etc/hosts");
		});
		assertThat(pods(manifests, "Deployment")).hasSize(2)
			.allSatisfy((pod) -> assertThat(environment(pod)).doesNotContainKey(CLIENT_VARIABLE));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "zookeeper." })
	void theUsersMountOfEtcHostsWins(String prefix) {
		Manifests manifests = rendered(Map.of(prefix + "extraVolumes[0].name", "own",
				prefix + "extraVolumeMounts[0].name", "own", prefix + "extraVolumeMounts[0].mountPath", "/etc/hosts"));
		assertThat(pods(manifests, "StatefulSet")).singleElement().satisfies((pod) -> {
			assertLeavesHostsAlone(pod);
			assertThat(mounts(pod)).filteredOn("mountPath", "/etc/hosts").extracting("name").containsExactly("own");
		});
		assertClientsKeepAddresses(manifests, 2);
	}

	@Test
	void theInitContainerHasTheImageSecurityContextAndResourcesOfTheServer() {
		Manifests manifests = rendered(Map.of("zookeeper.image.tag", "3.9.9", "containerSecurityContext.runAsUser",
				2000, "zookeeper.resources.limits.cpu", "700m"));
		Map<String, Object> pod = map(manifests.object("StatefulSet", "zookeeper"), "spec", "template", "spec");
		for (String field : List.of("image", "imagePullPolicy", "securityContext", "resources")) {
			assertThat(at(pod, "initContainers", 0, field)).as(field)
				.isNotNull()
				.isEqualTo(at(pod, "containers", 0, field));
		}
	}

	@Test
	void theScriptKeepsTheLastAddressesOfTheOtherMembers() throws Exception {
		Files.writeString(this.folder.resolve("zoo.cfg"), """
				tickTime=2000
				server.1=zookeeper-0.test:2888:3888;2181
				server.2=zookeeper-1.test:2888:3888;2181
				server.3=zookeeper-2.test:2888:3888;2181
				""");
		String own = "10.0.0.1 zookeeper-0.test zookeeper-0";
		Path hosts = Files.writeString(this.folder.resolve("hosts"), own + "\n");
		// A second link shows only what is written into the same file, as a mount does.
		Files.createLink(this.folder.resolve("mounted"), hosts);
		assertThat(hostsAfterOneRound("10.0.0.9 zookeeper-0.test.", "10.0.100.200 zookeeper-1.test.",
				"10.0.0.3 zookeeper-2.test."))
			.containsExactlyInAnyOrder(own, "10.0.100.200 zookeeper-1.test", "10.0.0.3 zookeeper-2.test");
		// One member has moved to a shorter address, and the lookup of the other one
		// fails.
		assertThat(hostsAfterOneRound("10.0.0.2 zookeeper-1.test.")).containsExactlyInAnyOrder(own,
				"10.0.0.2 zookeeper-1.test", "10.0.0.3 zookeeper-2.test");
	}

	@Test
	void aMemberKeepsTheAddressesOfTheObservers() throws Exception {
		Manifests manifests = rendered(Map.of("zookeeper.observers", 2));
		Files.writeString(this.folder.resolve("observers"),
				text(manifests.object("ConfigMap", "observer-hosts"), "data", "hosts"));
		Files.createFile(this.folder.resolve("zoo.cfg"));
		Files.createLink(this.folder.resolve("mounted"), Files.createFile(this.folder.resolve("hosts")));
		String first = "10.0.0.4 observer-0.observer.team.svc.cluster.local";
		String second = "10.0.0.5 observer-1.observer.team.svc.cluster.local";
		assertThat(hostsAfterOneRound(first + ".", second + ".")).containsExactly(first, second);
		assertThat(mounts(map(manifests.object("StatefulSet", "zookeeper"), "spec", "template")))
			.contains(Map.of("name", "observer-hosts", "mountPath", "/observers", "readOnly", true));
	}

	/** Runs the script's function until its first pause, with the given DNS records. */
	private List<String> hostsAfterOneRound(String... records) throws Exception {
		Files.write(this.folder.resolve("dns"), List.of(records));
		String function = Files.readString(ChartTests.CHART.resolve("files/keep-addresses.sh"))
			.replace(JOB, "")
			.replace("/etc/hosts", "hosts")
			.replace("/observers/hosts", "observers")
			.replace("/tmp/hosts", "next-hosts");
		Process process = new ProcessBuilder("bash", "-c", function + """
				getent() { [[ $* == '-s dns '* ]] && grep -F " ${!#}" dns; }
				sleep() { exit 0; }
				HOSTNAME=zookeeper-0 keep_addresses zoo.cfg
				""").directory(this.folder.toFile()).start();
		try {
			assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
			assertThat(process.exitValue()).isZero();
		}
		finally {
			process.destroyForcibly();
		}
		return Files.readString(this.folder.resolve("mounted")).replaceAll(" +", " ").lines().toList();
	}

	private static void assertAllKeepAddresses(Manifests manifests, int statefulSets, int deployments) {
		assertThat(pods(manifests, "StatefulSet")).hasSize(statefulSets).allSatisfy((pod) -> {
			assertThat(text(pod, "spec", "initContainers", 0, "command")).contains("/etc/hosts >/scratch/hosts");
			assertThat(list(pod, "spec", "initContainers", 0, "volumeMounts"))
				.containsExactly(Map.of("name", "scratch", "mountPath", "/scratch"));
			assertThat(mounts(pod)).contains(HOSTS_MOUNT);
			assertThat(text(pod, "spec", "containers", 0, "command")).contains(JOB);
			assertThat(map(pod, "metadata", "annotations")).containsEntry(DEFAULT_CONTAINER,
					text(pod, "spec", "containers", 0, "name"));
		});
		assertClientsKeepAddresses(manifests, deployments);
	}

	private static void assertClientsKeepAddresses(Manifests manifests, int deployments) {
		assertThat(pods(manifests, "Deployment")).hasSize(deployments)
			.allSatisfy((pod) -> assertThat(environment(pod)).containsEntry(CLIENT_VARIABLE, "true"));
	}

	private static void assertLeavesHostsAlone(Map<String, Object> pod) {
		assertThat(map(pod, "spec")).doesNotContainKey("initContainers");
		assertThat(text(pod, "spec", "containers", 0, "command")).doesNotContain(JOB);
		assertThat(map(pod, "metadata", "annotations")).doesNotContainKey(DEFAULT_CONTAINER);
	}

	private static List<Map<String, Object>> mounts(Map<String, Object> pod) {
		return list(pod, "spec", "containers", 0, "volumeMounts");
	}

	private static List<Map<String, Object>> pods(Manifests manifests, String kind) {
		return manifests.all(kind).map((workload) -> map(workload, "spec", "template")).toList();
	}

	private static Manifests rendered(Map<String, ?> values) {
		return Manifests.rendered("roster", "1.33", values);
	}

}
