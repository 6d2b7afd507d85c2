package io.roster.acceptance.upgrade;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.RefusingPort;

/**
 * Inputs at the limits of what the documentation allows. {@link RecordReleaseIT} writes
 * them into the folder of a release.
 */
final class AcceptedInputs {

	private static final String LEASE = "/leases/00000000-0000-4000-8000-000000000001";

	private static final String OTHER_LEASE = "/leases/00000000-0000-4000-8000-000000000002";

	/** Protects nothing. The server rejects a secret with a pattern. */
	private static final String TEST_SECRET = "ebdc69453ee49724c70073f4dfbb31267e2f888bd538887bad80a7196e0b7962";

	/**
	 * Each line is the configuration of one server: the greatest values, the least, and
	 * TLS with sessions.
	 */
	static final List<String> SETTINGS = List.of(
			"roster.config.max-value-size=256KB roster.history.max-events=1000000 roster.history.retention=3650d "
					+ "roster.locks.fencing-epoch=32767 roster.locks.max-name-chars=200 roster.locks.max-ttl=30d "
					+ "roster.locks.max-waits-per-principal=0 roster.registrations.max-percent-per-principal=100 "
					+ "roster.registrations.max-ttl=30d roster.dns.port=0 roster.consul.port=0",
			"roster.config.max-value-size=1B roster.config.versions=1 roster.console.lock-service= "
					+ "roster.dns.ttl=0s roster.dns.max-tcp-connections=1 roster.ensemble.elections=1 "
					+ "roster.ensemble.survey-interval=100ms roster.history.max-events=1 roster.history.retention=1s "
					+ "roster.locks.min-ttl=1ms roster.locks.max-wait=0s roster.locks.max-waiters=1 "
					+ "roster.locks.max-locks=1 roster.locks.max-name-chars=1 roster.locks.max-owner-chars=0 "
					+ "roster.locks.max-metadata-chars=0 roster.registrations.max-percent-per-principal=1 "
					+ "roster.stream.buffer=1 roster.stream.heartbeat=1ms",
			"roster.embedded.tls-secret=" + TEST_SECRET + " roster.embedded.tls=offered "
					+ "roster.embedded.tls-names=roster.example,10.0.0.7 roster.zookeeper.username=roster "
					+ "roster.zookeeper.password=only-for-tests roster.access.api-keys[0].principal=admin "
					+ "roster.access.api-keys[0].role=operator roster.access.api-keys[0].hash=" + "0".repeat(64)
					+ " roster.access.session.key=" + TEST_SECRET.substring(32) + " roster.access.session.length=1s "
					+ "roster.access.session.name-claim=email roster.access.jwt.roles-claim=realm_access.roles "
					+ "roster.access.jwt.groups.viewer=staff roster.access.jwt.groups.client=jobs "
					+ "roster.access.jwt.groups.operator=platform,on-call");

	/** Each line is a method, a path and a body. */
	static final List<String> CALLS = List.of(
			"POST /api/v1/services/maps/instances {\"address\":\"maps.example\",\"port\":65535,\"ttl\":\"30d\"}",
			"POST /api/v1/services/maps/instances {\"address\":\"::1\",\"port\":1,\"secure\":true,\"ttl\":\"PT1S\",\"metadata\":{}}",
			"POST /api/v1/services/Karten%20Z%C3%BCrich/instances {\"address\":\"10.0.0.7\",\"port\":80}",
			"POST /api/v1/services/maps/instances {\"address\":\"127.0.0.1\",\"port\":1,\"check\":{\"http\":\"/health?full=true\","
					+ "\"port\":2,\"interval\":\"1m\",\"timeout\":\"500ms\",\"failures\":3,\"successes\":2}}",
			"PUT /api/v1/config/bikesvc,dev/ride.price {\"value\":\"\"}",
			"PUT /api/v1/config/application/a.b[0].c-d {\"value\":\"two\\nlines\",\"reason\":null}".replace("[0]",
					"%5B0%5D"),
			"PUT /api/v1/znodes?path=/servers&force=true {\"data\":\"aGVsbG8=\",\"encoding\":\"base64\"}",
			"POST /api/v1/znodes {\"path\":\"/teams\"}",
			"POST /api/v1/znodes {\"path\":\"/teams/a-\",\"mode\":\"PERSISTENT_SEQUENTIAL\"}",
			"DELETE /api/v1/znodes?path=/teams&recursive=true ",
			"PUT /api/v1/locks/" + "n".repeat(200) + LEASE + " {\"owner\":\"" + "o".repeat(2048) + "\"}",
			"PUT /api/v1/locks/Rechnung%2042" + OTHER_LEASE + " ",
			"PUT /api/v1/locks/Rechnung%2042" + OTHER_LEASE
					+ " {\"wait\":\"PT5M\",\"ttl\":\"24h\",\"mode\":\"EXCLUSIVE\",\"onDeadlock\":\"REFUSE\"}",
			"POST /api/v1/locks/Rechnung%2042" + OTHER_LEASE + "/renew ",
			"DELETE /api/v1/locks/Rechnung%2042" + OTHER_LEASE + " ",
			"DELETE /api/v1/locks/Rechnung%2042" + OTHER_LEASE + " ",
			"PUT /api/v1/locks/many {\"kind\":\"SEMAPHORE\",\"permits\":10000}",
			"PUT /api/v1/locks/many {\"kind\":\"READ_WRITE\",\"permits\":1}",
			"POST /api/v1/locks/many/leases {\"mode\":\"SHARED\",\"ttl\":\"1s\",\"metadata\":{\"a\":\"b\"}}",
			"POST /api/v1/multi-locks {\"locks\":[\"a\",\"b\"],\"ttl\":\"1s\",\"wait\":\"0s\"}",
			"POST /api/v1/task-runs {\"runs\":[{\"task\":\"" + "t".repeat(200)
					+ "\",\"name\":\"t\",\"result\":\"ENDED\","
					+ "\"id\":\"00000000-0000-4000-8000-000000000003\",\"start\":\"1970-01-01T00:00:00Z\"}]}",
			"POST /api/v1/ensemble/elections/simulate {\"members\":3,\"candidates\":[{\"id\":1,\"epoch\":1,\"zxid\":\"0\"},"
					+ "{\"id\":2,\"epoch\":1,\"zxid\":\"0\"}]}");

	private AcceptedInputs() {
	}

	static RunningApplication start(Build build, String settings, Path folder) {
		Stream<String> own = Stream.of("roster.embedded.client-port=" + FreePorts.next(),
				"roster.embedded.data-dir=" + folder.resolve(UUID.randomUUID().toString()));
		return RunningApplication
			.launchJar(build.jar("src/server"), FreePorts.next(), folder,
					Stream.concat(own, Stream.of(settings.split(" "))).toArray(String[]::new))
			.awaitReady();
	}

	/** Makes a call, and returns the status of the answer. */
	static int send(RunningApplication server, String call) {
		// The server connects to the port of a health check.
		String[] parts = call.replace("\"port\":2,", "\"port\":" + RefusingPort.shared() + ",").split(" ", 3);
		return Http
			.send(HttpRequest.newBuilder(server.uri(parts[1]))
				.header("Content-Type", "application/json")
				.method(parts[0], BodyPublishers.ofString(parts[2])))
			.status();
	}

}
