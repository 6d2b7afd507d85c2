package io.roster.acceptance.command;

import java.util.List;

import com.grack.nanojson.JsonParser;
import io.roster.command.Run;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.roster.acceptance.command.SharedServer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests {@code hosts}, and the commands with the option {@code --host}. */
abstract class HostCommands extends AbstractCommands {

	HostCommands(SharedServer server) {
		super(server);
	}

	@Test
	void aHostIsDrainedUnlessItHasTheLastInstanceOfAService() throws Exception {
		String ferry = this.server.register("ferries",
				"{'address':'198.51.100.1','port':81,'ttl':'1h','metadata':{'zone':'north'}}");
		String tram = this.server.register("trams", "198.51.100.1", 82);
		this.server.register("trams", "198.51.100.10", 82);
		assertThat(this.roster.rows("services", "--host", "198.51.100.1")).containsExactly(
				"SERVICE|ADDRESS|STATUS|SINCE|ID|ZONE", "ferries|198.51.100.1:81|UP|TIME|" + ferry + "|north",
				"trams|198.51.100.1:82|UP|TIME|" + tram);

		Run refused = this.roster.run("drain", "--host", "198.51.100.1", "--json");
		refused.assertFailed(1, "nothing was changed", "no usable instance: ferries.");
		assertThat(JsonParser.object().from(refused.out())).containsEntry("lastOf", List.of("ferries"));
		Run preview = this.roster.run("drain", "--host", "198.51.100.1", "--dry-run");
		preview.assertFailed(1, "would be refused", "no usable instance: ferries.");
		assertThat(InProcessCommand.rowsOf(preview)).contains("trams|198.51.100.1:82|UP|would change",
				"This is a dry run. It would set 2 of 2 instances on 198.51.100.1 to DRAINING.");

		String fingerprint = preview.out().replaceFirst("(?s).*add --fingerprint ", "").strip();
		Run drain = this.roster.run("drain", "--host", "198.51.100.1", "--force", "--why", "patch day", "--fingerprint",
				fingerprint);
		drain.assertFailed(0, "these services have no usable instance: ferries");
		assertThat(InProcessCommand.rowsOf(drain)).containsExactly("SERVICE|ADDRESS|STATUS|RESULT",
				"ferries|198.51.100.1:81|DRAINING by ann|changed", "trams|198.51.100.1:82|DRAINING by ann|changed", "",
				"Set 2 of 2 instances on 198.51.100.1 to DRAINING.");
		eventually(() -> assertThat(this.roster.rows("hosts")).containsSubsequence(
				"HOST|INSTANCES|UP|ABSENT|STATUS|SET BY", "198.51.100.1|2|0|0|DRAINED|ann (patch day)",
				"198.51.100.10|1|1|0|UP"));

		this.roster.run("undrain", "--host", "198.51.100.1", "--fingerprint", fingerprint).assertFailed(1, "preview");
		assertThat(this.roster.rows("undrain", "--host", "198.51.100.1")).endsWith(
				"Taken out by ann (patch day): ferries 198.51.100.1:81, trams 198.51.100.1:82",
				"Set 2 of 2 instances on 198.51.100.1 to UP.");
	}

	@Test
	void anInstanceThatIsOutOfServiceComesBackOnlyOnRequest() {
		this.server.register("lifts", "198.51.100.2", 80);
		this.roster.output("drain", "--host", "198.51.100.2", "--out-of-service", "--force");
		assertThat(this.roster.rows("undrain", "--host", "198.51.100.2")).containsSubsequence(
				"lifts|198.51.100.2:80|OUT_OF_SERVICE by ann|left alone",
				"To bring back the 1 instance with the status OUT_OF_SERVICE, add --out-of-service.");
		assertThat(this.roster.rows("undrain", "--host", "198.51.100.2", "--out-of-service", "--dry-run"))
			.contains("lifts|198.51.100.2:80|OUT_OF_SERVICE by ann|would change");
		assertThat(this.roster.rows("undrain", "--host", "198.51.100.2", "--out-of-service"))
			.contains("lifts|198.51.100.2:80|UP|changed");
	}

	@Test
	void instancesThatADrainCannotChangeAreNamed() throws Exception {
		this.server.write("/services/sleds/ill", """
				{'name':'sleds','id':'ill','address':'198.51.100.3','port':81,
				'payload':{'metadata':{'instance_status':'OUT_OF_SERVICE'}}}""");
		// A plain address has no room for a status.
		this.server.write("/servers/skis0000000001", "198.51.100.3:82");
		eventually(() -> assertThat(this.roster.rows("services", "--host", "198.51.100.3")).hasSize(3));
		Run drain = this.roster.run("drain", "--host", "198.51.100.3", "--force");
		drain.assertFailed(1, "when they recover: sleds 198.51.100.3:81", "1 instance could not be set to DRAINING");
		assertThat(drain.err()).containsPattern("skis 198.51.100.3:82: .*another program");
	}

	@Test
	void anUndrainClearsTheStatusOfAnInstanceThatHasExpired() {
		String host = drainAnInstanceBeforeItExpires();
		eventually(() -> assertThat(this.roster.rows("hosts")).contains(host + "|0|0|1|DRAINED|ann (leak)"));
		assertThat(this.roster.rows("undrain", "--host", host)).contains("rafts|" + host + ":80|UP|changed (absent)",
				"Taken out by ann (leak): rafts " + host + ":80");
	}

	/** Returns the host. A busy machine needs further attempts, with a longer TTL. */
	private String drainAnInstanceBeforeItExpires() {
		for (int seconds = 1; seconds <= 64; seconds *= 2) {
			String host = "raft-" + seconds + ".example";
			this.server.call("POST", "/api/v1/services/rafts/instances",
					"{'address':'%s','port':80,'ttl':'%ds'}".formatted(host, seconds));
			if (this.roster.run("drain", "--host", host, "--force", "--why", "leak").out().contains("Set 1 of 1")) {
				return host;
			}
		}
		throw new AssertionError("No instance of rafts could be drained");
	}

	@Test
	void theHostOfAEurekaClientHasItsIpAddress() {
		this.server.call("POST", "/eureka/apps/cabs", """
				{'instance':{'hostName':'vm-5.example','ipAddr':'198.51.100.5','port':80,
				'leaseInfo':{'durationInSecs':3600}}}""");
		eventually(() -> assertThat(this.roster.rows("hosts")).contains("vm-5.example (198.51.100.5)|1|1|0|UP"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "services", "drain", "undrain", "events" })
	void anUnknownHostExitsWith1(String command) {
		this.roster.run(command, "--host", "198.51.100.99").assertFailed(1, "198.51.100.99");
	}

}
