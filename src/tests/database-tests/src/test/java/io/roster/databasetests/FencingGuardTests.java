package io.roster.databasetests;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.fencing.FencedRow;
import io.roster.fencing.FencingGuard;
import io.roster.fencing.StaleTokenException;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Every rightful holder writes, and no stale one does, in each database. */
class FencingGuardTests {

	private final FencingGuard guard = new FencingGuard();

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "MYSQL")
	void theGuardRejectsStaleTokensAndKeepsResourcesIndependent(Database.Product product) throws Exception {
		checkAll(product);
	}

	@Test
	@Tag("variant")
	void theGuardRejectsStaleTokensInMySql() throws Exception {
		checkAll(Database.Product.MYSQL);
	}

	private void checkAll(Database.Product product) throws Exception {
		try (Database database = new Database(product);
				Connection connection = database.connect();
				Statement statement = connection.createStatement()) {
			statement.execute(FencingGuard.ddl(connection));
			statement.execute(FencingGuard.ddl(connection));
			statement.execute("create table account (id int primary key, last_token bigint not null)");
			statement.execute("insert into account values (1, 10)");
			connection.commit();
			anEmptyNameIsRefusedAndAffectsNoOtherResource(database);
			similarNamesAreOtherResources(database);
			firstWritesDoNotHinderEachOther(database);
			anOldSnapshotHidesNoToken(database);
			aStaleHolderDoesNotMakeARemovedRowAgain(database);
			if (product != Database.Product.H2) {
				new Cleanups(database.url(), product, false).checkAll();
			}
			if (product == Database.Product.MARIADB) {
				new Cleanups(database.url(), product, true).checkAll();
				new Cleanups(database.url().replace("jdbc:mariadb:", "jdbc:mysql:"), product, true).checkAll();
				aConflictWithTheSnapshotIsASerializationFailure(database);
			}
		}
	}

	private void anEmptyNameIsRefusedAndAffectsNoOtherResource(Database database) throws SQLException {
		try (Connection connection = database.connect()) {
			assertThatIllegalArgumentException().isThrownBy(() -> this.guard.check(connection, "", 500))
				.withMessageContaining("empty");
			this.guard.check(connection, "other", 1);
			assertThat(this.guard.lastToken(connection, "other")).hasValue(1);
			connection.rollback();
		}
	}

	private void similarNamesAreOtherResources(Database database) throws SQLException {
		long token = 20;
		for (String name : List.of("code-ab", "code-AB", "code-\u00e1b", "code-ab ", "\u9501".repeat(200))) {
			write(database, name, --token);
			write(database, name, token);
		}
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> write(database, "code-ab", 18));
	}

	private void firstWritesDoNotHinderEachOther(Database database) throws Exception {
		AtomicInteger invoices = new AtomicInteger(1000);
		Callable<Integer> writer = () -> {
			try (Connection connection = database.connect()) {
				for (int i = 0; i < 50; i++) {
					this.guard.check(connection, "invoice-" + invoices.incrementAndGet(), 100);
					connection.commit();
				}
			}
			return 50;
		};
		ExecutorService threads = Executors.newCachedThreadPool();
		try {
			for (Future<Integer> written : threads.invokeAll(Collections.nCopies(8, writer))) {
				assertThat(written.get()).isEqualTo(50);
			}
		}
		finally {
			threads.shutdown();
		}
	}

	private void anOldSnapshotHidesNoToken(Database database) throws SQLException {
		FencedRow account = new FencedRow("account", "id", "last_token");
		try (Connection stale = database.connect(); Connection next = database.connect()) {
			assertThat(account.lastToken(stale, 1)).hasValue(10);
			assertThat(account.check(next, 1, 10)).isTrue();
			assertThat(account.check(next, 1, 30)).isTrue();
			this.guard.check(next, "read", 30);
			next.commit();
			assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> account.check(stale, 1, 20));
			assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> this.guard.check(stale, "read", 20));
		}
	}

	private void aStaleHolderDoesNotMakeARemovedRowAgain(Database database) throws SQLException {
		try (Connection stale = database.connect(); Connection cleaner = database.connect()) {
			assertThat(this.guard.lastToken(stale, "read")).hasValue(30);
			assertThatIllegalArgumentException().isThrownBy(() -> this.guard.removeBelow(cleaner, 101));
			assertThat(this.guard.removeBelow(cleaner, 100)).isEqualTo(6);
			cleaner.commit();
			assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> this.guard.check(stale, "read", 20));
			stale.rollback();
		}
		write(database, "read", 101);
		write(database, "invoice-1001", 100);
	}

	private void aConflictWithTheSnapshotIsASerializationFailure(Database database) throws SQLException {
		FencedRow account = new FencedRow("account", "id", "last_token");
		List<ThrowingConsumer<Connection>> calls = List.of((old) -> account.check(old, 1, 200),
				(old) -> this.guard.check(old, "read", 200), (old) -> this.guard.requireCurrentSnapshot(old, "read"),
				(old) -> this.guard.removeBelow(old, 100));
		long token = 200;
		for (ThrowingConsumer<Connection> call : calls) {
			try (Connection old = database.connect();
					Statement statement = old.createStatement();
					Connection next = database.connect()) {
				statement.execute("set innodb_snapshot_isolation = on");
				assertThat(account.lastToken(old, 1)).isPresent();
				account.check(next, 1, ++token);
				this.guard.check(next, "read", token);
				next.commit();
				assertThatExceptionOfType(SQLTransactionRollbackException.class)
					.isThrownBy(() -> call.acceptThrows(old))
					.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"))
					.satisfies((ex) -> assertThat(ex.getErrorCode()).isEqualTo(1020));
			}
		}
	}

	private void write(Database database, String resource, long token) throws SQLException {
		try (Connection connection = database.connect()) {
			this.guard.check(connection, resource, token);
			connection.commit();
		}
	}

}
