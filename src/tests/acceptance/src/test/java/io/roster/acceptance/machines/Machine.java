package io.roster.acceptance.machines;

import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;

import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Host;
import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A machine with {@code roster.jar}. It keeps its ports and its data directory when the
 * process is started again.
 */
public final class Machine implements AutoCloseable {

	/** The operator's key for each machine that is not {@link Host#LOOPBACK}. */
	public static final String KEY = ApiKeys.random();

	static final String PASSWORD = "only-for-tests";

	/** The properties with which members and applications log in to ZooKeeper. */
	public static final List<String> LOGIN = List.of("roster.zookeeper.username=roster",
			"roster.zookeeper.password=" + PASSWORD);

	/** Generous, because three processes may start at once on a busy machine. */
	static final Duration BOUND = Duration.ofMinutes(3);

	static final Duration POLL = Duration.ofMillis(250);

	private static final int LINES_IN_A_FAILURE = 30;

	private final int id;

	private final Host host;

	private final Path dataDir;

	private final Path logs;

	private final int httpPort = FreePorts.next();

	private final int clientPort = FreePorts.next();

	private final int quorumPort = FreePorts.next();

	private final int electionPort = FreePorts.next();

	private Duration clockOffset = Duration.ZERO;

	private @Nullable RunningApplication process;

	/** The length of the output of the earlier processes, which share the log file. */
	private int earlierOutput;

	Machine(int id, Host host, Path dataDir, Path logs) {
		this.host = host;
		this.id = id;
		this.dataDir = dataDir;
		this.logs = logs;
	}

	public int id() {
		return this.id;
	}

	public Path dataDir() {
		return this.dataDir;
	}

	public URI uri(String path) {
		return URI.create("http://" + this.host.address() + ":" + this.httpPort + path);
	}

	/** Returns this machine's entry in the list of members. */
	String entry() {
		return "%s:%d:%d;%s".formatted(this.host.name(), this.quorumPort, this.electionPort, connectString());
	}

	/** Returns the name and the port with which applications reach the member. */
	public String connectString() {
		return this.host.name() + ":" + this.clientPort;
	}

	/** Returns the URL of the services, with the name of the host. */
	public URI urlByName() {
		return URI.create("http://" + this.host.name() + ":" + this.httpPort);
	}

	Host host() {
		return this.host;
	}

	MemberAddress clientAddress() {
		return new MemberAddress(this.host.address(), this.clientPort);
	}

	int quorumPort() {
		return this.quorumPort;
	}

	/**
	 * Sets how wrong the date is, from the next start on.
	 * @param offset negative for a date in the past
	 */
	public void setClock(Duration offset) {
		this.clockOffset = offset;
	}

	/**
	 * Starts Roster as the package does after its installation: without a list of members
	 * and without a ZooKeeper user. Returns at once.
	 * @param jar the {@code roster.jar} of any build
	 */
	public void startAlone(Path jar) {
		launch(jar, "roster.embedded.data-dir=" + this.dataDir, "roster.embedded.client-port=" + this.clientPort);
	}

	void startAsMember(Path jar, String members) {
		launch(jar, "roster.embedded.data-dir=" + this.dataDir, "roster.embedded.members=" + members,
				"roster.embedded.member-id=" + this.id, LOGIN.get(0), LOGIN.get(1),
				"roster.zookeeper.own-ensemble=true");
	}

	private void launch(Path jar, String... properties) {
		if (isRunning()) {
			throw new IllegalStateException(this + " is already running");
		}
		this.earlierOutput = (this.process != null) ? this.process.output().length() : 0;
		List<String> command = new ArrayList<>(this.host.command());
		command.addAll(WrongClock.host(this.clockOffset).command());
		List<String> settings = new ArrayList<>(List.of(properties));
		if (needsKey()) {
			settings.addAll(ApiKeys.properties(0, "operator", "operator", KEY).toList());
		}
		this.process = RunningApplication.launchJar(jar, new Host(this.host.address(), command), this.httpPort,
				this.logs, settings.toArray(String[]::new));
	}

	/** Roster listens on a network only with credentials. */
	private boolean needsKey() {
		return !this.host.equals(Host.LOOPBACK);
	}

	boolean isRunning() {
		return this.process != null && this.process.isAlive();
	}

	/** Returns what the last process has printed. */
	String output() {
		return process().output().substring(this.earlierOutput);
	}

	/** Returns what this machine's ZooKeeper member says about itself. */
	MemberStatus member() {
		MemberAddress address = clientAddress();
		return EnsembleStatus.of(List.of(address), Duration.ofSeconds(5))
			.members()
			.stream()
			.filter((member) -> member.address().equals(address))
			.findFirst()
			.orElseThrow();
	}

	/** Waits until the process answers over HTTP, ready or not, or has ended. */
	public void awaitStarted() {
		await("has not started", () -> !isRunning() || !Http.get(uri("/actuator/health/liveness")).is(0));
	}

	/** Waits until the member serves, and the process is ready. */
	public void awaitServing() {
		await("does not serve",
				() -> !isRunning() || (Http.get(uri("/actuator/health/readiness")).is(200) && member().isServing()));
		if (!isRunning()) {
			throw failure("has ended", null);
		}
	}

	/** Returns the findings about the ensemble that this machine's status shows. */
	List<JsonNode> findings() {
		HttpRequest.Builder request = HttpRequest.newBuilder(uri("/api/v1/ensemble"));
		if (needsKey()) {
			request.header("Authorization", "Bearer " + KEY);
		}
		Http.Answer answer = Http.send(request);
		assertThat(answer.status()).as("the answer of %s: %s", this, answer.body()).isEqualTo(200);
		return List.copyOf(answer.json().required("findings").values());
	}

	/** Waits until this machine's status has no finding about the ensemble. */
	void awaitQuiet() {
		Awaitility.await("a quiet status of " + this)
			.atMost(BOUND)
			.pollInterval(POLL)
			.untilAsserted(() -> assertThat(findings()).isEmpty());
	}

	/** Waits for a condition, and fails with the end of this machine's log. */
	void await(String problem, Callable<Boolean> condition) {
		try {
			Awaitility.await().atMost(BOUND).pollInterval(POLL).until(condition);
		}
		catch (ConditionTimeoutException ex) {
			throw failure(problem, ex);
		}
	}

	AssertionError failure(String problem, @Nullable Throwable cause) {
		List<String> lines = output().lines().toList();
		List<String> last = lines.subList(Math.max(0, lines.size() - LINES_IN_A_FAILURE), lines.size());
		return new AssertionError(this + " " + problem + ". Its log ends with:\n" + String.join("\n", last), cause);
	}

	/** Stops the process in order, and waits for its end. */
	public void stop() {
		process().stop();
	}

	/** Ends the process as {@code kill -9} does, and waits for its end. */
	public void kill() {
		process().kill();
	}

	private RunningApplication process() {
		return Objects.requireNonNull(this.process, () -> this + " was never started");
	}

	@Override
	public void close() {
		if (this.process != null) {
			kill();
		}
	}

	@Override
	public String toString() {
		return "machine " + this.id + " (port " + this.httpPort + ")";
	}

}
