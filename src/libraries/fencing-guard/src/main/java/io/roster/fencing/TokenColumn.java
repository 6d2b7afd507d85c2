package io.roster.fencing;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.OptionalLong;

import io.roster.fencing.dialect.Dialect;
import io.roster.fencing.dialect.ReadLock;

/**
 * The statements that read and raise the tokens of a table. The caller has checked the
 * names, which become part of the statements.
 */
record TokenColumn(Dialect dialect, String table, String keyColumn, String tokenColumn, WaitLimit limit) {

	private static final int MAX_ATTEMPTS = 5;

	/** Creates the statements of one call, which may wait for the given time from now. */
	TokenColumn(Dialect dialect, String table, String keyColumn, String tokenColumn, Duration maxWait) {
		this(dialect, table, keyColumn, tokenColumn, new WaitLimit(dialect, table, maxWait));
	}

	/**
	 * Checks and raises the token of a row, and locks the row. Begins with a write,
	 * because SQLite does not wait for another writer in a transaction that has read.
	 * @param resourceName the name of the resource in exception messages
	 * @return {@code true} if the token was accepted, {@code false} if the row does not
	 * exist
	 */
	boolean check(Connection connection, Object key, long token, String resourceName) throws SQLException {
		FencingTokens.requireNonNegative(token);
		FencedRow.requireTransaction(connection);
		ReadLock lock = this.dialect.updateLock();
		for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
			if (raise(connection, key, token)) {
				return true;
			}
			// Without the lock, MySQL would read the snapshot of the transaction.
			OptionalLong last = read(connection, key, lock);
			if (last.isEmpty()) {
				return false;
			}
			if (last.getAsLong() > token) {
				throw new StaleTokenException(resourceName, token, last.getAsLong());
			}
			if (last.getAsLong() == token && !lock.equals(ReadLock.NONE)) {
				// MySQL's driver can be set to count only the rows that have changed.
				return true;
			}
			// Between the two statements, the row was inserted or rolled back to a lower
			// token. Try again.
		}
		throw new SQLTransactionRollbackException(
				"the token of " + resourceName + " keeps changing: repeat the transaction", "40001");
	}

	/** Returns the token of a row, or empty if the row does not exist. */
	OptionalLong read(Connection connection, Object key, ReadLock lock) throws SQLException {
		try (PreparedStatement select = connection.prepareStatement(lock.prefix() + "select " + this.tokenColumn
				+ " from " + this.table + lock.tableHint() + " where " + this.keyColumn + " = ?" + lock.clause())) {
			select.setObject(1, key);
			return this.limit.execute(select, key, () -> {
				try (ResultSet rows = select.executeQuery()) {
					return rows.next() ? OptionalLong.of(rows.getLong(1)) : OptionalLong.empty();
				}
			});
		}
		catch (SQLException ex) {
			throw this.dialect.translate(ex);
		}
	}

	/** Returns {@code false} if the row does not exist, or has a greater token. */
	boolean raise(Connection connection, Object key, long token) throws SQLException {
		try (PreparedStatement update = connection.prepareStatement("update " + this.table + " set " + this.tokenColumn
				+ " = ? where " + this.keyColumn + " = ? and " + this.tokenColumn + " <= ?")) {
			update.setLong(1, token);
			update.setObject(2, key);
			update.setLong(3, token);
			return this.limit.execute(update, key, update::executeUpdate) > 0;
		}
		catch (SQLException ex) {
			throw this.dialect.translate(ex);
		}
	}

}
