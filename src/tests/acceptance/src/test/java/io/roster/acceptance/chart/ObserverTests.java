package io.roster.acceptance.chart;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static io.roster.acceptance.chart.Manifests.at;
import static io.roster.acceptance.chart.Manifests.environment;
import static io.roster.acceptance.chart.Manifests.list;
import static io.roster.acceptance.chart.Manifests.map;
import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Observers beside the voting members.
 */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class ObserverTests {

	private static final String CONNECT_STRING = "SPRING_CLOUD_ZOOKEEPER_CONNECT_STRING";

	private static final String DOMAIN = ".observer.team.svc.cluster.local:2181";

	@Test
	void thereAreNoObserversByDefault() {
		assertThat(rendered(0).all()).noneMatch((object) -> object.toString().contains("observer-0"));
	}

	@Test
	void noMemberAndNoObserverRestartsWhenTheirNumberChanges() {
		for (String kind : List.of("ConfigMap", "StatefulSet", "PodDisruptionBudget")) {
			assertThat(rendered(2).object(kind, "zookeeper")).isEqualTo(rendered(0).object(kind, "zookeeper"));
		}
		Map<String, Object> two = rendered(2).object("StatefulSet", "observer");
		Map<String, Object> three = rendered(3).object("StatefulSet", "observer");
		assertThat(at(two, "spec", "replicas")).isEqualTo(2);
		assertThat(at(three, "spec", "replicas")).isEqualTo(3);
		assertThat(map(three, "spec", "template")).isEqualTo(map(two, "spec", "template"));
	}

	@Test
	void anObserverListsItselfAndKeepsNoVolume() {
		Map<String, Object> set = rendered(2).object("StatefulSet", "observer");
		assertThat(text(set, "spec", "template", "spec", "containers", 0, "command"))
			.contains("peerType=observer", "connectToLearnerMasterLimit=1", "fastleader.maxNotificationInterval=1000")
			.contains("server.$id=$HOSTNAME.observer.team.svc.cluster.local:2888:3888:observer;2181");
		assertThat(at(set, "spec", "serviceName")).isEqualTo("observer");
		assertThat(at(set, "spec", "volumeClaimTemplates")).isNull();
		assertThat(list(set, "spec", "template", "spec", "volumes"))
			.contains(Map.of("name", "data", "emptyDir", Map.of()), Map.of("name", "datalog", "emptyDir", Map.of()));
	}

	@Test
	void applicationsConnectToObserversAndTheServicesToMembers() {
		String observers = "observer-0" + DOMAIN + ",observer-1" + DOMAIN;
		Manifests manifests = rendered(2);
		Stream.of("demo-bikesvc", "demo-consumer")
			.forEach((name) -> assertThat(variables(manifests, name)).containsEntry(CONNECT_STRING, observers));
		Stream.of("registry-server", "lock-service")
			.forEach((name) -> assertThat(variables(manifests, name)).containsEntry(CONNECT_STRING,
					variables(rendered(0), name).get(CONNECT_STRING)));
		assertThat(variables(manifests, "registry-server")).containsEntry("ROSTER_ENSEMBLE_OBSERVERS", observers);
		assertThat(text(manifests.object("Pod", "test-quorum"), "spec", "containers", 0, "command"))
			.contains(" " + observers.replace(":2181", "").replace(',', ' ') + " zookeeper;");
	}

	@Test
	void membersAdmitObserversAndStrangersReachNeither() {
		Manifests manifests = rendered(2);
		Map<String, Object> observers = map(manifests.object("StatefulSet", "observer"), "spec", "selector");
		List<Map<String, Object>> rules = list(manifests.object("NetworkPolicy", "zookeeper"), "spec", "ingress");
		assertThat(rules).hasSize(4)
			.contains(Map.of("from", List.of(Map.of("podSelector", observers)), "ports",
					List.of(Map.of("port", "quorum"), Map.of("port", "election"))));
		assertThat(list(manifests.object("NetworkPolicy", "observer"), "spec", "ingress"))
			.isEqualTo(rules.subList(2, 4));
	}

	@Test
	void aSingleMemberTakesNoObservers() {
		assertThatThrownBy(
				() -> Manifests.rendered("roster", "1.33", Map.of("zookeeper.members", 1, "zookeeper.observers", 2)))
			.hasMessageContaining("zookeeper.observers needs zookeeper.members to be 3 or more");
	}

	private static Map<String, String> variables(Manifests manifests, String deployment) {
		return environment(map(manifests.object("Deployment", deployment), "spec", "template"));
	}

	private static Manifests rendered(int observers) {
		Map<String, Object> values = new HashMap<>(ChartTests.EVERYTHING);
		values.put("zookeeper.observers", observers);
		return Manifests.rendered("roster", "1.33", values);
	}

}
