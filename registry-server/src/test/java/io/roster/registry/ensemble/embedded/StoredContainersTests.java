package io.roster.registry.ensemble.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.ensemble.EmbeddedMember;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.MemberConfig;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.EphemeralType;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** What becomes of containers that an older release has stored. */
@Tag("slow")
class StoredContainersTests {

	private static final String INTERVAL = "znode.container.checkIntervalMs";

	@TempDir
	Path data;

	@Test
	void aContainerThatNeverHadAChildStays() throws Exception {
		storeOldContainer("/kept");
		MemberConfig config = MemberConfig.standalone(this.data, FreePorts.next());
		System.setProperty(INTERVAL, "50");
		try (EmbeddedMember member = new EmbeddedMember(config);
				CuratorFramework client = CuratorFrameworkFactory.newClient(config.client().toString(),
						new RetryOneTime(100))) {
			member.start();
			client.start();
			// The second one was there when the check began that deleted it.
			for (String used : new String[] { "/first", "/second" }) {
				client.create().withMode(CreateMode.CONTAINER).forPath(used);
				client.create().forPath(used + "/child");
				client.delete().forPath(used + "/child");
				await().atMost(Duration.ofSeconds(30)).until(() -> client.checkExists().forPath(used) == null);
			}
			assertThat(client.checkExists().forPath("/kept")).isNotNull();
		}
		finally {
			System.clearProperty(INTERVAL);
		}
	}

	private void storeOldContainer(String path) throws Exception {
		DataTree tree = new DataTree();
		tree.createNode(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, EphemeralType.CONTAINER_EPHEMERAL_OWNER, -1, 1,
				0);
		tree.lastProcessedZxid = 1;
		FileTxnSnapLog files = new FileTxnSnapLog(this.data.toFile(), this.data.toFile());
		files.save(tree, new ConcurrentHashMap<>(), true);
		files.close();
	}

}
