package io.roster.acceptance.chart;

import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static java.time.Duration.ofMinutes;

/**
 * The alerts about the members of the ensemble. All values are invented, because the
 * series come from ZooKeeper's image and from the kubelet.
 */
@Tag("programs")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
class MemberAlertsIT {

	private static final String HEALTHY_MEMBER = """
			up 1
			looking_count 1.0
			fsynctime{quantile="0.5",} 2.0
			fsynctime_count 100.0
			fsynctime_sum 200.0
			jvm_memory_bytes_used{area="heap",} 1.0E8
			jvm_memory_bytes_max{area="heap",} 5.0E8
			""";

	@Test
	void aMemberDoesNotAnswer() throws Exception {
		Situation.once(healthy(), oneMemberHas("up 0")).assertFires("RosterMemberDown", ofMinutes(5));
	}

	@Test
	void theMembersElectMoreThanThreeTimes() throws Exception {
		Situation.once(healthy(), oneMemberHas("looking_count 4")).assertSilent("RosterElections");
		Situation.once(healthy(), oneMemberHas("looking_count 5")).assertFires("RosterElections", ofMinutes(1));
	}

	@Test
	void aDiskIsSlow() throws Exception {
		Situation.once(healthy(), oneMemberHas("fsynctime{quantile=\"0.5\",} 150"))
			.assertFires("RosterSlowDisk", ofMinutes(10));
	}

	@Test
	void aHeapIsNearlyFull() throws Exception {
		Situation.once(healthy(), oneMemberHas("jvm_memory_bytes_used{area=\"heap\",} 4.7E8"))
			.assertFires("RosterMemberHeap", ofMinutes(15));
	}

	@Test
	void theNamesOfZooKeeper310AreAccepted() throws Exception {
		Scrape before = Scrape.ofPod("zookeeper", 0, """
				looking_count_total 1.0
				jvm_memory_used_bytes{area="heap"} 1.0E8
				jvm_memory_max_bytes{area="heap"} 5.0E8
				""");
		Scrape during = before.and(Scrape.ofPod("zookeeper", 0, """
				looking_count_total 5.0
				jvm_memory_used_bytes{area="heap"} 4.7E8
				"""));
		Situation.once(before, before).assertSilent("RosterElections|RosterMemberHeap");
		Situation.once(before, during).assertFires("RosterElections", ofMinutes(1));
		Situation.once(before, during).assertFires("RosterMemberHeap", ofMinutes(15));
	}

	@Test
	void aVolumeIsNearlyFull() throws Exception {
		Situation.once(healthy(), volume("data-zookeeper-0", 10)).assertFires("RosterVolumeFull", ofMinutes(5));
		Situation.once(healthy(), volume("data-postgres-0", 10)).assertSilent("RosterVolumeFull");
	}

	/** Returns the series of all members and observers that the chart installs. */
	static Scrape healthy() {
		Scrape scrape = volume("data-zookeeper-0", 80);
		for (Map<String, Object> workload : Manifests.rendered("roster", "1.33", ChartTests.ENCRYPTED)
			.all("StatefulSet")
			.toList()) {
			String component = Manifests.text(workload, "metadata", "labels", "app.kubernetes.io/name");
			int replicas = Integer.parseInt(Manifests.text(workload, "spec", "replicas"));
			for (int ordinal = 0; ordinal < replicas; ordinal++) {
				scrape = scrape.and(Scrape.ofPod(component, ordinal, HEALTHY_MEMBER));
			}
		}
		return scrape;
	}

	private static Scrape oneMemberHas(String samples) {
		return healthy().and(Scrape.ofPod("zookeeper", 0, samples));
	}

	private static Scrape volume(String claim, double percentFree) {
		String labels = "{namespace=\"team\",persistentvolumeclaim=\"%s\"}".formatted(claim);
		return new Scrape(Map.of("kubelet_volume_stats_available_bytes" + labels, percentFree * 1e8,
				"kubelet_volume_stats_capacity_bytes" + labels, 1e10));
	}

}
