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
	void aReportWaitsForItsBucket() throws Exception {
		publish(new ReportNode(this.client), "values");
		createBuckets();
		awaitReports("values");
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
		ReportNode node = new ReportNode(this.client);
		publish(node, "well");
		awaitReports("well");
		publish(node, "sick".repeat(1_000));
		awaitReports();
		publish(node, "cured");
		awaitReports("cured");
	}

	@Test
	@Tag("slow")
	void closedBucketsGetOneAttempt() throws Exception {
		for (String bucket : ReportNode.BUCKETS) {
			this.client.create().withACL(Ids.READ_ACL_UNSAFE).forPath(bucket);
		}
		ReportNode node = new ReportNode(this.client);
		AtomicInteger writes = new AtomicInteger();
		for (int i = 0; i < 3; i++) {
			node.publish("same", () -> "write " + writes.incrementAndGet(), node.session());
			awaitReports();
		}
		assertThat(writes).hasValue(1);
	}

	@Test
	@Tag("slow")
	void aReportThatWasMadeReadOnlyIsReplaced() throws Exception {
		createBuckets();
		ReportNode node = new ReportNode(this.client);
		publish(node, "sick");
		awaitReports("sick");
		for (String bucket : ReportNode.BUCKETS) {
			for (String name : this.client.getChildren().forPath(bucket)) {
				this.client.setACL().withACL(Ids.READ_ACL_UNSAFE).forPath(bucket + "/" + name);
			}
		}
		publish(node, "cured");
		awaitReports("cured");
	}

	private static void publish(ReportNode node, String text) {
		node.publish(text, () -> text, node.session());
	}

	private void createBuckets() throws Exception {
		for (String bucket : ReportNode.BUCKETS) {
			this.client.create().forPath(bucket);
		}
	}

	private void awaitReports(String... expected) {
		await().atMost(BOUND).ignoreExceptions().untilAsserted(() -> {
			List<String> reports = new ArrayList<>();
			for (String bucket : ReportNode.BUCKETS) {
				for (String name : this.client.getChildren().forPath(bucket)) {
					reports.add(new String(this.client.getData().forPath(bucket + "/" + name), UTF_8));
				}
			}
			assertThat(reports).containsExactlyInAnyOrder(expected);
		});
	}

}
