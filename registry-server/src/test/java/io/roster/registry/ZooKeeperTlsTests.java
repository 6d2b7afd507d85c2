package io.roster.registry;

import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.ClientCnxnSocketNetty;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Some installations encrypt the connection to ZooKeeper. */
class ZooKeeperTlsTests {

	@TempDir
	Path folder;

	/** Without TLS, because only the libraries are in question. */
	@Test
	void theNettyClientThatTlsRequiresConnects() throws Exception {
		ZKClientConfig config = new ZKClientConfig();
		config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, ClientCnxnSocketNetty.class.getName());
		CountDownLatch connected = new CountDownLatch(1);
		try (LocalEnsemble ensemble = LocalEnsemble.start(1, this.folder, LocalEnsemble.FAST);
				ZooKeeper client = new ZooKeeper(ensemble.connectString(), (int) Clients.SESSION.toMillis(),
						(event) -> {
							if (event.getState() == KeeperState.SyncConnected) {
								connected.countDown();
							}
						}, config)) {
			assertThat(connected.await(30, TimeUnit.SECONDS)).as("connected: %s", client).isTrue();
		}
	}

}
