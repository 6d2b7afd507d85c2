package io.roster.fencing;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.OptionalLong;
import java.util.regex.Pattern;

import io.roster.fencing.dialect.Dialect;
import io.roster.fencing.dialect.ReadLock;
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
 * For H2, PostgreSQL, MySQL, MariaDB, SQLite, HSQLDB and Derby, and, by their
 * documentation only, Oracle and SQL Server, each with its default isolation level. With
 * a stricter level, the database can reject one of two concurrent writes with the
 * SQLSTATE 40001. This write then has no effect. MariaDB does so at its default level if
 * {@code innodb_snapshot_isolation} is on, also for a stale token. Its error 1020 is
 * reported with the SQLSTATE 40001, as is {@code SQLITE_BUSY}.
 * <p>
 * Immutable, and safe for use by several threads.
 *
 * @param table the name of the table, with its schema if necessary
 * @param keyColumn the column that identifies a row
 * @param tokenColumn the column for the greatest token: a {@code bigint}, not null, at
 * first 0
 */
public record FencedRow(String table, String keyColumn, String tokenColumn) {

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

	static void requireSqlName(String parameterName, String name) {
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
	 * Blocks while another transaction holds the row, and gives up as
	 * {@link FencingGuard#check} does.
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
		boolean exists = tokens(connection).check(connection, key, token, this.table + " " + key);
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
				tokens(connection).raise(connection, key, token);
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException("the token of " + this.table + " " + key + " could not be written", ex);
		}
	}

	/**
	 * Returns the greatest token that the row has accepted.
	 * @param connection any connection
	 * @param key the value of the key column
	 * @return the token, or empty if the row does not exist
	 * @throws SQLException if the database reports an error
	 */
	public OptionalLong lastToken(Connection connection, Object key) throws SQLException {
		return tokens(connection).read(connection, key, ReadLock.NONE);
	}

	private TokenColumn tokens(Connection connection) throws SQLException {
		return new TokenColumn(Dialect.of(connection), this.table, this.keyColumn, this.tokenColumn, WaitLimit.DEFAULT);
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
