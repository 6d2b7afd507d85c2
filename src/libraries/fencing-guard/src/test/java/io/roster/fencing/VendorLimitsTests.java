package io.roster.fencing;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import io.roster.fencing.dialect.Dialect;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The guard keeps to the documented limits of Oracle and SQL Server. H2 runs under their
 * names here, so these tests prove nothing about the locks of those databases.
 */
class VendorLimitsTests {

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID();

	private final FencingGuard guard = new FencingGuard();

	private final List<String> statements = new ArrayList<>();

	private boolean abortsAtInsert;

	private boolean losesRaceAtInsert;

	private boolean hasTransaction = true;

	@Test
	void oracleGetsAQuotedColumnAndRefusesRemovals() throws SQLException {
		try (Connection connection = connectAs("Oracle"); Statement statement = connection.createStatement()) {
			statement.execute("set mode Oracle");
			statement.execute(FencingGuard.ddl(connection));
			checkAFirstAndAStaleToken(connection);
			assertThat(this.statements).isNotEmpty().allMatch((sql) -> sql.contains("\"RESOURCE\""));
			assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
				.isThrownBy(() -> this.guard.removeBelow(connection, 9))
				.withMessageContaining("Oracle treats as null");
		}
	}

	@Test
	void sqlServerGetsHintsInsteadOfForUpdate() throws SQLException {
		try (Connection connection = connectAs("Microsoft SQL Server");
				Statement statement = connection.createStatement()) {
			statement.execute(FencingGuard.ddl());
			checkAFirstAndAStaleToken(connection);
			assertThat(this.statements).noneMatch((sql) -> sql.contains("for update"))
				.contains("select last_token from roster_fencing_token with (updlock, rowlock) where resource = ?");
		}
	}

	@Test
	void aCheckDoesNotContinueAfterADuplicateKeyHasEndedTheTransaction() throws SQLException {
		try (Connection connection = connectAs("Microsoft SQL Server");
				Statement statement = connection.createStatement()) {
			statement.execute(FencingGuard.ddl());
			this.abortsAtInsert = true;
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> this.guard.check(connection, "bike", 9))
				.withMessageContaining("has inserted the same row")
				.matches(Dialect.SQL_SERVER::hasRolledBack);
		}
	}

	@Test
	void aCheckContinuesAfterADuplicateKeyThatHasLeftTheTransactionOpen() throws SQLException {
		try (Connection connection = connectAs("Microsoft SQL Server");
				Statement statement = connection.createStatement()) {
			statement.execute(FencingGuard.ddl());
			this.losesRaceAtInsert = true;
			this.guard.check(connection, "bike", 9);
			assertThat(this.guard.lastToken(connection, "bike")).hasValue(9);
		}
	}

	@ParameterizedTest
	@CsvSource({ "ORACLE, 72000, 8177, 40001", "ORACLE, 61000, 60, 40001", "SQL_SERVER, S0005, 3960, 40001",
			"ORACLE, 42000, 942, 42000", "STANDARD, 72000, 8177, 72000" })
	void onlyConflictsBecomeSerializationFailures(Dialect dialect, String state, int code, String expected) {
		assertThat(dialect.translate(new SQLException("failed", state, code)).getSQLState()).isEqualTo(expected);
	}

	private void checkAFirstAndAStaleToken(Connection connection) throws SQLException {
		this.guard.check(connection, "bike", 9);
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> this.guard.check(connection, "bike", 8));
		assertThat(this.guard.lastToken(connection, "bike")).hasValue(9);
	}

	private Connection connectAs(String product) throws SQLException {
		Connection real = DriverManager.getConnection(this.url);
		real.setAutoCommit(false);
		return proxy(Connection.class, (proxy, method, arguments) -> {
			try {
				return switch (method.getName()) {
					case "getMetaData" -> proxy(DatabaseMetaData.class, (metadata, question, none) -> product);
					case "releaseSavepoint" -> throw new SQLFeatureNotSupportedException("releaseSavepoint");
					// SQL Server's driver does nothing if no transaction is open.
					case "rollback" -> this.hasTransaction ? method.invoke(real, arguments) : null;
					case "prepareStatement" -> prepare(real, (String) arguments[0]);
					default -> method.invoke(real, arguments);
				};
			}
			catch (InvocationTargetException ex) {
				throw ex.getTargetException();
			}
		});
	}

	private Statement prepare(Connection real, String sql) throws SQLException {
		this.statements.add(sql);
		if (this.abortsAtInsert && sql.startsWith("insert")) {
			real.rollback();
			this.hasTransaction = false;
			throw new SQLException("duplicate key", "23000", 2627);
		}
		if (this.losesRaceAtInsert && sql.startsWith("insert")) {
			try (Connection other = DriverManager.getConnection(this.url); Statement rival = other.createStatement()) {
				rival.execute("insert into roster_fencing_token (resource, last_token) values ('bike', 8)");
			}
			throw new SQLException("duplicate key", "23000", 2627);
		}
		if (sql.equals("select @@trancount")) {
			return real.prepareStatement(this.hasTransaction ? "select 1" : "select 0");
		}
		return real.prepareStatement(sql.replaceAll(" with \\(.*?\\)", ""));
	}

	private static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type
			.cast(Proxy.newProxyInstance(VendorLimitsTests.class.getClassLoader(), new Class<?>[] { type }, handler));
	}

}
