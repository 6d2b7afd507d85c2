package io.roster.databasetests;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LeaseLostException;
import io.roster.locks.client.LockClient;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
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
@ExtendWith(OutputCaptureExtension.class)
class TransactionMatrixTests {

	private static final String TOO_OLD = "older than the lock";

	private ConfigurableApplicationContext shop;

	private Shop.Methods methods;

	private boolean snapshotByDefault;

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void noUpdateIsLostInSilence(Database.Product product, CapturedOutput output) throws IOException {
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
			assertThat(output.getAll()
				.lines()
				.filter((line) -> line.contains("Methods.transactional runs in a transaction")))
				.hasSize(this.snapshotByDefault ? 1 : 0);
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
		boolean declared = cell.caller() == Caller.REPEATABLE_READ;
		boolean oldSnapshot = cell.event() == Event.READ_BEFORE_OTHER_HOLDER
				&& (declared || (cell.caller() == Caller.TRANSACTION && this.snapshotByDefault));
		if (cell.event() == Event.LOCK_LOST) {
			assertThat(failure).isInstanceOf(LeaseLostException.class);
		}
		else if (fenced ? oldSnapshot : (declared && cell.event() != Event.NONE)) {
			assertThat(failure).hasMessageContaining(TOO_OLD);
		}
		else {
			assertThat(failure).isNull();
		}
		// An old snapshot that is neither fenced nor declared gets only the warning.
		assertThat(Shop.total(this.shop, id)).isEqualTo((failure != null || oldSnapshot) ? 1 : 2);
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
