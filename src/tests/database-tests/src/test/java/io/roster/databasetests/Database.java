package io.roster.databasetests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.roster.ensemble.FreePorts;
import org.jspecify.annotations.Nullable;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A database server on a loopback port, with its data in a temporary folder. A test is
 * skipped if its server is not installed.
 */
public final class Database implements AutoCloseable {

	private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

	private final Path folder = Files.createTempDirectory("database");

	private final Path log = this.folder.resolve("log");

	private final String url;

	private final @Nullable Process server;

	public Database(Product product) throws IOException {
		int port = FreePorts.next();
		Files.setPosixFilePermissions(this.folder, PosixFilePermissions.fromString("rwxrwxrwx"));
		this.url = product.url.formatted(port);
		this.server = switch (product) {
			case H2 -> null;
			case POSTGRESQL -> postgresql(port);
			case MARIADB -> {
				Files.createDirectory(Path.of(data()));
				yield mysql(installed("/usr/sbin/mariadbd"), port, "--skip-grant-tables");
			}
			case MYSQL -> {
				List<String> program = installed(System.getProperty("mysql.program", ""));
				finish(start(program, "--initialize-insecure"));
				yield mysql(program, port, "--mysqlx=OFF");
			}
		};
		await().atMost(Duration.ofMinutes(2)).failFast(this::assertNotEnded).ignoreExceptions().until(() -> {
			connect().close();
			return true;
		});
	}

	private void assertNotEnded() throws IOException {
		if (this.server != null) {
			assertThat(this.server.isAlive()).as(log()).isTrue();
		}
	}

	private Process postgresql(int port) throws IOException {
		Path versions = Path.of("/usr/lib/postgresql");
		assumeTrue(Files.isDirectory(versions), "PostgreSQL is installed");
		Path programs;
		try (Stream<Path> all = Files.list(versions)) {
			programs = all.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
		}
		// PostgreSQL refuses to run as root.
		List<String> user = IS_ROOT ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")
				: List.of();
		finish(start(user, programs.resolve("initdb").toString(), "-D", data(), "-U", "test", "-A", "trust", "-E",
				"UTF8", "--no-locale", "--no-sync"));
		return start(user, programs.resolve("postgres").toString(), "-D", data(), "-h", "127.0.0.1", "-p", "" + port,
				"-k", data(), "-F");
	}

	private List<String> installed(String mysql) {
		assumeTrue(Files.isRegularFile(Path.of(mysql)), "the server is installed");
		return List.of(mysql, "--no-defaults", "--datadir=" + data(), "--user=" + System.getProperty("user.name"));
	}

	private Process mysql(List<String> program, int port, String option) throws IOException {
		return start(program, option, "--bind-address=127.0.0.1", "--port=" + port,
				"--socket=" + this.folder.resolve("socket"), "--innodb-flush-log-at-trx-commit=0", "--skip-log-bin");
	}

	private String data() {
		return this.folder.resolve("data").toString();
	}

	private Process start(List<String> first, String... rest) throws IOException {
		return new ProcessBuilder(Stream.concat(first.stream(), Stream.of(rest)).toList())
			.directory(this.folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.log.toFile())
			.start();
	}

	private void finish(Process process) throws IOException {
		assertThat(process.onExit().join().exitValue()).as(Files.readString(this.log)).isZero();
	}

	public String url() {
		return this.url;
	}

	String log() throws IOException {
		return Files.readString(this.log);
	}

	/** Opens a connection, in a transaction. */
	Connection connect() throws SQLException {
		Connection connection = DriverManager.getConnection(this.url);
		connection.setAutoCommit(false);
		return connection;
	}

	@Override
	public void close() throws IOException {
		if (this.server != null) {
			this.server.destroy();
			this.server.onExit()
				.completeOnTimeout(this.server, 20, TimeUnit.SECONDS)
				.join()
				.destroyForcibly()
				.onExit()
				.join();
		}
		FileSystemUtils.deleteRecursively(this.folder);
	}

	public enum Product {

		H2("jdbc:h2:mem:test%d;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000"),

		POSTGRESQL("jdbc:postgresql://127.0.0.1:%d/postgres?user=test"),

		MARIADB("jdbc:mariadb://127.0.0.1:%d/shop?user=root&createDatabaseIfNotExist=true"),

		/** Its driver counts only changed rows here, which is not the default. */
		MYSQL("jdbc:mysql://127.0.0.1:%d/shop?user=root&createDatabaseIfNotExist=true&useAffectedRows=true");

		private final String url;

		Product(String url) {
			this.url = url;
		}

	}

}
