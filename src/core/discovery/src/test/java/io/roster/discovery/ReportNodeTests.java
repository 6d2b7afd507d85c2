package io.roster.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.coordination.Coordination;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The report of an application in a team's chroot. */
class ReportNodeTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final Coordination operator = Coordination.connect(this.ensemble.connectString(), BOUND);

	private final Coordination team = Coordination.connect(this.ensemble.connectString() + "/team", BOUND);

	private final CuratorFramework client = this.team.client();

	@BeforeEach
	void start() throws Exception {
		assertThat(this.operator.awaitConnected(BOUND) && this.team.awaitConnected(BOUND)).isTrue();
		this.operator.client().create().creatingParentsIfNeeded().forPath("/team" + ReportNode.ROOT);
	}

	@AfterEach
	void stop() {
		this.team.close();
		this.operator.close();
		this.ensemble.close();
	}

	@Test
	@Tag("slow")
	void aReportMovesToItsBucketWhenRegistryServerIsUpgraded() throws Exception {
		publish(new ReportNode(this.client, null), "calls");
		publish(new ReportNode(this.client, "/old"), "values");
		this.client.create().forPath("/old");
		awaitReports(List.of("/old"), "values");
		createBuckets();
		awaitReports(ReportNode.BUCKETS, "calls", "values");
		awaitReports(List.of("/old"));
	}

	@Test
	void aReportAboveTheQuotaLeavesNoOutdatedOne() throws Exception {
		createBuckets();
		StatsTrack quota = new StatsTrack();
		quota.setByteHardLimit(2_000);
		this.operator.client()
			.create()
			.creatingParentsIfNeeded()
			.forPath("/zookeeper/quota/team/zookeeper_limits", quota.getStatsBytes());
		this.operator.client()
			.create()
			.forPath("/zookeeper/quota/team/zookeeper_stats", new StatsTrack().getStatsBytes());
		ReportNode node = new ReportNode(this.client, null);
		publish(node, "well");
		awaitReports(ReportNode.BUCKETS, "well");
		publish(node, "sick".repeat(1_000));
		awaitReports(ReportNode.BUCKETS);
		publish(node, "cured");
		awaitReports(ReportNode.BUCKETS, "cured");
	}

	@Test
	@Tag("slow")
	void closedBucketsGetOneAttemptAndTheFallbackGetsTheReport() throws Exception {
		for (String bucket : ReportNode.BUCKETS) {
			this.client.create().withACL(Ids.READ_ACL_UNSAFE).forPath(bucket);
		}
		ReportNode node = new ReportNode(this.client, null);
		AtomicInteger writes = new AtomicInteger();
		for (int i = 0; i < 3; i++) {
			node.publish("same", () -> "write " + writes.incrementAndGet(), node.session());
			awaitReports(ReportNode.BUCKETS);
		}
		assertThat(writes).hasValue(1);
		this.client.create().forPath("/old");
		publish(new ReportNode(this.client, "/old"), "values");
		awaitReports(List.of("/old"), "values");
	}

	@Test
	@Tag("slow")
	void aReportThatWasMadeReadOnlyIsReplaced() throws Exception {
		createBuckets();
		ReportNode node = new ReportNode(this.client, null);
		publish(node, "sick");
		awaitReports(ReportNode.BUCKETS, "sick");
		for (String bucket : ReportNode.BUCKETS) {
			for (String name : this.client.getChildren().forPath(bucket)) {
				this.client.setACL().withACL(Ids.READ_ACL_UNSAFE).forPath(bucket + "/" + name);
			}
		}
		publish(node, "cured");
		awaitReports(ReportNode.BUCKETS, "cured");
	}

	private static void publish(ReportNode node, String text) {
		node.publish(text, () -> text, node.session());
	}

	private void createBuckets() throws Exception {
		for (String bucket : ReportNode.BUCKETS) {
			this.client.create().forPath(bucket);
		}
	}

	private void awaitReports(List<String> parents, String... expected) {
		await().atMost(BOUND).ignoreExceptions().untilAsserted(() -> {
			List<String> reports = new ArrayList<>();
			for (String parent : parents) {
				for (String name : this.client.getChildren().forPath(parent)) {
					reports.add(new String(this.client.getData().forPath(parent + "/" + name), UTF_8));
				}
			}
			assertThat(reports).containsExactlyInAnyOrder(expected);
		});
	}

}
