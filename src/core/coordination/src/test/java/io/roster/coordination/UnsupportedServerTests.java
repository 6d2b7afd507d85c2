package io.roster.coordination;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;

import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * ZooKeeper 3.5 rejects {@code addWatch} as unimplemented, and closes the connection.
 */
@Tag("slow")
@Tag("variant")
class UnsupportedServerTests {

	@Test
	void aServerWithoutPersistentWatchesIsReportedOnceUntilItIsUpgraded(@TempDir File data) throws Exception {
		OldServer server = new OldServer(data);
		ServerCnxnFactory connections = new NIOServerCnxnFactory();
		connections.configure(new InetSocketAddress("127.0.0.1", 0), 10);
		connections.startup(server);
		String address = "127.0.0.1:" + connections.getLocalPort();
		try (LogLines log = LogLines.of(Coordination.class);
				Coordination coordination = Coordination.connect(address, Duration.ofSeconds(30));
				Mirror mirror = coordination.mirror("/r", MirrorOptions.withData())) {
			Expect.soon(() -> assertThat(mirror.refusal()).contains(address, "too old"));
			long reconnects = coordination.status().reconnects();
			Expect.soon(() -> assertThat(coordination.status().reconnects()).isGreaterThan(reconnects + 1));
			assertThat(log.lines()
				.stream()
				.filter((line) -> line.contains(address))
				.dropWhile((line) -> !line.contains("too old"))).hasSize(1);
			server.upgraded = true;
			Expect.loaded(mirror);
			assertThat(mirror.refusal()).isNull();
		}
		finally {
			connections.shutdown();
			server.getTxnLogFactory().close();
		}
	}

	private static final class OldServer extends ZooKeeperServer {

		private static final int UNKNOWN_TYPE = 9_999;

		private volatile boolean upgraded;

		OldServer(File data) throws IOException {
			super(data, data, 2_000);
		}

		@Override
		public void submitRequestNow(Request request) {
			if (request.type == OpCode.addWatch && !this.upgraded) {
				super.submitRequestNow(new Request(request.cnxn, request.sessionId, request.cxid, UNKNOWN_TYPE, null,
						request.authInfo));
			}
			else {
				super.submitRequestNow(request);
			}
		}

	}

}
