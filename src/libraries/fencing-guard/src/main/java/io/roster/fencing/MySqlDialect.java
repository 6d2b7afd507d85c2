package io.roster.fencing;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;

/**
 * The statements and errors that are specific to MySQL and MariaDB. A server runs the SQL
 * in a comment such as {@code /*M!100600} only if it has at least that version.
 */
final class MySqlDialect {

	static final String SHARE_LOCK = " lock in share mode";

	private static final String SKIP_LOCKED = " for update /*!80001 skip locked */ /*M!100600 skip locked */";

	/** MariaDB's {@code ER_CHECKREAD}, which has only the general SQLSTATE HY000. */
	private static final int RECORD_CHANGED = 1020;

	private MySqlDialect() {
	}

	static boolean appliesTo(Connection connection) throws SQLException {
		String product = connection.getMetaData().getDatabaseProductName();
		return product.equals("MySQL") || product.equals("MariaDB");
	}

	/**
	 * Returns a serialization failure for a conflict that MariaDB reports with
	 * {@code innodb_snapshot_isolation}, and any other exception unchanged.
	 */
	static SQLException translate(SQLException ex) {
		if (ex.getErrorCode() == RECORD_CHANGED && "HY000".equals(ex.getSQLState())) {
			return new SQLTransactionRollbackException(
					"a row was written after the snapshot: roll back, and repeat the whole transaction ("
							+ ex.getMessage() + ")",
					"40001", RECORD_CHANGED, ex);
		}
		return ex;
	}

	/**
	 * Locks a row, and raises its token. A plain update of a missing row would take a gap
	 * lock, so two first writes in the same gap would deadlock. An insert locks only its
	 * own row.
	 */
	static void raise(Connection connection, String table, String resource, long token) throws SQLException {
		FencingTokens.requireNonNegative(token);
		FencedRow.requireTransaction(connection);
		try (PreparedStatement raise = connection.prepareStatement("insert into " + table
				+ " (resource, last_token) values (?, ?) on duplicate key update last_token = greatest(last_token, ?)")) {
			raise.setString(1, resource);
			raise.setLong(2, token);
			raise.setLong(3, token);
			raise.executeUpdate();
		}
		catch (SQLException ex) {
			throw translate(ex);
		}
	}

	/**
	 * Returns the prefix with which a locking read accepts a row that is newer than the
	 * snapshot. The prefix affects only its own statement.
	 */
	static String ignoringSnapshot(Connection connection) throws SQLException {
		DatabaseMetaData server = connection.getMetaData();
		// Each long-term series of MariaDB got the variable in a patch release.
		String since = switch (server.getDatabaseMajorVersion() + "." + server.getDatabaseMinorVersion()) {
			case "10.6" -> "100618";
			case "10.11" -> "101108";
			default -> "110402";
		};
		return "/*M!" + since + " set statement innodb_snapshot_isolation = off for */ ";
	}

	static boolean isKeyedByResource(Statement statement, String table) throws SQLException {
		try (ResultSet key = statement.executeQuery("show index from " + table
				+ " where key_name = 'PRIMARY' and seq_in_index = 1 and column_name = 'resource'")) {
			return key.next();
		}
	}

	/**
	 * Returns a statement that deletes the rows with lower tokens, and waits for no row.
	 * The limit makes the server run the inner query on its own. The join order and the
	 * index keep the outer query from scanning the rows that the inner one has skipped.
	 */
	static String deleteUnlockedRows(String table, long token) {
		String unlocked = "select resource from " + table + " where last_token < " + token + " limit " + Long.MAX_VALUE
				+ SKIP_LOCKED;
		return "delete " + table + " from (" + unlocked + ") unlocked straight_join " + table
				+ " force index (primary) on " + table + ".resource = unlocked.resource";
	}

}
