package io.roster.fencing;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.roster.fencing.dialect.Dialect;
import io.roster.fencing.dialect.Trait;

/**
 * Limits how long the statements of one check wait for other transactions. It uses JDBC's
 * query timeout, which needs no round trip, and changes no setting of the session.
 */
final class WaitLimit {

	static final Duration DEFAULT = Duration.ofSeconds(10);

	/** The greatest limit. Drivers convert it to an {@code int} of milliseconds. */
	static final Duration LONGEST = Duration.ofDays(24);

	private final Dialect dialect;

	private final String table;

	private final long start = System.nanoTime();

	private final long limitNanos;

	/** Creates a limit that counts from now. */
	WaitLimit(Dialect dialect, String table, Duration limit) {
		this.dialect = dialect;
		this.table = table;
		this.limitNanos = limit.toNanos();
	}

	/**
	 * Executes a statement within the remaining time, or within its own timeout if that
	 * is shorter.
	 * @throws SQLTimeoutException with the driver's SQLSTATE and code, if the wait has
	 * ended without success
	 */
	<T> T execute(Statement statement, Object key, Execution<T> execution) throws SQLException {
		try (Restore _ = shortenTimeout(statement)) {
			return execution.run();
		}
		catch (SQLException ex) {
			// SQLite reports the end of the time as an ordinary conflict.
			if (this.dialect.isTimeout(ex) || remainingNanos() <= 0) {
				throw new SQLTimeoutException(describe(key), ex.getSQLState(), ex.getErrorCode(), ex);
			}
			throw ex;
		}
	}

	private Restore shortenTimeout(Statement statement) throws SQLException {
		if (this.dialect.has(Trait.NO_QUERY_TIMEOUT)) {
			return Restore.NOTHING;
		}
		int seconds = (int) Math.max(1, Math.ceilDiv(remainingNanos(), TimeUnit.SECONDS.toNanos(1)));
		try {
			int own = statement.getQueryTimeout();
			if (own > 0 && own <= seconds) {
				return Restore.NOTHING;
			}
			statement.setQueryTimeout(seconds);
			// A pool can reuse the statement.
			return () -> statement.setQueryTimeout(own);
		}
		catch (SQLFeatureNotSupportedException _) {
			return Restore.NOTHING;
		}
	}

	private long remainingNanos() {
		return this.limitNanos - (System.nanoTime() - this.start);
	}

	private String describe(Object key) {
		long seconds = Math.round((System.nanoTime() - this.start) / 1e9);
		return ("the check of %s in %s has given up after %d s. The usual cause is that an earlier holder's "
				+ "transaction is still open, and locks the token. See \"An earlier holder's transaction is still "
				+ "open\" in Roster's guide how-to/operate.md")
			.formatted(key, this.table, seconds);
	}

	/** The execution of a statement. */
	interface Execution<T> {

		T run() throws SQLException;

	}

	private interface Restore extends AutoCloseable {

		Restore NOTHING = () -> {
		};

		@Override
		void close() throws SQLException;

	}

}
