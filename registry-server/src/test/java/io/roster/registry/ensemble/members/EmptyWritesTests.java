package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.roster.coordination.Coordination;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("slow")
class EmptyWritesTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	@Test
	void eachWriteTakesAZxidAndChangesNothingEvenWithoutPermission() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Coordination coordination = Coordination.connect(ensemble.connectString(), BOUND);
				ZooKeeper client = Clients.connect(ensemble.connectString())) {
			await().atMost(BOUND).until(() -> coordination.sessionId().isPresent());
			Stat root = client.exists("/", false);
			assertTakesZxids(ensemble, coordination);
			assertThat(client.exists("/", false)).isEqualTo(root);

			client.setACL("/", new ArrayList<>(List.of(new ACL(Perms.CREATE, Ids.ANYONE_ID_UNSAFE))), -1);
			assertTakesZxids(ensemble, coordination);
		}
	}

	private static void assertTakesZxids(LocalEnsemble ensemble, Coordination coordination) {
		long before = zxid(ensemble);
		new EmptyWrites(coordination).send(50);
		await().atMost(BOUND).until(() -> zxid(ensemble) == before + 50);
	}

	private static long zxid(LocalEnsemble ensemble) {
		return await().atMost(BOUND).until(() -> ensemble.status().members().get(0).zxid(), Objects::nonNull);
	}

}
