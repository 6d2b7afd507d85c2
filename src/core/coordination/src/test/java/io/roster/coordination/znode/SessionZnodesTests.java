package io.roster.coordination.znode;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Znodes of a real ensemble, below a chroot. */
class SessionZnodesTests extends ZnodesContract {

	private static LocalEnsemble ensemble;

	private static Coordination coordination;

	private final String root = "/" + UUID.randomUUID();

	@BeforeAll
	static void start() throws Exception {
		ensemble = LocalEnsemble.start(1);
		coordination = connect(ZnodeAccess.open());
	}

	private static Coordination connect(ZnodeAccess access) throws Exception {
		Coordination connected = Coordination.connect(ensemble.connectString() + "/below", Clients.SESSION,
				new CoordinationOptions(System::nanoTime, Duration.ofMillis(100), access, null));
		assertThat(connected.awaitConnected(Duration.ofSeconds(30))).isTrue();
		connected.ensurePath("/any").get(30, TimeUnit.SECONDS);
		return connected;
	}

	@AfterAll
	static void stop() {
		coordination.close();
		ensemble.close();
	}

	@Override
	String root() {
		return this.root;
	}

	@Override
	Znodes znodes() {
		return Znodes.of(coordination);
	}

	@Test
	void theMirrorContainsACreatedZnodeWhenTheReplyCompletes() throws Exception {
		try (Mirror mirror = coordination.mirror(this.root, MirrorOptions.namesOnly())) {
			mirror.firstSnapshot().get(30, TimeUnit.SECONDS);
			Znodes znodes = Znodes.inStepWith(mirror, mirror);
			assertThat(znodes.ensure(this.root + "/here", ZnodeGrant.SHARED)
				.thenApply((reply) -> mirror.snapshot().node(this.root + "/here").isPresent())
				.get(30, TimeUnit.SECONDS)).isTrue();
		}
	}

	@Test
	void aJournalDeletesManyRecordsInFewTransactions() throws Exception {
		try (Journal journal = journalOf(450)) {
			long before = journal.mirror().snapshot().revision();
			journal.retain((record) -> record.name().endsWith("0000"));
			await().atMost(Duration.ofSeconds(30)).until(() -> journal.latest().size() == 1);
			assertThat(coordination.client().checkExists().forPath(this.root).getPzxid()).isEqualTo(before + 3);
		}
	}

	@Test
	void aRecordThatCannotBeDeletedDoesNotKeepTheOthers() throws Exception {
		try (Journal journal = journalOf(5)) {
			coordination.client().create().forPath(journal.latest().get(2).path() + "/child");
			journal.trim(0);
			await().atMost(Duration.ofSeconds(30)).until(() -> journal.latest().size() == 1);
		}
	}

	private Journal journalOf(int records) throws Exception {
		coordination.ensurePath(this.root).get(30, TimeUnit.SECONDS);
		Journal journal = new Journal(coordination, this.root);
		journal.mirror().firstSnapshot().get(30, TimeUnit.SECONDS);
		znodes().commit(Stream.generate(() -> journal.append("record-", new byte[0])).limit(records).toList())
			.get(30, TimeUnit.SECONDS);
		await().atMost(Duration.ofSeconds(30)).until(() -> journal.latest().size() == records);
		return journal;
	}

	@Test
	void nothingIsSentWithoutAConnectionThatAllMirrorsShare() throws Exception {
		try (Mirror mirror = coordination.mirror("/", MirrorOptions.namesOnly());
				Coordination other = connect(ZnodeAccess.open());
				Mirror others = other.mirror("/", MirrorOptions.namesOnly())) {
			mirror.firstSnapshot().get(30, TimeUnit.SECONDS);
			others.firstSnapshot().get(30, TimeUnit.SECONDS);
			assertThat(Znodes.inStepWith(mirror).sync().get(30, TimeUnit.SECONDS).isDone()).isTrue();
			assertThat(Znodes.inStepWith(mirror, others).sync().get(30, TimeUnit.SECONDS).outcome())
				.isEqualTo(RequestOutcome.LOST);
		}
	}

	@Test
	void aCommitFailsWithNoAuthIfAMissingParentMayNotBeCreated() throws Exception {
		DigestCredentials roster = new DigestCredentials("roster", UUID.randomUUID().toString());
		try (Coordination closed = connect(ZnodeAccess.as(roster))) {
			Znodes own = Znodes.of(closed);
			assertThat(own.ensure(this.root, ZnodeGrant.PRIVATE).get(30, TimeUnit.SECONDS).isDone()).isTrue();
		}
		String path = this.root + "/refused/below";
		Reply reply = znodes()
			.commit(List.of(znodes().createOp(path, new byte[0], ZnodeGrant.SHARED, CreateMode.PERSISTENT)),
					java.util.Map.of(this.root + "/refused", ZnodeGrant.SHARED))
			.get(30, TimeUnit.SECONDS);
		assertThat(reply.outcome()).isEqualTo(RequestOutcome.REFUSED);
		assertThat(reply.failure()).isInstanceOf(KeeperException.NoAuthException.class);
	}

}
