package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.ServerEntry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class BlockedPortsTests {

	private static final MemberAddress ADDRESS = new MemberAddress("zk3", 2181);

	private static final MemberStatus RUNS = MemberStatus.notServing(ADDRESS, null);

	private static final MemberStatus OFF = MemberStatus.unreachable(ADDRESS, "does not answer in time");

	private static final List<ServerEntry> SILENT = List.of(ServerEntry.parse(3, "zk3:2883:3883"));

	private long now;

	private final BlockedPorts ports = new BlockedPorts(() -> this.now);

	@Test
	void aPortIsBlockedWhileItStaysSilentAndItsMemberAnswers() {
		assertThat(observe(0, RUNS, SILENT)).isEmpty();
		assertThat(observe(10, RUNS, SILENT)).isEqualTo(Map.of(3, 2883));
		assertThat(observe(12, RUNS, List.of())).isEmpty();
		assertThat(observe(14, RUNS, SILENT)).isEmpty();
	}

	@Test
	void aMachineThatIsOffAndReturnsHasNoBlockedPort() {
		assertThat(observe(0, RUNS, SILENT)).isEmpty();
		assertThat(observe(2, OFF, SILENT)).isEmpty();
		assertThat(observe(60, OFF, SILENT)).isEmpty();
		assertThat(observe(62, RUNS, SILENT)).isEmpty();
		assertThat(observe(69, RUNS, SILENT)).isEmpty();
	}

	private Map<Integer, Integer> observe(int second, MemberStatus member, List<ServerEntry> silent) {
		this.now = Duration.ofSeconds(second).toNanos();
		return this.ports.observe(EnsembleStatus.evaluate(List.of(member.withId(3)), 3), silent);
	}

}
