package io.roster.locks.replica;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Coordination;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.Lease;
import io.roster.locks.queue.FencingFloor;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two replicas on one member, each with its link and its clock, and a client of the
 * ensemble that sees it as it is.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractReplicasTests {

	final String lock = "lock";

	LocalEnsemble ensemble;

	CuratorFramework raw;

	TestReplica a;

	TestReplica b;

	private Coordination rawCoordination;

	@BeforeAll
	void startEnsemble() throws Exception {
		this.ensemble = LocalEnsemble.start(1);
		this.rawCoordination = Coordination.connect(this.ensemble.connectString(), Clients.SESSION);
		this.raw = this.rawCoordination.client();
		this.raw.blockUntilConnected(30, TimeUnit.SECONDS);
	}

	@BeforeEach
	void startReplicas() throws Exception {
		this.a = TestReplica.start(this.ensemble);
		this.b = TestReplica.start(this.ensemble);
	}

	@AfterEach
	void stopReplicas() throws Exception {
		this.a.close();
		this.b.close();
		deleteLocks();
	}

	@AfterAll
	void stopEnsemble() {
		this.rawCoordination.close();
		this.ensemble.close();
	}

	void deleteLocks() throws Exception {
		try {
			this.raw.delete().deletingChildrenIfNeeded().forPath("/locks");
		}
		catch (KeeperException.NoNodeException ex) {
			// No test has made it.
		}
	}

	/** The nodes as the ensemble has them. */
	List<String> nodes() throws Exception {
		try {
			return this.raw.getChildren().forPath("/locks/" + this.lock);
		}
		catch (KeeperException.NoNodeException ex) {
			return List.of();
		}
	}

	List<String> nodesOf(UUID lease) throws Exception {
		return nodes().stream().filter((name) -> name.contains(lease.toString())).toList();
	}

	void awaitNodesOf(UUID id, int count) {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(nodesOf(id)).hasSize(count));
	}

	/** Waits until more nodes were created in the queue than before. */
	void awaitCreateAfter(int cversion) {
		Awaitility.await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofSeconds(30)).until(() -> {
			Stat stat = this.raw.checkExists().forPath("/locks/" + this.lock);
			return stat != null && stat.getCversion() > cversion;
		});
	}

	/** Puts a node of somebody else into the queue. */
	String foreign(String prefix, CreateMode mode, String data) throws Exception {
		return this.raw.create()
			.creatingParentsIfNeeded()
			.withMode(mode)
			.forPath("/locks/" + this.lock + "/" + prefix, data.getBytes(StandardCharsets.UTF_8));
	}

	/** The names below the root, without the znodes of the floor. */
	List<String> lockNames() throws Exception {
		return this.raw.getChildren()
			.forPath("/locks")
			.stream()
			.filter((name) -> !FencingFloor.isFloorZnode(name))
			.toList();
	}

	/** Asserts that the token is a czxid plus a floor. */
	static void assertTokenOf(Lease lease, long czxid) {
		assertThat(token(lease) - czxid).isPositive();
		assertThat((token(lease) - czxid) % (1L << 32)).isZero();
	}

	static long token(Lease lease) {
		return Long.parseLong(String.valueOf(lease.fencingToken()));
	}

}
