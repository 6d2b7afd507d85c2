package io.roster.databasetests;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

import com.alibaba.druid.pool.DruidDataSource;
import io.roster.fencing.FencingGuard;
import io.roster.fencing.StaleTokenException;
import org.assertj.core.api.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Checks of {@code removeBelow} beside writers, on a server that a test has started. Each
 * step begins when the database shows that the previous one waits for a lock.
 */
final class Cleanups {

	private static final Duration BOUND = Duration.ofSeconds(40);

	private static final String TABLE = "cleaned_token";

	private static final long FLOOR = 50;

	private static final long FRESH = 200;

	private final FencingGuard guard = new FencingGuard(TABLE);

	private final List<Connection> connections = new ArrayList<>();

	private final String url;

	private final boolean isMySql;

	private final boolean snapshotIsolation;

	Cleanups(String url, Database.Product product, boolean snapshotIsolation) {
		this.url = url;
		this.isMySql = product != Database.Product.POSTGRESQL;
		this.snapshotIsolation = snapshotIsolation;
	}

	void checkAll() throws Exception {
		for (boolean hasFloor : List.of(true, false)) {
			onNewTable(hasFloor, this::differentNamesDoNotWaitForEachOther);
			onNewTable(hasFloor, this::aStaleHolderIsRejectedDuringACleanup);
			onNewTable(hasFloor, this::aWriterThatHasReadBeforeACleanupSucceeds);
			if (this.isMySql) {
				onNewTable(hasFloor, this::aCleanupLeavesLockedRows);
			}
		}
		if (this.isMySql) {
			onNewTable(true, this::writersThatArriveWhileACleanupWaitsSucceed);
			onNewTable(true, this::aCleanupYieldsToAWriterThatChecksAfterOtherWrites);
			onNewTable(true, this::aCleanupPassesAFirewallForSql);
			onNewTable(true, this::aTableWithAnotherPrimaryKeyIsCleaned);
		}
	}

	/** Runs on one thread, so a wait would never end. */
	private void differentNamesDoNotWaitForEachOther(Connection first) throws SQLException {
		Connection second = connect();
		this.guard.check(first, "new-1", FRESH);
		this.guard.requireCurrentSnapshot(second, "new-2");
		this.guard.check(second, "new-2", FRESH);
		this.guard.check(first, "old-1", FRESH);
		this.guard.check(second, "old-2", FRESH);
		this.guard.check(first, "new-3", FRESH);
		second.commit();
		first.commit();
		assertThat(this.guard.lastToken(connect(), "old-2")).hasValue(FRESH);
	}

	private void aStaleHolderIsRejectedDuringACleanup(Connection cleaner) throws SQLException {
		assertThat(this.guard.removeBelow(cleaner, FLOOR)).isEqualTo(3);
		Future<?> stale = commitLater(connect(), (writer) -> this.guard.check(writer, "old-1", 5));
		Future<?> rightful = commitLater(connect(), (writer) -> this.guard.check(writer, "old-3", FRESH));
		awaitWaiters(2);
		cleaner.commit();
		assertRejected(stale);
		assertThat(rightful).succeedsWithin(BOUND);
		assertThat(this.guard.lastToken(cleaner, "old-1")).isEmpty();
	}

	private void aWriterThatHasReadBeforeACleanupSucceeds(Connection writer) throws SQLException {
		assertThat(this.guard.lastToken(writer, "current")).hasValue(100);
		assertThat(commitLater(connect(), (cleaner) -> this.guard.removeBelow(cleaner, FLOOR))).succeedsWithin(BOUND);
		this.guard.requireCurrentSnapshot(writer, "current");
		this.guard.check(writer, "current", FRESH);
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> this.guard.check(writer, "new-1", 5));
		if (this.snapshotIsolation) {
			assertThat(queryNumber(writer, "select @@innodb_snapshot_isolation")).isOne();
			// The removal of the writer's own row is a conflict with its snapshot.
			assertThatExceptionOfType(SQLTransactionRollbackException.class)
				.isThrownBy(() -> this.guard.check(writer, "old-1", FRESH));
			writer.rollback();
		}
		this.guard.requireCurrentSnapshot(writer, "old-1");
		this.guard.check(writer, "old-1", FRESH);
		this.guard.check(writer, "old-2", FRESH);
	}

	private void aCleanupLeavesLockedRows(Connection writer) throws SQLException {
		this.guard.requireCurrentSnapshot(writer, "new-1");
		this.guard.requireCurrentSnapshot(writer, "old-1");
		Connection cleaner = connect();
		assertThat(this.guard.removeBelow(cleaner, FLOOR)).isEqualTo(2);
		Future<?> write = commitLater(writer, (same) -> {
			this.guard.check(same, "new-1", FRESH);
			this.guard.check(same, "old-1", FRESH);
		});
		awaitWaiters(1);
		cleaner.commit();
		assertThat(write).succeedsWithin(BOUND);
	}

	private void writersThatArriveWhileACleanupWaitsSucceed(Connection first) throws SQLException {
		this.guard.check(first, "current", FRESH);
		Future<?> cleanup = commitLater(connect(),
				(cleaner) -> assertThat(this.guard.removeBelow(cleaner, FLOOR)).isOne());
		awaitWaiters(1);
		Future<?> newName = commitLater(connect(), (writer) -> this.guard.check(writer, "new-1", FRESH));
		Future<?> oldName = commitLater(connect(), (writer) -> this.guard.check(writer, "old-1", FRESH));
		Future<?> stale = commitLater(connect(), (writer) -> this.guard.check(writer, "old-2", 20));
		Future<?> released = commitLater(connect(), (writer) -> checkAsEarlierReleases(writer, "new-2"));
		awaitWaiters(5);
		this.guard.check(first, "new-3", FRESH);
		first.commit();
		assertThat(List.of(cleanup, newName, oldName, released))
			.allSatisfy((transaction) -> assertThat(transaction).succeedsWithin(BOUND));
		assertRejected(stale);
	}

	private void checkAsEarlierReleases(Connection writer, String name) throws SQLException {
		execute(writer,
				"insert into %s values ('%s', %d) on duplicate key update last_token = greatest(last_token, %3$d)"
					.formatted(TABLE, name, FRESH));
		queryNumber(writer, "select last_token from " + TABLE + " where resource = '' lock in share mode");
	}

	private void aCleanupYieldsToAWriterThatChecksAfterOtherWrites(Connection late) throws SQLException {
		String write = "update account set last_token = last_token + 1 where id = 1";
		execute(late, write);
		Connection early = connect();
		this.guard.check(early, "new-1", FRESH);
		Future<?> earlyWrite = commitLater(early, (same) -> execute(same, write));
		Future<?> cleanup = commitLater(connect(), (cleaner) -> this.guard.removeBelow(cleaner, FLOOR));
		awaitWaiters(2);
		this.guard.check(late, "new-2", FRESH);
		late.commit();
		assertThat(earlyWrite).succeedsWithin(BOUND);
		assertThat(cleanup).failsWithin(BOUND)
			.withThrowableThat()
			.havingRootCause()
			.isInstanceOfSatisfying(SQLException.class, (ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"));
	}

	private void aCleanupPassesAFirewallForSql(Connection writer) throws SQLException {
		this.guard.requireCurrentSnapshot(writer, "old-1");
		try (DruidDataSource pool = new DruidDataSource()) {
			pool.setUrl(this.url);
			pool.setFilters("wall");
			pool.setDefaultAutoCommit(false);
			try (Connection cleaner = pool.getConnection()) {
				assertThat(this.guard.removeBelow(cleaner, FLOOR)).isEqualTo(2);
				this.guard.check(cleaner, "current", FRESH);
				cleaner.commit();
			}
		}
	}

	private void aTableWithAnotherPrimaryKeyIsCleaned(Connection cleaner) throws SQLException {
		execute(cleaner, "alter table " + TABLE + " drop primary key, add unique (resource)");
		assertThat(this.guard.removeBelow(cleaner, FLOOR)).isEqualTo(3);
	}

	private void onNewTable(boolean hasFloor, ThrowingConsumer<Connection> check) throws SQLException {
		try {
			Connection connection = connect();
			execute(connection, "drop table if exists " + TABLE);
			execute(connection, FencingGuard.ddl(connection).replace("roster_fencing_token", TABLE));
			execute(connection, "delete from " + TABLE);
			execute(connection,
					"insert into " + TABLE + " values ('current', 100), ('old-1', 10), ('old-2', 10), ('old-3', 10)"
							+ (hasFloor ? ", ('', 0)" : ""));
			connection.commit();
			check.accept(connection);
		}
		finally {
			for (Connection connection : this.connections) {
				connection.close();
			}
			this.connections.clear();
		}
	}

	private Connection connect() throws SQLException {
		Connection connection = DriverManager.getConnection(this.url);
		this.connections.add(connection);
		connection.setAutoCommit(false);
		if (this.snapshotIsolation) {
			execute(connection, "set innodb_snapshot_isolation = on");
		}
		if (!this.isMySql) {
			execute(connection, "set lock_timeout = '50s'");
		}
		return connection;
	}

	private void awaitWaiters(int count) throws SQLException {
		String waiters = this.isMySql ? "information_schema.innodb_trx where trx_state = 'LOCK WAIT'"
				: "pg_locks where not granted";
		Connection observer = connect();
		// InnoDB refreshes its table only if nobody has read it for 100 ms.
		await().atMost(BOUND)
			.pollInterval(Duration.ofMillis(120))
			.until(() -> queryNumber(observer, "select count(*) from " + waiters) == count);
	}

	private static Future<?> commitLater(Connection connection, ThrowingConsumer<Connection> work) {
		FutureTask<Boolean> transaction = new FutureTask<>(() -> {
			try (connection) {
				work.accept(connection);
				connection.commit();
				return true;
			}
		});
		new Thread(transaction).start();
		return transaction;
	}

	private static void assertRejected(Future<?> write) {
		assertThat(write).failsWithin(BOUND).withThrowableThat().withCauseInstanceOf(StaleTokenException.class);
	}

	private static void execute(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

	private static long queryNumber(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			assertThat(rows.next()).isTrue();
			return rows.getLong(1);
		}
	}

}
