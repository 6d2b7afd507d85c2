package io.roster.locks.spring.withlock.fence;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

import io.roster.locks.spring.withlock.method.LockedMethod;
import io.roster.locks.spring.withlock.method.Warnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.datasource.ConnectionHolder;

/**
 * Checks the database snapshot of a transaction that began before an unfenced method was
 * granted its lock. Without fencing, there is no row that reveals whether another holder
 * has written since the snapshot was taken.
 */
public final class UnfencedSnapshots {

	private static final Logger log = LoggerFactory.getLogger(UnfencedSnapshots.class);

	private static final String PROBLEM = " runs in a transaction whose snapshot may be older than the lock. "
			+ "Take the lock before the transaction begins, use READ_COMMITTED, or set fenced = true";

	private static final Map<LockedMethod, Boolean> WARNED_METHODS = Collections.synchronizedMap(new WeakHashMap<>());

	private UnfencedSnapshots() {
	}

	/**
	 * Checks each JDBC connection among the resources of a transaction.
	 * @param failOnSnapshot {@code true} to fail if the transaction may already have a
	 * snapshot, without checking its isolation level, or {@code false} to warn, once per
	 * method, if the isolation level is {@code REPEATABLE_READ} or higher
	 * @throws IllegalStateException if the transaction is rejected
	 */
	public static void check(List<Object> resources, boolean failOnSnapshot, LockedMethod method) {
		for (Object resource : resources) {
			if (resource instanceof ConnectionHolder holder && holder.getConnectionHandle() != null) {
				if (failOnSnapshot) {
					requireNoSnapshot(holder.getConnection(), method);
				}
				else if (!WARNED_METHODS.containsKey(method)) {
					Warnings.check(() -> warnOfSnapshot(holder.getConnection(), method));
				}
			}
		}
	}

	private static void warnOfSnapshot(Connection connection, LockedMethod method) throws SQLException {
		boolean hasSnapshots = connection.getTransactionIsolation() >= Connection.TRANSACTION_REPEATABLE_READ;
		if (hasSnapshots && WARNED_METHODS.put(method, true) == null) {
			log.warn("{}{}", method, PROBLEM);
		}
	}

	/**
	 * Executes a statement that changes nothing and is allowed only before the
	 * transaction's first query. The statements are not in {@code Dialect}, because an
	 * application without fenced methods need not have {@code roster-fencing-guard}.
	 */
	private static void requireNoSnapshot(Connection connection, LockedMethod method) {
		try (Statement statement = connection.createStatement()) {
			String probe = switch (connection.getMetaData().getDatabaseProductName()) {
				case "PostgreSQL" -> "set transaction not deferrable";
				case "MySQL", "MariaDB" -> "set transaction isolation level repeatable read";
				default -> throw new SQLException("the database does not show whether the transaction has read");
			};
			statement.execute(probe);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(method + PROBLEM, ex);
		}
	}

}
