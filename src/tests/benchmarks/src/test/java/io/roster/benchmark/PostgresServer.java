package io.roster.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * One PostgreSQL server on this machine, with its defaults: it syncs each commit to the
 * disk, and has no replica.
 */
final class PostgresServer implements AutoCloseable {

	private static final Path PROGRAMS = Path
		.of(System.getProperty("benchmark.postgresql", "/usr/lib/postgresql/15/bin"));

	/** PostgreSQL refuses to run as root. */
	private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

	private static final int NOBODY = 65_534;

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final int port = FreePorts.next();

	private final Path data;

	private final Path log;

	private final Process process;

	private PostgresServer(Path folder) throws IOException {
		this.data = Files.createDirectory(folder.resolve("postgresql"));
		this.log = folder.resolve("postgresql.log");
		if (IS_ROOT) {
			Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
			Files.setAttribute(this.data, "unix:uid", NOBODY);
		}
		Process initdb = launch("initdb", "-U", "benchmark", "-A", "trust", "-E", "UTF8", "--no-locale");
		if (awaitEnd(initdb) != 0) {
			throw new IllegalStateException("initdb has failed: " + Files.readString(this.log));
		}
		this.process = launch("postgres", "-h", "127.0.0.1", "-p", Integer.toString(this.port), "-k", "");
	}

	/**
	 * Starts the PostgreSQL whose programs are in the folder
	 * {@code -Dbenchmark.postgresql}.
	 * @param folder for its data and its log
	 * @param report is told if there is no PostgreSQL
	 * @return the server, {@code null} if there is no PostgreSQL
	 */
	static @Nullable PostgresServer start(Path folder, Report report) throws IOException {
		if (!Files.isExecutable(PROGRAMS.resolve("postgres"))) {
			report.row("locks of ShedLock", "", "not measured: there is no " + PROGRAMS.resolve("postgres"), "");
			return null;
		}
		return new PostgresServer(folder);
	}

	private Process launch(String program, String... arguments) throws IOException {
		List<String> command = new ArrayList<>();
		if (IS_ROOT) {
			command.addAll(List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
		}
		command.addAll(List.of(PROGRAMS.resolve(program).toAbsolutePath().toString(), "-D", this.data.toString()));
		command.addAll(List.of(arguments));
		return new ProcessBuilder(command).directory(this.data.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.log.toFile())
			.start();
	}

	private static int awaitEnd(Process process) {
		return process.onExit().orTimeout(BOUND.toSeconds(), TimeUnit.SECONDS).join().exitValue();
	}

	void awaitReady() {
		Awaitility.await("the PostgreSQL of " + this.log)
			.atMost(BOUND)
			.ignoreExceptions()
			.untilAsserted(() -> DriverManager.getConnection(url()).close());
	}

	String url() {
		return "jdbc:postgresql://127.0.0.1:" + this.port + "/postgres?user=benchmark";
	}

	/** Stops the server normally, because a killed one leaves shared memory behind. */
	@Override
	public void close() {
		this.process.destroy();
		awaitEnd(this.process);
	}

}
