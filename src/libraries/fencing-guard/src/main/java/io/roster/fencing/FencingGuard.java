package io.roster.fencing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Checks fencing tokens in a table of its own. Use it for resources that have no row for
 * a token; for others, see {@link FencedRow}. Check the token in the transaction that
 * writes:
 *
 * <pre>{@code
 * connection.setAutoCommit(false);
 * guard.check(connection, "bike-7", lock.fencingToken());
 * // write what the lock bike-7 protects
 * connection.commit();
 * }</pre>
 *
 * The check locks the row of the resource until the transaction ends. So a write with a
 * lower token never commits after a write with a greater token. It either commits first,
 * or is rejected.
 * <p>
 * Create the table {@code roster_fencing_token} with the statement from
 * {@link #ddl(Connection)}, or use another table with the same columns. For databases and
 * isolation levels, see {@link FencedRow}.
 * <p>
 * Immutable, and safe for use by several threads.
 */
public final class FencingGuard {

	private static final String TABLE = "roster_fencing_token";

	/**
	 * The SQLSTATEs that mean that another transaction has inserted the row. Some
	 * databases report only the general violation of a constraint.
	 */
	private static final Set<String> UNIQUE_VIOLATIONS = Set.of("23505", "23000");

	private static final int MAX_ATTEMPTS = 5;

	/**
	 * The key of the row that stores the floor, which is the lowest token with which a
	 * new row may be created.
	 */
	private static final String FLOOR_KEY = "";

	private final FencedRow row;

	/**
	 * Creates a guard that uses the table {@code roster_fencing_token}.
	 */
	public FencingGuard() {
		this(TABLE);
	}

	/**
	 * Creates a guard that uses another table with the columns {@code resource} and
	 * {@code last_token}.
	 * @param table the name of the table, with its schema if necessary
	 * @throws IllegalArgumentException if the name is not a plain SQL name
	 */
	public FencingGuard(String table) {
		this.row = new FencedRow(table, "resource", "last_token");
	}

	/**
	 * Returns the statement that creates the table if it does not exist. The same
	 * statement is on the class path, as {@code io/roster/fencing/schema.sql}.
	 * @return SQL for H2 and PostgreSQL
	 */
	public static String ddl() {
		return readScript("schema.sql");
	}

	/**
	 * Returns the statement that creates the table, in the dialect of the given database.
	 * The statement for MySQL and MariaDB is also on the class path, as
	 * {@code io/roster/fencing/schema-mysql.sql}.
	 * @param connection any connection to the database
	 * @return the SQL statement
	 * @throws SQLException if the database reports an error
	 */
	public static String ddl(Connection connection) throws SQLException {
		if (MySqlDialect.appliesTo(connection)) {
			return readScript("schema-mysql.sql");
		}
		return ddl();
	}

	private static String readScript(String name) {
		try (InputStream script = Objects.requireNonNull(FencingGuard.class.getResourceAsStream(name))) {
			return new String(script.readAllBytes(), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Checks the token of a writer, and raises the token of the resource. Inserts the row
	 * of the resource if it is missing. Call this method in the transaction that writes,
	 * before the write.
	 * <p>
	 * Blocks while another transaction has checked the same resource and has not ended,
	 * or until the lock timeout of the database.
	 * @param connection a connection with an open transaction. This method does not
	 * commit or close, and undoes none of your statements
	 * @param resource the name of the protected resource, 1 to 255 characters, for
	 * example the name of its lock
	 * @param token the fencing token of the writer. A token equal to the last one is
	 * accepted, so a holder can write several times
	 * @throws StaleTokenException if the resource has accepted a greater token, or if
	 * {@link #removeBelow} was called with a greater token. Roll back the transaction
	 * @throws IllegalStateException if the connection is in auto-commit mode, because the
	 * check would then end before the write
	 * @throws IllegalArgumentException if the name is empty or the token is negative
	 * @throws SQLException if the database reports an error, or if another transaction
	 * has changed the row in conflict with this one (SQLSTATE 40001). The database may
	 * then have rolled back already: roll back, and repeat the whole transaction
	 */
	public void check(Connection connection, String resource, long token) throws SQLException {
		if (FLOOR_KEY.equals(resource)) {
			throw new IllegalArgumentException("the name of the resource must not be empty");
		}
		checkAndRaise(connection, resource, token);
	}

	private void checkAndRaise(Connection connection, String resource, long token) throws SQLException {
		if (MySqlDialect.appliesTo(connection)) {
			MySqlDialect.raise(connection, this.row.table(), resource, token);
			rejectStaleToken(connection, resource, token, MySqlDialect.SHARE_LOCK,
					MySqlDialect.ignoringSnapshot(connection));
			return;
		}
		for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
			if (this.row.check(connection, resource, token, resource)) {
				return;
			}
			if (tryInsert(connection, resource, token)) {
				rejectStaleToken(connection, resource, token, "", "");
				return;
			}
		}
		throw new SQLTransactionRollbackException(
				"the row of " + resource + " in " + this.row.table() + " keeps changing: repeat the transaction",
				"40001");
	}

	/**
	 * Checks that the current transaction sees the changes committed by the last writer
	 * of a resource. Call this method before {@link #check} if the transaction began
	 * before the lock was acquired. Locks the row of the resource, and blocks in the same
	 * way as {@code check}. A missing row is inserted with the token 0.
	 * <p>
	 * This method has an effect only on MySQL and MariaDB. On PostgreSQL, {@code check}
	 * itself fails if the snapshot is outdated.
	 * @param connection a connection with an open transaction
	 * @param resource the name of the protected resource
	 * @throws SQLException if the database reports an error, or if the snapshot is
	 * outdated (SQLSTATE 40001). The database may then have rolled back already: roll
	 * back, and repeat the whole transaction
	 */
	public void requireCurrentSnapshot(Connection connection, String resource) throws SQLException {
		if (MySqlDialect.appliesTo(connection)) {
			// Locks the row and leaves it unchanged, so a plain read shows the snapshot.
			MySqlDialect.raise(connection, this.row.table(), resource, 0);
			OptionalLong snapshotToken = lastToken(connection, resource);
			OptionalLong currentToken = this.row.lastToken(connection, resource, "", MySqlDialect.SHARE_LOCK);
			if (!snapshotToken.equals(currentToken)) {
				throw new SQLTransactionRollbackException(resource + " was written after the snapshot", "40001");
			}
		}
	}

	/**
	 * Reads the floor after the row is locked, so that a removal of the row cannot go
	 * unnoticed. If the table has no floor yet, the opposite order would also take a gap
	 * lock in MySQL, and two first writes would deadlock.
	 */
	private void rejectStaleToken(Connection connection, String resource, long token, String lockClause,
			String floorPrefix) throws SQLException {
		// With a single query for both keys, MySQL would scan a small table and lock all
		// of its rows.
		long last = this.row.lastToken(connection, resource, "", lockClause).orElse(0);
		if (last > token) {
			throw new StaleTokenException(resource, token, last);
		}
		long floor = this.row.lastToken(connection, FLOOR_KEY, floorPrefix, lockClause).orElse(0);
		if (floor > token) {
			throw StaleTokenException.writeBelowFloor(resource, token, floor);
		}
	}

	/**
	 * Deletes the rows of the resources that were last written with a lower token. From
	 * then on, all resources reject lower tokens, so that a stale holder cannot make its
	 * row again. Never delete rows in another way.
	 * <p>
	 * Call this method in a transaction of its own, and commit at once. On MySQL and
	 * MariaDB, it waits for the open transactions that have checked a token, and new
	 * checks wait until its transaction ends. It leaves the rows that those checks have
	 * locked. With MariaDB's {@code innodb_snapshot_isolation}, a check fails with the
	 * SQLSTATE 40001 if the row of its own resource was deleted after its snapshot.
	 * @param connection a connection with an open transaction
	 * @param token a token that is older than every lock that is still held, such as the
	 * greatest token of a month ago
	 * @return the number of deleted rows
	 * @throws StaleTokenException if an earlier call had a greater token
	 * @throws IllegalArgumentException if no resource has accepted this token or a
	 * greater one: the call would stop all writes
	 * @throws SQLFeatureNotSupportedException if the database treats an empty string as
	 * null, as H2 does in its Oracle mode
	 * @throws SQLException if the database reports an error, or a conflict with other
	 * transactions (SQLSTATE 40001): repeat the transaction
	 */
	public int removeBelow(Connection connection, long token) throws SQLException {
		boolean isMySql = MySqlDialect.appliesTo(connection);
		if (isMySql) {
			// Locks the floor before the first read. With snapshot isolation, MariaDB
			// would otherwise report a conflict with each writer that commits meanwhile.
			MySqlDialect.raise(connection, this.row.table(), FLOOR_KEY, 0);
		}
		try (Statement statement = connection.createStatement()) {
			requireAccepted(statement, token);
			requireEmptyStrings(statement);
			raiseFloor(connection, token);
			if (isMySql && MySqlDialect.isKeyedByResource(statement, this.row.table())) {
				// A writer locks its row, and then waits for the floor. Waiting for that
				// row would be a deadlock.
				return MySqlDialect.deleteUnlockedRows(statement, this.row.table(), token);
			}
			return statement.executeUpdate("delete from " + this.row.table() + " where last_token < " + token);
		}
		catch (SQLException ex) {
			throw MySqlDialect.translate(ex);
		}
	}

	private void requireAccepted(Statement statement, long token) throws SQLException {
		try (ResultSet greatest = statement.executeQuery("select max(last_token) from " + this.row.table())) {
			if (!greatest.next() || greatest.getLong(1) < token) {
				throw new IllegalArgumentException("no resource has accepted the token " + token + " or a greater one");
			}
		}
	}

	private static void requireEmptyStrings(Statement statement) throws SQLException {
		try (ResultSet empty = statement.executeQuery("select ''")) {
			if (empty.next() && empty.getString(1) == null) {
				throw new SQLFeatureNotSupportedException(
						"removeBelow stores its token under an empty name, which this "
								+ "database treats as null (as H2 does with MODE=Oracle): use another mode, or keep the rows",
						"0A000");
			}
		}
	}

	private void raiseFloor(Connection connection, long token) throws SQLException {
		try {
			checkAndRaise(connection, FLOOR_KEY, token);
		}
		catch (StaleTokenException ex) {
			throw StaleTokenException.removalBelowFloor(token, ex.lastToken());
		}
	}

	/**
	 * Returns the greatest token that the resource has accepted. Use it for information
	 * only: to protect a write, call {@link #check}.
	 * @param connection any connection
	 * @param resource the name of the protected resource
	 * @return the token, or empty if the resource has no row, because it was never
	 * checked or {@link #removeBelow} has deleted the row
	 * @throws SQLException if the database reports an error
	 */
	public OptionalLong lastToken(Connection connection, String resource) throws SQLException {
		return this.row.lastToken(connection, resource);
	}

	/**
	 * Returns {@code false} if another transaction has already inserted the row. In
	 * PostgreSQL and its relatives, a failed insert would end the whole transaction.
	 */
	private boolean tryInsert(Connection connection, String resource, long token) throws SQLException {
		Optional<Savepoint> before = trySavepoint(connection);
		if (before.isEmpty() && connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
			// Only a fallback, because tables with rules or deferrable keys reject it.
			return insert(connection, resource, token, " on conflict do nothing");
		}
		try {
			insert(connection, resource, token, "");
		}
		catch (SQLException ex) {
			if (before.isPresent()) {
				connection.rollback(before.get());
			}
			if (UNIQUE_VIOLATIONS.contains(String.valueOf(ex.getSQLState()))) {
				return false;
			}
			throw ex;
		}
		if (before.isPresent()) {
			connection.releaseSavepoint(before.get());
		}
		return true;
	}

	private boolean insert(Connection connection, String resource, long token, String clause) throws SQLException {
		try (PreparedStatement insert = connection
			.prepareStatement("insert into " + this.row.table() + " (resource, last_token) values (?, ?)" + clause)) {
			insert.setString(1, resource);
			insert.setLong(2, token);
			return insert.executeUpdate() > 0;
		}
	}

	private static Optional<Savepoint> trySavepoint(Connection connection) {
		try {
			return Optional.of(connection.setSavepoint());
		}
		catch (SQLException ex) {
			// JDBC forbids savepoints in a JTA transaction. The insert reports other
			// faults.
			return Optional.empty();
		}
	}

}
