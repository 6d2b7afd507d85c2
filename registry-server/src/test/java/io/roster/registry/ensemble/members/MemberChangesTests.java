package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.MemberStatus.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** What a replica has seen, and what all replicas know. */
@Tag("slow")
class MemberChangesTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private LocalEnsemble ensemble;

	private Coordination coordination;

	private MemberChanges seen;

	private MemberChanges others;

	@BeforeEach
	void connect() throws Exception {
		this.ensemble = LocalEnsemble.start(1);
		this.coordination = Coordination.connect(this.ensemble.connectString(), Clients.SESSION);
		this.coordination.awaitConnected(BOUND);
		this.seen = new MemberChanges(mirror(), new JsonMapper());
		this.others = new MemberChanges(mirror(), new JsonMapper());
	}

	private Mirror mirror() {
		return this.coordination.mirror(MemberChanges.ROOT, MirrorOptions.withData());
	}

	@AfterEach
	void close() {
		this.coordination.close();
		this.ensemble.close();
	}

	@Test
	void anOutageIsStoredForAllReplicasAfterTheNextElection() {
		this.seen.recordSurvey(status(1, true));
		this.seen.recordSurvey(status(1, false));
		assertThat(this.seen.all()).extracting(MemberChange::answers).containsOnly(false).hasSize(4);
		this.seen.recordSurvey(status(2, true));
		await().atMost(BOUND).until(() -> {
			this.seen.flush();
			return this.others.all().size() == 8;
		});
	}

	@Test
	void anOutageThatOnlyThisReplicaObservedIsDiscarded() {
		this.seen.recordSurvey(status(1, true));
		this.seen.recordSurvey(status(1, false));
		this.seen.recordSurvey(status(1, true));
		assertThat(this.seen.all()).isEmpty();
		// One that everybody can see comes through.
		this.seen.recordSurvey(
				new EnsembleStatus(true, 3, List.of(member(1, 1, true), member(2, 1, true), member(3, 1, false))));
		await().atMost(BOUND).until(() -> {
			this.seen.flush();
			return !this.others.all().isEmpty();
		});
		assertThat(this.others.all()).extracting(MemberChange::member).containsExactly(3);
	}

	private static EnsembleStatus status(long epoch, boolean isReachable) {
		return new EnsembleStatus(isReachable, 3,
				IntStream.rangeClosed(1, 3).mapToObj((id) -> member(id, epoch, isReachable)).toList());
	}

	private static MemberStatus member(int id, long epoch, boolean isReachable) {
		MemberAddress address = new MemberAddress("127.0.0.1", id);
		return isReachable ? new MemberStatus(id, address, Role.FOLLOWER, true, epoch, 1L, "3", 0, 0.0, null)
				: MemberStatus.unreachable(address, "does not answer").withId(id);
	}

}
