package io.roster.fencing;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.OptionalLong;
import java.util.regex.Pattern;

import io.roster.fencing.spring.JpaDetector;
import io.roster.fencing.spring.JpaTransactions;

/**
 * Checks fencing tokens in the protected row itself. The row has a column for the
 * greatest token with which it was written. {@link #check} raises this token by one
 * statement:
 *
 * <pre>{@code
 * update account set last_token = ? where id = ? and last_token <= ?
 * }</pre>
 *
 * This locks the row until the transaction of the caller ends. So if two processes write,
 * the second one sees what the first one has committed.
 * <p>
 * If your program updates the row anyway, add the same condition to your own statement.
 * Then you need this class only to find out why no row was updated.
 * <p>
 * With JPA, do not map the column of the token, or map it with {@code updatable = false}.
 * Otherwise JPA writes the old token back with the entity. In a transaction of Spring,
 * this class then raises the token again before the commit.
 * <p>
 * For H2, PostgreSQL, MySQL and MariaDB, each with its default isolation level. With a
 * stricter level, the database can reject one of two concurrent writes with the SQLSTATE
 * 40001. This write then has no effect. MariaDB does so at its default level if
 * {@code innodb_snapshot_isolation} is on, also for a stale token. Its error 1020 is
 * reported with the SQLSTATE 40001.
 * <p>
 * Immutable, and safe for use by several threads.
 *
 * @param table the name of the table, with its schema if necessary
 * @param keyColumn the column that identifies a row
 * @param tokenColumn the column for the greatest token: a {@code bigint}, not null, at
 * first 0
 */
public record FencedRow(String table, String keyColumn, String tokenColumn) {

	private static final int MAX_ATTEMPTS = 5;

	private static final String SERIALIZATION_FAILURE = "40001";

	private static final Pattern SQL_NAME = Pattern.compile("[A-Za-z_]\\w*(\\.[A-Za-z_]\\w*)?");

	private static final boolean HAS_SPRING_JPA = JpaDetector.isPresent();

	/**
	 * Checks the names, because they become part of SQL statements.
	 * @throws IllegalArgumentException if a name is not a plain SQL name
	 */
	public FencedRow {
		requireSqlName("table", table);
		requireSqlName("keyColumn", keyColumn);
		requireSqlName("tokenColumn", tokenColumn);
	}

	private static void requireSqlName(String parameterName, String name) {
		if (!SQL_NAME.matcher(name).matches()) {
			throw new IllegalArgumentException(parameterName + " must be a plain SQL name, not '" + name + "'");
		}
	}

	/**
	 * Checks the token of a writer, and raises the token of the row. Call this method in
	 * the transaction that writes, before the write. When this transaction has committed,
	 * the row rejects lower tokens. In a Spring-managed JPA transaction, an accepted
	 * token is written again just before the commit, after JPA has flushed its entities.
	 * <p>
	 * Blocks while another transaction holds the row, or until the lock timeout of the
	 * database.
	 * @param connection a connection with an open transaction. This method does not
	 * commit, roll back or close
	 * @param key the value of the key column
	 * @param token the fencing token of the writer. A token equal to the last one is
	 * accepted, so a holder can write several times
	 * @return {@code true} if the token was accepted, {@code false} if the row does not
	 * exist
	 * @throws StaleTokenException if the row has accepted a greater token. Roll back the
	 * transaction
	 * @throws IllegalStateException if the connection is in auto-commit mode, because the
	 * check would then end before the write
	 * @throws IllegalArgumentException if the token is negative
	 * @throws SQLException if the database reports an error, or if another transaction
	 * has changed the row in conflict with this one (SQLSTATE 40001). The database may
	 * then have rolled back already: roll back, and repeat the whole transaction
	 */
	public boolean check(Connection connection, Object key, long token) throws SQLException {
		boolean exists = check(connection, key, token, this.table + " " + key);
		if (exists && HAS_SPRING_JPA) {
			JpaTransactions.afterLastFlush(() -> restoreToken(connection, key, token));
		}
		return exists;
	}

	/**
	 * Runs after JPA's last flush. The row is locked, so no other transaction has seen
	 * the old token that JPA may have written back.
	 */
	private void restoreToken(Connection connection, Object key, long token) {
		try {
			if (!connection.isClosed() && !connection.getAutoCommit()) {
				raiseToken(connection, key, token);
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException("the token of " + this.table + " " + key + " could not be written", ex);
		}
	}

	/**
	 * Checks and raises the token like {@link #check(Connection, Object, long)}, but does
	 * not raise it again after JPA's last flush.
	 * @param resourceName the name of the resource in exception messages
	 * @return {@code true} if the token was accepted, {@code false} if the row does not
	 * exist
	 */
	boolean check(Connection connection, Object key, long token, String resourceName) throws SQLException {
		FencingTokens.requireNonNegative(token);
		requireTransaction(connection);
		for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
			if (raiseToken(connection, key, token)) {
				return true;
			}
			// Without the lock, MySQL would read the snapshot of the transaction.
			OptionalLong last = lastToken(connection, key, "", " for update");
			if (last.isEmpty()) {
				return false;
			}
			if (last.getAsLong() > token) {
				throw new StaleTokenException(resourceName, token, last.getAsLong());
			}
			if (last.getAsLong() == token) {
				// MySQL's driver can be set to count only the rows that have changed.
				return true;
			}
			// Between the two statements, the row was inserted or rolled back to a lower
			// token. Try again.
		}
		throw new SQLTransactionRollbackException(
				"the token of " + resourceName + " keeps changing: repeat the transaction", SERIALIZATION_FAILURE);
	}

	/**
	 * Returns the greatest token that the row has accepted.
	 * @param connection any connection
	 * @param key the value of the key column
	 * @return the token, or empty if the row does not exist
	 * @throws SQLException if the database reports an error
	 */
	public OptionalLong lastToken(Connection connection, Object key) throws SQLException {
		return lastToken(connection, key, "", "");
	}

	/**
	 * Reads the token of a row, optionally locking the row.
	 * @param prefix the SQL to put before the query, or an empty string
	 * @param lockClause the SQL locking clause to append to the query, or an empty string
	 * @return the token, or empty if the row does not exist
	 */
	OptionalLong lastToken(Connection connection, Object key, String prefix, String lockClause) throws SQLException {
		try (PreparedStatement select = connection.prepareStatement(prefix + "select " + this.tokenColumn + " from "
				+ this.table + " where " + this.keyColumn + " = ?" + lockClause)) {
			select.setObject(1, key);
			try (ResultSet rows = select.executeQuery()) {
				if (!rows.next()) {
					return OptionalLong.empty();
				}
				return OptionalLong.of(rows.getLong(1));
			}
		}
		catch (SQLException ex) {
			throw MySqlDialect.translate(ex);
		}
	}

	private boolean raiseToken(Connection connection, Object key, long token) throws SQLException {
		try (PreparedStatement update = connection.prepareStatement("update " + this.table + " set " + this.tokenColumn
				+ " = ? where " + this.keyColumn + " = ? and " + this.tokenColumn + " <= ?")) {
			update.setLong(1, token);
			update.setObject(2, key);
			update.setLong(3, token);
			return update.executeUpdate() > 0;
		}
		catch (SQLException ex) {
			throw MySqlDialect.translate(ex);
		}
	}

	/**
	 * Throws an {@link IllegalStateException} if the connection is in auto-commit mode.
	 */
	static void requireTransaction(Connection connection) throws SQLException {
		if (connection.getAutoCommit()) {
			throw new IllegalStateException("the connection is in auto-commit mode, but the token must be checked "
					+ "in the transaction that writes: call setAutoCommit(false) first");
		}
	}

}
