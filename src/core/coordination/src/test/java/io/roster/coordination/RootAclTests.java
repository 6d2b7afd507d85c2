package io.roster.coordination;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.acl.AclKeeper;
import io.roster.coordination.acl.AclPlan;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.DataTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;

/** The ACL of {@code /} in a new ensemble. */
@Isolated("looks at the log of the whole JVM")
class RootAclTests {

	private static final int ROUNDS = 20;

	@Test
	void closingTheRootWhileCreatingItsChildrenCausesNoDigestMismatch() throws Exception {
		DigestCredentials user = new DigestCredentials("roster", UUID.randomUUID().toString());
		ZnodeAccess access = new ZnodeAccess(List.of(user), List.of(), List.of());
		CoordinationOptions options = new CoordinationOptions(System::nanoTime, Duration.ofMillis(100));
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				LogLines log = LogLines.of(DataTree.class);
				Coordination roster = Coordination.connect(ensemble.connectString(), Clients.SESSION,
						options.withAccess(access))) {
			assertThat(roster.awaitConnected(Duration.ofSeconds(30))).isTrue();
			for (int round = 0; round < ROUNDS; round++) {
				roster.client().setACL().withACL(Ids.OPEN_ACL_UNSAFE).forPath("/");
				AclPlan plan = AclPlan.of(access)
					.withTree("/before" + round, ZnodeGrant.SHARED, 0)
					.withNode("/", ZnodeGrant.READABLE)
					.withTree("/after" + round, ZnodeGrant.SHARED, 0);
				assertThat(new AclKeeper(roster, plan).converge().get(30, TimeUnit.SECONDS).changed()).isEqualTo(3);
			}
			assertThat(roster.client().getACL().forPath("/")).isEqualTo(access.acl(ZnodeGrant.READABLE));
			assertThat(log.lines()).noneMatch((line) -> line.contains("digest mismatch"));
		}
	}

}
