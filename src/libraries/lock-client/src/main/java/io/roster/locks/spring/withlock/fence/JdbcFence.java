package io.roster.locks.spring.withlock.fence;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import javax.sql.DataSource;

import io.roster.fencing.FencingGuard;
import io.roster.fencing.dialect.Dialect;
import io.roster.locks.spring.withlock.method.LockedMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Checks a fencing token on the connection of the current JDBC or JPA transaction. */
public final class JdbcFence {

	private static final String SERIALIZATION_FAILURE = "40001";

	private static final String JTA_REMEDY = "Remove fenced, and call FencingGuard in the method: "
			+ "see \"With JTA\" in Roster's guide how-to/fencing.md";

	private final String table;

	private final FencingGuard guard;

	private JdbcFence(String table) {
		this.table = table;
		this.guard = new FencingGuard(table);
	}

	/**
	 * Returns the fence for the table of a fenced method.
	 * @throws IllegalStateException if the name of the table is invalid
	 */
	public static JdbcFence of(LockedMethod method) {
		try {
			return new JdbcFence(method.fencingTable());
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalStateException(
					"@WithLock on %s cannot work: %s. Set %s to a name such as billing.roster_fencing_token"
						.formatted(method, ex.getMessage(), LockedMethod.FENCING_TABLE_PROPERTY),
					ex);
		}
	}

	/**
	 * Checks the fencing token in every database that has a transaction on the current
	 * thread, except for read-only transactions around the current one. Throws a
	 * {@code StaleTokenException} if a database has accepted a greater token. Otherwise
	 * stores the token, which locks its row until the transaction ends.
	 * <p>
	 * The method's own read-only transaction is skipped if its database rejects writes
	 * and the token is checked in another database. If a read-write transaction is open
	 * in the same database, the token is checked there, and again when the read-only
	 * transaction commits. The read-only transaction of a manager that is not a bean is
	 * recognized only if the driver reports it, which H2's driver does not.
	 * @param beganBeforeGrant whether a transaction began before the lock was granted, in
	 * which case an outdated snapshot is also rejected
	 * @throws IllegalStateException if there is no transactional JDBC connection, or if
	 * the method may write in a database that is not known yet
	 */
	public void check(FencedTransaction current, String lock, long token, LockedMethod method,
			boolean beganBeforeGrant) {
		List<DataSource> databases = findDatabases(current);
		if (!databases.isEmpty() && !method.callerChoosesDatabase()) {
			requireKnownDatabases(current, databases, lock, method);
		}
		List<DataSource> checked = new ArrayList<>();
		List<DataSource> readOnly = new ArrayList<>();
		for (DataSource database : databases) {
			if (databases.size() > 1 && ask(database, lock, JdbcFence::reportsReadOnly)) {
				readOnly.add(database);
			}
			else if (check(current, database, lock, token, beganBeforeGrant)) {
				checked.add(database);
			}
		}
		for (DataSource database : readOnly) {
			// Not every driver enforces what it reports, so the method may write here.
			if (!current.isOfRunningMethod(holderOf(database)) || ask(database, lock, this::rejectsWrites)) {
				continue;
			}
			DataSource rowOwner = findSameTable(database, checked, lock, token);
			if (rowOwner != null) {
				checkAtCommit(current, rowOwner, database, lock, token);
			}
			else if (check(current, database, lock, token, beganBeforeGrant)) {
				checked.add(database);
			}
		}
		if (checked.isEmpty()) {
			throw new IllegalStateException(("lock %s is fenced, and its transaction has no JDBC connection. "
					+ "With JTA, Roster cannot know in which database %s writes. %s")
				.formatted(lock, method, JTA_REMEDY));
		}
	}

	/** Where the method will write cannot be observed before it runs. */
	private void requireKnownDatabases(FencedTransaction current, List<DataSource> databases, String lock,
			LockedMethod method) {
		if (current.isJta()) {
			throw new IllegalStateException(("%s is fenced, and runs in a JTA transaction. The token could be checked "
					+ "only in the databases that the caller has already used. %s. If the method writes only in "
					+ "those databases, set callerChoosesDatabase = true instead")
				.formatted(method, JTA_REMEDY));
		}
		for (DataSource database : databases) {
			if (ask(database, lock, (connection) -> LazyConnections.isUnrouted(database, connection))) {
				throw new IllegalStateException(method + " is fenced, and its transaction has a "
						+ "LazyConnectionDataSourceProxy over an AbstractRoutingDataSource. The check of the token "
						+ "would choose the database before the method runs. Choose the tenant before the call, "
						+ "and set callerChoosesDatabase = true in @WithLock. If the routing only sends "
						+ "read-only transactions to replicas, the attribute is enough");
			}
		}
	}

	private static List<DataSource> findDatabases(FencedTransaction current) {
		List<DataSource> databases = new ArrayList<>();
		TransactionSynchronizationManager.getResourceMap().forEach((resource, holder) -> {
			if (resource instanceof DataSource database && !current.isReadOnlyAround(holder)) {
				databases.add(database);
			}
		});
		return databases;
	}

	/**
	 * Only the connection shows the read-only transaction of a manager that is not a
	 * bean. Asking it can cost a query.
	 */
	private static boolean reportsReadOnly(Connection connection) throws SQLException {
		return !connection.getAutoCommit() && connection.isReadOnly();
	}

	private boolean rejectsWrites(Connection connection) throws SQLException {
		return TokenTable.rejectsWrites(connection, this.table);
	}

	/**
	 * Returns the checked data source that uses the same table. A greater token proves
	 * that the table is another one, even if it has the same address.
	 */
	private @Nullable DataSource findSameTable(DataSource database, List<DataSource> checked, String lock, long token) {
		ConnectionCallback<TokenTable> findAddress = (connection) -> TokenTable.of(connection, this.table);
		TokenTable address = ask(database, lock, findAddress);
		for (DataSource other : checked) {
			if (address.equals(ask(other, lock, findAddress))) {
				long last = ask(database, lock, (connection) -> guardFor(database).lastToken(connection, lock))
					.orElse(0);
				return (last > token) ? null : other;
			}
		}
		return null;
	}

	/**
	 * Storing the token now would wait for the row that the thread's other transaction
	 * has locked. That row lock protects both transactions, unless its owner has ended,
	 * or the database has aborted it.
	 */
	private void checkAtCommit(FencedTransaction current, DataSource rowOwner, DataSource database, String lock,
			long token) {
		Object ownersHolder = holderOf(rowOwner);
		current.checkBeforeCommit(holderOf(database), () -> {
			boolean ownerIsOpen = TransactionSynchronizationManager.getResourceMap().containsValue(ownersHolder);
			check(current, ownerIsOpen ? rowOwner : database, lock, token, false);
		});
	}

	private static Object holderOf(DataSource database) {
		return Objects.requireNonNull(TransactionSynchronizationManager.getResourceMap().get(database));
	}

	private <T> T ask(DataSource database, String lock, ConnectionCallback<T> question) {
		Connection connection = DataSourceUtils.getConnection(database);
		try {
			return Objects.requireNonNull(question.doInConnection(connection));
		}
		catch (SQLException ex) {
			throw translate(ex, dialectOf(connection), lock, false);
		}
		finally {
			DataSourceUtils.releaseConnection(connection, database);
		}
	}

	/**
	 * Returns {@code false} if nothing was checked because the connection is in
	 * auto-commit mode.
	 */
	private boolean check(FencedTransaction current, DataSource database, String lock, long token,
			boolean beganBeforeGrant) {
		Connection connection = DataSourceUtils.getConnection(database);
		try {
			if (connection.getAutoCommit()) {
				return false;
			}
			if (beganBeforeGrant) {
				guardFor(database).requireCurrentSnapshot(connection, lock);
			}
			guardFor(database).check(connection, lock, token);
			return true;
		}
		catch (SQLException ex) {
			Dialect dialect = dialectOf(connection);
			DataAccessException failure = translate(ex, dialect, lock, beganBeforeGrant);
			if (dialect.hasRolledBack(ex)) {
				current.preventCommit(TransactionSynchronizationManager.getResource(database), failure);
			}
			throw failure;
		}
		finally {
			DataSourceUtils.releaseConnection(connection, database);
		}
	}

	/** Shortens the wait to the time that the transaction has left. */
	private FencingGuard guardFor(DataSource database) {
		if (TransactionSynchronizationManager.getResource(database) instanceof ResourceHolderSupport holder
				&& holder.hasTimeout()) {
			Duration remaining = Duration.ofMillis(holder.getTimeToLiveInMillis());
			if (remaining.compareTo(this.guard.maxWait()) < 0) {
				return this.guard.withMaxWait(remaining);
			}
		}
		return this.guard;
	}

	private static Dialect dialectOf(Connection connection) {
		try {
			return Dialect.of(connection);
		}
		catch (SQLException _) {
			// The connection is broken. The caller reports the first failure.
			return Dialect.STANDARD;
		}
	}

	private DataAccessException translate(SQLException ex, Dialect dialect, String lock, boolean beganBeforeGrant) {
		String state = Objects.requireNonNullElse(ex.getSQLState(), "");
		String task = "The check of lock " + lock + " in the table " + this.table;
		if (dialect.isMissingTable(ex)) {
			return new InvalidDataAccessResourceUsageException(task + " has failed: the table is missing, or is in "
					+ "another schema. Create it (see FencingGuard.ddl), or set " + LockedMethod.FENCING_TABLE_PROPERTY
					+ " to its name with the schema, such as billing.roster_fencing_token. "
					+ "Hibernate's default_schema does not apply to it", ex);
		}
		if (beganBeforeGrant && state.equals(SERIALIZATION_FAILURE)) {
			task = "The transaction is older than the lock " + lock
					+ ". Repeat the transaction, take the lock before it begins, or use READ_COMMITTED";
		}
		return Objects.requireNonNullElse(new SQLExceptionSubclassTranslator().translate(task, null, ex),
				new UncategorizedSQLException(task, null, ex));
	}

}
