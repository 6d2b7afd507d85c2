package io.roster.databasetests;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LeaseLostException;
import io.roster.locks.client.LockClient;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A caller reads a counter, another holder adds one, and then the caller adds one under
 * the lock. Each way to do that ends with the right total, or names its problem.
 */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // The test starts the shop for its database.
class TransactionMatrixTests {

	private static final String TOO_OLD = "older than the lock";

	private ConfigurableApplicationContext shop;

	private Shop.Methods methods;

	private boolean snapshotByDefault;

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MARIADB" })
	void noUpdateIsLostInSilence(Database.Product product) throws IOException {
		checkAll(product);
	}

	@Test
	@Tag("variant")
	void noUpdateIsLostInSilenceInMySql() throws IOException {
		checkAll(Database.Product.MYSQL);
	}

	private void checkAll(Database.Product product) throws IOException {
		this.snapshotByDefault = product != Database.Product.POSTGRESQL;
		try (Database database = new Database(product);
				ConfigurableApplicationContext started = Shop.run("roster.test.embedded=true",
						"spring.datasource.url=" + database.url().replace("&useAffectedRows=true", ""),
						"spring.jpa.hibernate.ddl-auto=create", "spring.sql.init.mode=always",
						"spring.sql.init.schema-locations=classpath:io/roster/fencing/schema"
								+ (this.snapshotByDefault ? "-mysql.sql" : ".sql"))) {
			this.shop = started;
			this.methods = started.getBean(Shop.Methods.class);
			SoftAssertions all = new SoftAssertions();
			cells().forEach((cell) -> all.assertThatCode(() -> check(cell)).as("%s", cell).doesNotThrowAnyException());
			all.assertAll();
			aMethodThatLeavesTheOldTransactionRuns();
			aReadOnlyCallerIsNotRefused();
			theIsolationOfThePoolOrTheServerCounts(database);
			aViewKeepsItsEntitiesAndTheirChanges();
			aChangeOfAnOldEntityIsRefused();
			if (product == Database.Product.MARIADB) {
				aConflictWithTheSnapshotIsAConcurrencyFailureAndCommitsNothing();
			}
			onlyAMissingTablePointsToTheDdl();
		}
	}

	private static List<Cell> cells() {
		List<Cell> cells = new ArrayList<>();
		for (Caller caller : Caller.values()) {
			for (Transaction transaction : Transaction.values()) {
				for (Event event : Event.values()) {
					// Without any transaction, JPA cannot write and nothing can roll
					// back.
					boolean commits = transaction != Transaction.NONE || caller == Caller.TRANSACTION
							|| caller == Caller.REPEATABLE_READ;
					if (commits) {
						cells.add(new Cell(caller, transaction, event, true));
					}
					if (commits || event != Event.LOCK_LOST) {
						cells.add(new Cell(caller, transaction, event, false));
					}
				}
			}
		}
		return cells;
	}

	private void check(Cell cell) {
		String id = newCounter();
		if (cell.jpa()) {
			// The other cells begin without a token's row.
			jdbc().update("insert into roster_fencing_token values (?, 1)", "counter-" + id);
		}
		Throwable failure = catchThrowable(() -> as(cell.caller(), () -> {
			if (cell.event() == Event.READ_BEFORE_OTHER_HOLDER) {
				read(cell, id);
			}
			addAsOtherHolder(id);
			if (cell.event() == Event.READ_AFTER_OTHER_HOLDER) {
				read(cell, id);
			}
			addUnderLock(cell, id);
		}));
		boolean fenced = cell.transaction() == Transaction.FENCED;
		boolean hasSnapshots = cell.caller() == Caller.REPEATABLE_READ
				|| (cell.caller() == Caller.TRANSACTION && this.snapshotByDefault);
		boolean oldSnapshot = hasSnapshots && cell.event() == Event.READ_BEFORE_OTHER_HOLDER;
		if (cell.event() == Event.LOCK_LOST) {
			assertThat(failure).isInstanceOf(LeaseLostException.class);
		}
		else if (fenced ? oldSnapshot : (hasSnapshots && cell.event() != Event.NONE)) {
			assertThat(failure).hasMessageContaining(TOO_OLD);
		}
		else {
			assertThat(failure).isNull();
		}
		assertThat(Shop.total(this.shop, id)).isEqualTo((failure != null) ? 1 : 2);
		assertThat(this.shop.getBean(LockClient.class).heldLocks()).isEmpty();
	}

	private long addUnderLock(Cell cell, String id) {
		Function<HeldLock, Long> work = (lock) -> {
			long total = read(cell, id);
			if (cell.event() == Event.LOCK_LOST) {
				WithLockTests.endBehindItsBack(this.shop, lock);
				assertThatThrownBy(() -> lock.extend(lock.ttl())).isInstanceOf(LeaseLostException.class);
			}
			return cell.jpa() ? ++entity(id).total : Shop.write(this.shop, id, total + 1);
		};
		return switch (cell.transaction()) {
			case NONE -> this.methods.plain(id, work);
			case ON_METHOD -> this.methods.transactional(id, work);
			case FENCED -> this.methods.fenced(id, work);
			case INSIDE -> this.methods.plain(id, (lock) -> transactions().execute((status) -> work.apply(lock)));
		};
	}

	private void aMethodThatLeavesTheOldTransactionRuns() {
		String id = newCounter();
		as(Caller.TRANSACTION, () -> {
			Shop.total(this.shop, id);
			addAsOtherHolder(id);
			this.methods.inNewTransaction(id, (lock) -> Shop.add(this.shop, id));
			this.methods.outsideOfTransactions(id, (lock) -> Shop.add(this.shop, id));
		});
		assertThat(Shop.total(this.shop, id)).isEqualTo(3);
	}

	private void aReadOnlyCallerIsNotRefused() {
		String id = newCounter();
		TransactionTemplate reading = transactions();
		reading.setReadOnly(true);
		Long sum = reading.execute(
				(status) -> Shop.total(this.shop, id) + this.methods.plain(id, (lock) -> Shop.total(this.shop, id)));
		assertThat(sum).isZero();
	}

	private void theIsolationOfThePoolOrTheServerCounts(Database database) {
		assertThat(readAndAdd(database, (pool) -> pool.setTransactionIsolation("TRANSACTION_READ_COMMITTED")))
			.isEqualTo("2");
		assertThat(readAndAdd(database, (pool) -> pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ")))
			.contains(TOO_OLD);
		if (this.snapshotByDefault) {
			String setting = " transaction isolation level read committed";
			assertThat(readAndAdd(database, (pool) -> pool.setConnectionInitSql("set session" + setting)))
				.isEqualTo("2");
			jdbc().execute("set global" + setting);
			assertThat(readAndAdd(database, (pool) -> pool.setPoolName("plain"))).isEqualTo("2");
			jdbc().execute("set global transaction isolation level repeatable read");
		}
	}

	/**
	 * Returns the total, or the message of the refusal. The connection is lazy, and the
	 * transaction manager is not a bean.
	 */
	private String readAndAdd(Database database, Consumer<HikariDataSource> settings) {
		String id = newCounter();
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(database.url());
			pool.setMaximumPoolSize(1);
			settings.accept(pool);
			DataSource lazy = new LazyConnectionDataSourceProxy(pool);
			JdbcTemplate jdbc = new JdbcTemplate(lazy);
			String query = "select total from counter where id = ?";
			new TransactionTemplate(new JdbcTransactionManager(lazy)).executeWithoutResult((status) -> {
				jdbc.queryForList(query, id);
				addAsOtherHolder(id);
				this.methods.plain(id, (lock) -> (long) jdbc.update("update counter set total = ? + 1 where id = ?",
						jdbc.queryForObject(query, Long.class, id), id));
			});
			return Long.toString(Shop.total(this.shop, id));
		}
		catch (IllegalStateException ex) {
			return ex.toString();
		}
	}

	private void aViewKeepsItsEntitiesAndTheirChanges() {
		String id = newCounter();
		String other = newCounter();
		as(Caller.OPEN_IN_VIEW, () -> {
			Counter counter = entity(id);
			assertThat(counter.notes).isEmpty();
			entity(other).total = 7;
			jdbc().update("insert into counter_notes (counter_id, notes) values (?, 'paid')", id);
			this.methods.fenced(id, (lock) -> ++counter.total);
			assertThat(counter.notes).containsExactly("paid");
		});
		assertThat(Shop.total(this.shop, id)).isEqualTo(1);
		assertThat(Shop.total(this.shop, other)).isEqualTo(7);
	}

	private void aChangeOfAnOldEntityIsRefused() {
		String id = newCounter();
		as(Caller.OPEN_IN_VIEW, () -> {
			entity(id).total = 7;
			addAsOtherHolder(id);
			assertThatThrownBy(() -> this.methods.fenced(id, (lock) -> entity(id).total)).hasMessageContaining(TOO_OLD);
		});
		assertThat(Shop.total(this.shop, id)).isEqualTo(1);
	}

	private void aConflictWithTheSnapshotIsAConcurrencyFailureAndCommitsNothing() {
		String id = newCounter();
		String other = newCounter();
		assertThatThrownBy(() -> as(Caller.TRANSACTION, () -> {
			jdbc().execute("set innodb_snapshot_isolation = on");
			Shop.total(this.shop, id);
			addAsOtherHolder(id);
			assertThatThrownBy(() -> this.methods.fencedWithoutTransaction(id))
				.isInstanceOf(ConcurrencyFailureException.class)
				.hasMessageContaining(TOO_OLD)
				.hasMessageNotContaining("ddl");
			jdbc().execute("set innodb_snapshot_isolation = default");
			Shop.write(this.shop, other, 7);
		})).isInstanceOf(ConcurrencyFailureException.class).hasMessageContaining("has rolled back");
		assertThat(Shop.total(this.shop, other)).isZero();
		assertThat(this.shop.getBean(LockClient.class).heldLocks()).isEmpty();
	}

	private void onlyAMissingTablePointsToTheDdl() {
		jdbc().execute("alter table roster_fencing_token add constraint refuse check (resource <> 'counter-refused')");
		assertThatThrownBy(() -> this.methods.fenced("refused", (lock) -> 0L)).isInstanceOf(DataAccessException.class)
			.hasMessageContaining("counter-refused")
			.hasMessageNotContaining("ddl");
		jdbc().execute("drop table roster_fencing_token");
		assertThatThrownBy(() -> this.methods.fenced("any", (lock) -> 0L)).hasMessageContaining("FencingGuard.ddl");
	}

	private void as(Caller caller, Runnable work) {
		TransactionTemplate transactions = transactions();
		if (caller == Caller.REPEATABLE_READ) {
			transactions.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
		}
		switch (caller) {
			case PLAIN -> work.run();
			case OPEN_IN_VIEW -> inView(work);
			case TRANSACTION, REPEATABLE_READ -> transactions.executeWithoutResult((status) -> work.run());
		}
	}

	/** Binds a session to the thread, as open-in-view does for a request. */
	private void inView(Runnable work) {
		EntityManagerFactory factory = this.shop.getBean(EntityManagerFactory.class);
		try (EntityManager entities = factory.createEntityManager()) {
			TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(entities));
			work.run();
		}
		finally {
			TransactionSynchronizationManager.unbindResource(factory);
		}
	}

	private void addAsOtherHolder(String id) {
		CompletableFuture
			.runAsync(() -> this.methods.fenced(id, (lock) -> Shop.add(this.shop, id)),
					(task) -> new Thread(task).start())
			.join();
	}

	private String newCounter() {
		String id = UUID.randomUUID().toString();
		jdbc().update("insert into counter (id, total, last_token) values (?, 0, 0)", id);
		return id;
	}

	private long read(Cell cell, String id) {
		return cell.jpa() ? entity(id).total : Shop.total(this.shop, id);
	}

	private Counter entity(String id) {
		return this.shop.getBean(EntityManager.class).find(Counter.class, id);
	}

	private JdbcTemplate jdbc() {
		return this.shop.getBean(JdbcTemplate.class);
	}

	private TransactionTemplate transactions() {
		return new TransactionTemplate(this.shop.getBean("transactionManager", PlatformTransactionManager.class));
	}

	private enum Caller {

		PLAIN, OPEN_IN_VIEW, TRANSACTION, REPEATABLE_READ

	}

	private enum Transaction {

		NONE, ON_METHOD, FENCED, INSIDE

	}

	private enum Event {

		NONE, READ_BEFORE_OTHER_HOLDER, READ_AFTER_OTHER_HOLDER, LOCK_LOST

	}

	private record Cell(Caller caller, Transaction transaction, Event event, boolean jpa) {
	}

}
