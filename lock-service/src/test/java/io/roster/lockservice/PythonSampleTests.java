package io.roster.lockservice;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the manual's Python program, unchanged. Needs {@code python3}. */
@ExtendWith(SharedReplicas.Resolver.class)
@Tag("slow")
class PythonSampleTests {

	private static final Path PROGRAM = Path.of("../src/samples/take_lock.py");

	private static final String LOCK = "invoices";

	private static final int TTL_SECONDS = 15;

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final List<Process> processes = new ArrayList<>();

	@TempDir
	private Path folder;

	private Replica replica;

	private String key = "";

	@BeforeEach
	void findReplica(SharedReplicas replicas) {
		this.replica = replicas.replica();
	}

	@AfterEach
	void stopProcesses() {
		this.processes.forEach(Process::destroyForcibly);
	}

	@Test
	void thePagePrintsTheProgram() throws IOException {
		assertThat(Files.readString(Path.of("../src/docs/how-to/other-languages.md")))
			.contains("```python\n" + Files.readString(PROGRAM) + "```");
	}

	@Test
	void aSecondCopyWaitsBeyondTheTtlUntilTheFirstReleases() throws Exception {
		Copy first = start();
		long firstToken = first.pay("invoice-1");
		Copy second = start();
		second.enter("invoice-2");
		await().until(() -> queue().path("waiters").size() == 1);

		awaitExpiryOfAnotherLease();

		assertThat(first.pay("invoice-3")).isEqualTo(firstToken);
		assertThat(second.output()).isEmpty();
		assertThat(first.finish()).as(first.output()).isZero();
		assertThat(second.pay("invoice-4")).isGreaterThan(firstToken);
		UUID lease = leaseOfTheHolder();
		assertThat(second.finish()).as(second.output()).isZero();
		assertThat(this.replica.find(LOCK, lease).status()).isEqualTo(410);
	}

	@Test
	void theProgramStopsWhenItsLeaseIsRevoked() throws Exception {
		Copy copy = start();
		copy.pay("invoice-1");
		UUID lease = leaseOfTheHolder();

		assertThat(this.replica.post(Replica.lease(LOCK, lease) + "/revoke", "{\"reason\":\"test\"}").status())
			.isEqualTo(200);

		await().ignoreException(IOException.class).until(() -> {
			if (copy.process().isAlive()) {
				copy.enter("invoice-2");
			}
			return !copy.process().isAlive();
		});
		assertThat(copy.process().exitValue()).isOne();
		assertThat(copy.output()).endsWith("The lock was lost\n");
		assertThat(this.replica.find(LOCK, lease).status()).isEqualTo(410);
	}

	@Test
	@Tag("variant")
	void finishedWorkSucceedsEvenIfTheReleaseFails() throws Exception {
		try (TcpProxy proxy = new TcpProxy(this.replica.url().getAuthority())) {
			Copy copy = start("http://" + proxy.connectString(), TTL_SECONDS);
			long token = copy.pay("invoice-1");

			proxy.cut();

			assertThat(copy.finish()).as(copy.output()).isZero();
			assertThat(copy.output()).isEqualTo("Pays invoice-1 with the token " + token + "\n");
		}
	}

	@Test
	void aTerminatedProgramReleasesALongLease() throws Exception {
		Copy copy = start(this.replica.url().toString(), 3600);
		copy.pay("invoice-1");
		UUID lease = leaseOfTheHolder();

		// Process.destroy() would also end the input, and so the work.
		copy.process().toHandle().destroy();

		assertThat(copy.awaitExit()).as(copy.output()).isEqualTo(143);
		assertThat(this.replica.find(LOCK, lease).status()).isEqualTo(410);
	}

	@Test
	void aRefusalEndsWithTheReasonOfTheService() throws Exception {
		String reason = this.replica.acquire(LOCK, UUID.randomUUID(), "9999999s", "0s")
			.json()
			.required("detail")
			.asString();

		Copy copy = start(this.replica.url().toString(), 9_999_999);

		assertThat(copy.finish()).isOne();
		assertThat(copy.output().lines()).last().asString().contains("400", reason);
	}

	@Test
	@Tag("variant")
	void aServerWithCredentialsGetsTheKey() throws Exception {
		ApiKey key = ApiKey.of("billing", "client");
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				Replica closed = Replica.start(ensemble.connectString(), ApiKey.properties(key)).awaitReady()) {
			Copy withoutKey = start(closed.url().toString(), TTL_SECONDS);
			assertThat(withoutKey.finish()).isOne();
			assertThat(withoutKey.output()).contains("Refused with 401");

			this.key = key.text();
			Copy withKey = start(closed.url().toString(), TTL_SECONDS);
			assertThat(withKey.pay("invoice-1")).isPositive();
			assertThat(withKey.finish()).as(withKey.output()).isZero();
		}
	}

	/** Lets more than the program's TTL pass, as the lock service counts it. */
	private void awaitExpiryOfAnotherLease() {
		UUID lease = UUID.randomUUID();
		assertThat(this.replica.acquire("python-clock", lease, (TTL_SECONDS + 1) + "s", "0s").status()).isEqualTo(200);
		await().until(() -> this.replica.find("python-clock", lease).status() == 410);
	}

	private JsonNode queue() {
		return this.replica.queue(LOCK).json();
	}

	private UUID leaseOfTheHolder() {
		return UUID.fromString(queue().path("holders").path(0).path("lease").asString());
	}

	private Copy start() throws IOException {
		return start(this.replica.url().toString(), TTL_SECONDS);
	}

	private Copy start(String url, int ttlSeconds) throws IOException {
		Path log = Files.createTempFile(this.folder, "output", ".log");
		ProcessBuilder builder = new ProcessBuilder("python3", PROGRAM.toString()).redirectErrorStream(true)
			.redirectOutput(log.toFile());
		builder.environment().put("LOCKS_URL", url);
		builder.environment().put("LOCKS_TTL", String.valueOf(ttlSeconds));
		builder.environment().put("ROSTER_KEY", this.key);
		builder.environment().put("no_proxy", "127.0.0.1");
		try {
			Process process = builder.start();
			this.processes.add(process);
			return new Copy(process, log);
		}
		catch (IOException ex) {
			throw new TestAbortedException("Needs python3", ex);
		}
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(BOUND);
	}

	private record Copy(Process process, Path log) {

		void enter(String invoice) throws IOException {
			this.process.getOutputStream().write((invoice + "\n").getBytes(StandardCharsets.UTF_8));
			this.process.getOutputStream().flush();
		}

		/** Returns the token with which the program has paid. */
		long pay(String invoice) throws IOException {
			enter(invoice);
			await().untilAsserted(() -> assertThat(output()).containsPattern(invoice + " with the token \\d+\n"));
			String output = output().strip();
			return Long.parseLong(output.substring(output.lastIndexOf(' ') + 1));
		}

		/** Ends the input, and returns the exit code. */
		int finish() throws IOException, InterruptedException {
			this.process.getOutputStream().close();
			return awaitExit();
		}

		int awaitExit() throws InterruptedException {
			assertThat(this.process.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
			return this.process.exitValue();
		}

		String output() throws IOException {
			return Files.readString(this.log);
		}

	}

}
