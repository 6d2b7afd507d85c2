package io.roster.locks.spring.withlock;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.datasource.ConnectionHolder;

/**
 * Checks a transaction that began before the lock of a method that is not fenced. No row
 * shows whether another holder has written since the transaction's snapshot.
 */
final class UnfencedSnapshots {

	private static final Logger log = LoggerFactory.getLogger(UnfencedSnapshots.class);

	private static final String PROBLEM = " runs in a transaction whose snapshot may be older than the lock. "
			+ "Take the lock before the transaction begins, use READ_COMMITTED, or set fenced = true";

	private static final Map<LockedMethod, Boolean> WARNED = Collections.synchronizedMap(new WeakHashMap<>());

	private UnfencedSnapshots() {
	}

	static void check(List<Object> resources, boolean refuses, LockedMethod method) {
		try {
			for (Object resource : resources) {
				if (resource instanceof ConnectionHolder holder && holder.getConnectionHandle() != null) {
					if (refuses) {
						requireNoSnapshot(holder.getConnection());
					}
					else if (holder.getConnection().getTransactionIsolation() >= Connection.TRANSACTION_REPEATABLE_READ
							&& WARNED.put(method, true) == null) {
						log.warn("{}{}", method, PROBLEM);
					}
				}
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException(method + PROBLEM, ex);
		}
	}

	/** These statements change nothing, and are allowed only before the first query. */
	private static void requireNoSnapshot(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(switch (connection.getMetaData().getDatabaseProductName()) {
				case "PostgreSQL" -> "set transaction not deferrable";
				case "MySQL", "MariaDB" -> "set transaction isolation level repeatable read";
				default -> throw new SQLException("the database does not show whether the transaction has read");
			});
		}
	}

}
