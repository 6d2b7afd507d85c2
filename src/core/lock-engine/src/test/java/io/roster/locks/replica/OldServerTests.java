package io.roster.locks.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.audit.AuditRecords;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Servers before 3.9 send events without a zxid, so the czxid of new nodes is read.
 */
class OldServerTests extends AbstractReplicasTests {

	@Test
	void nodesOfSeveralLocksThatAreGoneBeforeTheyAreReadAreNotCreatedAgain() throws Exception {
		UUID lease = UUID.randomUUID();
		try (Link link = new Link(this.ensemble.connectString());
				CuratorFramework client = client(link.connectString());
				Coordination coordination = Coordination.over(client);
				Mirror queues = coordination.mirror("/locks", MirrorOptions.namesOnly());
				Mirror records = coordination.mirror(AuditRecords.ROOT, MirrorOptions.withData());
				ZooKeeperLocks locks = ZooKeeperLocks.create(queues, records, () -> Znodes.inStepWith(queues),
						TestReplica.patient())) {
			locks.started().get(30, TimeUnit.SECONDS);
			// A read of this mirror would hold back all requests behind it.
			records.firstSnapshot().get(30, TimeUnit.SECONDS);
			link.hold(Link.READ);
			CompletableFuture<AcquireResult> acquired = locks.acquire(AcquireRequest
				.exclusive(List.of(this.lock, "other"), lease, "alice", TestReplica.TTL, TestReplica.LONG));
			awaitNodesOf(lease, 1);
			TestReplica.get(this.b.locks.force(this.lock, lease, "hangs"));
			link.passRequests();
			assertThat(TestReplica.get(acquired)).isEqualTo(new AcquireResult.Gone());
			assertThat(nodesOf(lease)).isEmpty();
		}
	}

	private static CuratorFramework client(String connectString) {
		CuratorFramework client = CuratorFrameworkFactory.builder()
			.connectString(connectString)
			.sessionTimeoutMs((int) Duration.ofSeconds(30).toMillis())
			.retryPolicy(new RetryOneTime(100))
			.ensembleTracker(false)
			.zookeeperFactory(OldHandle::new)
			.build();
		client.start();
		return client;
	}

	/** Gets events as an old server sends them. */
	private static final class OldHandle extends ZooKeeper {

		OldHandle(String connectString, int sessionTimeout, Watcher watcher, boolean canBeReadOnly) throws IOException {
			super(connectString, sessionTimeout, watcher, canBeReadOnly);
		}

		@Override
		public void addWatch(String path, Watcher watcher, AddWatchMode mode, AsyncCallback.VoidCallback callback,
				Object context) {
			super.addWatch(path,
					(event) -> watcher.process((event.getType() == Watcher.Event.EventType.None) ? event
							: new WatchedEvent(event.getType(), event.getState(), event.getPath())),
					mode, callback, context);
		}

	}

}
