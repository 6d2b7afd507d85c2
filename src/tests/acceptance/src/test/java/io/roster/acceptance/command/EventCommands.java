package io.roster.acceptance.command;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.ensemble.FreePorts;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;

import static io.roster.acceptance.command.SharedServer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests {@code events}. {@link LockCommands} has the revocations. */
abstract class EventCommands extends AbstractCommands {

	EventCommands(SharedServer server) {
		super(server);
	}

	@Test
	void aServiceHasTheEventsOfItsInstancesLanesAndProfiles() {
		String id = this.server.register("buses", "203.0.113.1", 80);
		this.server.register("buses@night", "203.0.113.2", 80);
		this.server.register("buses2", "203.0.113.3", 80);
		this.roster.output("drain", "buses", id, "--force", "--why", "new tyres");
		eventually(() -> assertThat(this.roster.output("events", "buses")).contains("changed, status DRAINING"));
		this.server.call("DELETE", "/api/v1/services/buses/instances/" + id, "");
		this.roster.output("lanes", "share", "night", "5%");
		this.roster.output("config", "set", "buses,prod", "seats", "40");
		this.roster.output("config", "set", "buses,prod", "seats", "50", "--why", "longer");
		List<String> ofHost = List.of("TIME|buses|203.0.113.1:80 registered",
				"TIME|buses|203.0.113.1:80 set to DRAINING, by ann (new tyres)",
				"TIME|buses|203.0.113.1:80 changed, status DRAINING", "TIME|buses|203.0.113.1:80 stopped normally");
		eventually(() -> assertThat(this.roster.rows("events", "buses")).containsAll(ofHost)
			.contains("TIME|buses@night|203.0.113.2:80 registered", "TIME|night|share of the lane: 0% → 5%, by ann",
					"TIME|buses,prod|seats: (none) → 40, by ann", "TIME|buses,prod|seats: 40 → 50, by ann (longer)")
			.noneMatch((row) -> row.contains("buses2")));
		assertThat(this.roster.rows("events", "--host", "203.0.113.1")).containsAll(ofHost).hasSize(5);
	}

	@Test
	void theEventOfAFailureHasItsReason() throws Exception {
		int closedPort = FreePorts.next();
		String id = this.server.register("taxis",
				"{'address':'127.0.0.1','port':%d,'check':{'tcp':true,'interval':'1s'}}".formatted(closedPort));
		eventually(() -> assertThat(this.roster.rows("events", "taxis"))
			.anyMatch((row) -> row.endsWith("(" + SharedServer.FAILED_CHECK + ")")));
		assertThat(this.roster.output("events", "taxis", "--json")).contains("CHECK_FAILED");
		this.server.call("DELETE", "/api/v1/services/taxis/instances/" + id, "");
	}

	@Test
	void allEventsIncludeZnodesAndElections() throws Exception {
		this.server.call("POST", "/api/v1/znodes", "{'path':'/timetable','data':'summer'}");
		this.server.write("/roster/elections/0000000007", """
				{'epoch':7,'at':'%s','winner':2,'voters':3,'before':{'epoch':6,'leader':3},'candidates':[],
				'explained':false,'why':''}""".formatted(Instant.now().minusSeconds(1)));
		eventually(() -> assertThat(this.roster.rows("events")).contains("TIME|/timetable|created, by ann",
				"TIME|ZooKeeper|member 2 leads, before: member 3"));
	}

	/** A page has 1,000 events. */
	@Test
	void aLongHistoryIsReadPageByPage() throws Exception {
		for (int batch = 0; batch < 11; batch++) {
			List<Op> registrations = IntStream.range(batch * 100, (batch + 1) * 100)
				.mapToObj((port) -> Op.create("/servers/shuttles",
						("203.0.113.4:" + (1000 + port)).getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE,
						CreateMode.EPHEMERAL_SEQUENTIAL))
				.toList();
			this.server.zooKeeper().getZookeeperClient().getZooKeeper().multi(registrations);
		}
		eventually(() -> assertThat(this.roster.rows("events", "shuttles")).hasSize(1 + 1100));
		this.roster.run("events", "--host", "203.0.113.4").assertFailed(0, "the oldest events of this host");
	}

	@Test
	void aNameWithoutEventsMustBeKnown() throws Exception {
		this.roster.run("events", "coaches").assertFailed(1, "no service, application or event has the name coaches");
		this.server.write("/config/coaches/seats", "50");
		eventually(() -> assertThat(this.roster.rows("events", "coaches"))
			.containsExactly("Nothing happened in the last 1h."));
		this.server.commandOf("ben").run("events", "coaches").assertFailed(0, "revocations are not shown", "operator");
	}

}
