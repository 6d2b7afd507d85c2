package io.roster.databasetests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;

import javax.sql.DataSource;

import io.roster.fencing.FencedRow;
import io.roster.fencing.FencingGuard;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The check of a token does not wait for ever for an earlier holder, and finds its table
 * in another schema.
 */
class HangingHolderTests {

	private static final String STILL_OPEN = "an earlier holder's transaction is still open";

	/** A limit of a second or two has applied, and not that of 10 s. */
	private static final String SOON = ".*has given up after \\d s.*";

	private static final String TABLE = "billing.roster_fencing_token";

	private final FencingGuard guard = new FencingGuard(TABLE);

	@Test
	void nextHolderGivesUpUntilTheOldTransactionIsEnded() throws Exception {
		assertGivesUpUntilKilled(Database.Product.POSTGRESQL, "select pid", "select pg_terminate_backend(%d)",
				"show statement_timeout");
	}

	@Test
	@Tag("variant")
	void nextHolderGivesUpInMariaDb() throws Exception {
		assertGivesUpUntilKilled(Database.Product.MARIADB, "select id", "kill %d", "select @@max_statement_time");
	}

	private void assertGivesUpUntilKilled(Database.Product product, String runbookQuery, String kill, String setting)
			throws Exception {
		try (Database database = new Database(product); Connection old = database.connect()) {
			createTable(old);
			try (ConfigurableApplicationContext shop = run(database.url(), "roster.locks.fencing.table=" + TABLE)) {
				Shop.Methods methods = shop.getBean(Shop.Methods.class);
				JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
				this.guard.check(old, "counter-1", 1);
				old.commit();
				this.guard.check(old, "counter-1", 1);
				assertThatExceptionOfType(QueryTimeoutException.class).isThrownBy(() -> methods.fenced("1", (_) -> 1L))
					.withMessageContainingAll(STILL_OPEN, "counter-1", TABLE)
					.withMessageMatching(".*has given up after 1\\d s.*");

				Runnable fenced = () -> methods.fencedWithoutTransaction("1");
				JdbcTransactionManager plainJdbc = new JdbcTransactionManager(shop.getBean(DataSource.class));
				assertGivesUpAtTimeout(shop.getBean("transactionManager", PlatformTransactionManager.class), fenced);
				assertGivesUpAtTimeout(plainJdbc, fenced);
				FencedRow row = new FencedRow(TABLE, "resource", "last_token");
				assertGivesUpAtTimeout(plainJdbc,
						() -> jdbc.execute((ConnectionCallback<Boolean>) (next) -> row.check(next, "counter-1", 2)));

				long session = jdbc.query(findInRunbook(runbookQuery), (rows, _) -> rows.getLong(1)).getFirst();
				jdbc.execute(kill.formatted(session));
				String usual = jdbc.queryForObject(setting, String.class);
				methods.fenced("1", (_) -> {
					assertThat(jdbc.queryForObject(setting, String.class)).isEqualTo(usual);
					return 1L;
				});
				assertThat(jdbc.queryForObject("select max(last_token) from " + TABLE, Long.class)).isGreaterThan(2);
			}
			if (product == Database.Product.MARIADB) {
				assertGivesUpBehindACleanup(database.url());
				assertGivesUpBehindACleanup(database.url().replace("jdbc:mariadb:", "jdbc:mysql:"));
			}
		}
	}

	private static void assertGivesUpAtTimeout(PlatformTransactionManager manager, Runnable check) {
		TransactionTemplate transaction = new TransactionTemplate(manager);
		transaction.setTimeout(3);
		assertThatExceptionOfType(QueryTimeoutException.class)
			.isThrownBy(() -> transaction.executeWithoutResult((_) -> check.run()))
			.withMessageContaining(STILL_OPEN)
			.withMessageMatching(SOON);
	}

	/** The read of the floor has a prefix, and so has the timeout in MariaDB's driver. */
	private void assertGivesUpBehindACleanup(String url) throws SQLException {
		try (Connection cleaner = connect(url); Connection next = connect(url)) {
			this.guard.removeBelow(cleaner, 1);
			assertThatExceptionOfType(SQLTimeoutException.class)
				.isThrownBy(() -> this.guard.withMaxWait(Duration.ofSeconds(1)).check(next, "other", 5))
				.withMessageMatching(SOON);
		}
	}

	private static String findInRunbook(String start) throws IOException {
		return Files.readAllLines(Path.of("../../docs/how-to/operate.md"))
			.stream()
			.map(String::strip)
			.filter((line) -> line.startsWith(start))
			.findFirst()
			.orElseThrow()
			.replace("roster_fencing_token", TABLE);
	}

	@ParameterizedTest
	@CsvSource({ "jdbc:sqlite:%s/tokens.db?busy_timeout=60000, pragma busy_timeout, 60000",
			"jdbc:h2:%s/tokens;LOCK_TIMEOUT=500, select setting_value from information_schema.settings where setting_name = 'QUERY_TIMEOUT', 0" })
	void embeddedDatabaseGivesUpAndKeepsItsSettings(String url, String setting, long expected, @TempDir Path folder)
			throws SQLException {
		FencingGuard impatient = new FencingGuard().withMaxWait(Duration.ofSeconds(1));
		try (Connection old = connect(url.formatted(folder));
				Connection next = connect(url.formatted(folder));
				Statement statement = next.createStatement()) {
			statement.execute(FencingGuard.ddl(next));
			impatient.check(next, "bell", 1);
			next.commit();
			impatient.check(old, "bell", 2);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> impatient.check(next, "bell", 3))
				.withMessageContaining(STILL_OPEN)
				.withMessageMatching(SOON);
			try (ResultSet value = statement.executeQuery(setting)) {
				assertThat(value.next()).isTrue();
				assertThat(value.getLong(1)).isEqualTo(expected);
			}
		}
	}

	@Test
	void maxWaitMustBePositiveAndFitTheDriver() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.guard.withMaxWait(Duration.ZERO));
		assertThatIllegalArgumentException().isThrownBy(() -> this.guard.withMaxWait(Duration.ofDays(25)));
	}

	@Test
	void missingTableNamesTheSchemaAsACause() {
		try (ConfigurableApplicationContext shop = run("jdbc:h2:mem:without-tokens")) {
			assertThatExceptionOfType(InvalidDataAccessResourceUsageException.class)
				.isThrownBy(() -> shop.getBean(Shop.Methods.class).fenced("1", (_) -> 1L))
				.withMessageContainingAll("table roster_fencing_token", "another schema", "roster.locks.fencing.table");
		}
	}

	@Test
	void invalidNameOfTheTableFailsTheStart() {
		assertThatThrownBy(() -> run("jdbc:h2:mem:invalid-name", "roster.locks.fencing.table=my tokens"))
			.hasStackTraceContaining("not 'my tokens'. Set roster.locks.fencing.table");
	}

	private static ConfigurableApplicationContext run(String url) {
		return run(url, "roster.locks.fencing.table=roster_fencing_token");
	}

	private static ConfigurableApplicationContext run(String url, String table) {
		return Shop.run("roster.test.embedded=true", "spring.sql.init.mode=never", "spring.datasource.url=" + url,
				table);
	}

	private static void createTable(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute("create schema billing");
			statement.execute(FencingGuard.ddl(connection).replace("roster_fencing_token", TABLE));
			connection.commit();
		}
	}

	private static Connection connect(String url) throws SQLException {
		Connection connection = DriverManager.getConnection(url);
		connection.setAutoCommit(false);
		return connection;
	}

}
