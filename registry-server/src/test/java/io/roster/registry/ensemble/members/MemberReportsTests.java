package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.util.Map;

import io.roster.coordination.Coordination;
import io.roster.coordination.MirrorOptions;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.status.MemberStatus.Role;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("slow")
class MemberReportsTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	@Test
	void othersReadTheLatestReportUntilItsSessionEnds() {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Coordination reader = Coordination.connect(ensemble.connectString(), BOUND)) {
			MemberReports read = reports(reader);
			try (Coordination writer = Coordination.connect(ensemble.connectString(), BOUND)) {
				MemberReports written = reports(writer);
				publish(new MemberReport(Role.FOLLOWER, 1L, null, Map.of()), written, read);
				publish(new MemberReport(Role.LEADER, 2L, new LowDisk("/data", 7), Map.of()), written, read);
				publish(new MemberReport(Role.LEADER, 2L, null, Map.of(3, 2883)), written, read);
				assertThat(read.readDuringOutage(2, 3)).contains(new MemberReport(null, null, null, Map.of(3, 2883)));
				assertThat(read.readDuringOutage(2, 1)).isEmpty();
				assertThat(read.read(1)).isEmpty();
			}
			await().atMost(BOUND).until(() -> read.read(2).isEmpty());
		}
	}

	private static void publish(MemberReport report, MemberReports written, MemberReports read) {
		await().atMost(BOUND).untilAsserted(() -> {
			written.write(2, report);
			assertThat(read.read(2)).contains(report);
		});
	}

	private static MemberReports reports(Coordination coordination) {
		return new MemberReports(coordination.mirror(MemberChanges.ROOT, MirrorOptions.withData()), new JsonMapper());
	}

}
