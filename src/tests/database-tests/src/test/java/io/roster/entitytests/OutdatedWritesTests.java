package io.roster.entitytests;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceConfiguration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hibernate.Hibernate;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests the writes of entities that a locked method neither receives nor finds. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OutdatedWritesTests {

	private static final Runnable NOTHING = () -> {
	};

	@AutoClose
	private final Store store;

	OutdatedWritesTests() throws IOException {
		this.store = new Store();
	}

	@BeforeEach
	void saveAPurchase() {
		this.store.deleteAll();
		this.store.save(1);
	}

	@Test
	void anAssociationAQueryAndAListLeadToTheSameFailure() {
		record Command(List<Purchase> purchases) {
		}
		List<Function<Command, Purchase>> ways = List.of((command) -> command.purchases().get(0),
				(command) -> Objects.requireNonNull(this.store.entities.find(Purchase.Line.class, 1L).purchase),
				(command) -> this.store.entities.createQuery("from Purchase", Purchase.class).getSingleResult());
		for (Function<Command, Purchase> way : ways) {
			withOutdatedPurchase((purchase) -> {
				Command command = new Command(List.of(purchase));
				assertThatThrownBy(() -> this.store.methods.locked(command, () -> way.apply(command).total += 10))
					.isInstanceOf(OptimisticLockingFailureException.class)
					.hasMessageContainingAll("Purchase 1 is older than the lock", "Methods.locked", "'total'",
							"EntityManager.refresh");
			});
		}
		assertThat(total()).isEqualTo(ways.size());
	}

	@ParameterizedTest
	@EnumSource(names = { "COLUMN", "EMBEDDED", "JSON", "ELEMENT", "COLLECTION", "CHILD", "COLLECTION_OF_CHILD" })
	void aWriteFailsOnlyAfterAnotherWriter(Cell cell) {
		this.store.inRequest(() -> {
			LongConsumer writer = cell.open(this.store.find(1));
			locked(() -> writer.accept(1));
			this.store.asOtherWriter(() -> cell.open(this.store.find(1)).accept(2));
			assertRejected(() -> locked(() -> writer.accept(4)));
		});
		assertThat(cell.storedMarks(this.store)).isEqualTo(3);
	}

	@Test
	void theSameIncrementOnBothSidesFails() {
		withOutdatedPurchase((purchase) -> assertRejected(() -> locked(() -> purchase.total++)));
	}

	@Test
	void theCommitOfTheCallerFailsAlsoAfterFurtherLocks() {
		assertRejected(() -> this.store.inTransaction(() -> {
			Purchase purchase = this.store.find(1);
			this.store.asOtherWriter(() -> this.store.find(1).total++);
			locked(() -> purchase.total += 10);
			this.store.methods.underOtherLock(NOTHING);
		}));
		assertThat(total()).isOne();
	}

	@Test
	void anEntityThatWasLoadedUnderAnOuterLockIsOlderThanTheInnerLock() {
		this.store.save(2);
		this.store.inRequest(() -> {
			this.store.find(2);
			assertRejected(() -> this.store.methods.underOtherLock(() -> {
				Purchase purchase = this.store.find(1);
				this.store.asOtherWriter(() -> this.store.find(1).total++);
				locked(() -> purchase.total += 10);
			}));
		});
	}

	@Test
	void aFailedFlushThatTheMethodCatchesCommitsNothing() {
		withOutdatedPurchase((purchase) -> assertThatThrownBy(() -> locked(() -> {
			this.store.jdbc.update("insert into booking values (1)");
			purchase.total += 10;
			assertThatThrownBy(this.store.entities::flush).hasMessageContaining("older than the lock");
			this.store.entities.clear();
		})).hasMessageContaining("rollback"));
		assertThat(this.store.number("select count(*) from booking")).isZero();
	}

	@Test
	void aWriteThatOnlyHibernateCausesFails() {
		this.store.inTransaction(() -> this.store.find(1).addValuesWithoutEquals());
		this.store.inRequest(() -> {
			this.store.find(1);
			locked(NOTHING);
		});
		withOutdatedPurchase((purchase) -> assertRejected(() -> locked(NOTHING)));
	}

	@Test
	void aRemovalFailsOnlyAfterAnotherWriter() {
		withSaved(new Article.Dynamic(), (article) -> {
			this.store.jdbc.update("update dynamic set stock = 1 where id = ?", article.id);
			assertRejected(() -> locked(() -> this.store.entities.remove(article)));
		});
		this.store.inRequest(() -> {
			Purchase purchase = this.store.find(1);
			Hibernate.initialize(purchase.items);
			purchase.firstLine();
			locked(() -> this.store.entities.remove(purchase));
		});
		assertThat(this.store.number("select count(*) from purchase")).isZero();
	}

	@Test
	void aReplacedCollectionFailsOnlyAfterAnotherWriter() {
		this.store.inRequest(() -> {
			Purchase purchase = this.store.find(1);
			Hibernate.initialize(purchase.tags);
			locked(() -> purchase.tags = new HashSet<>(List.of(1L)));
			this.store.asOtherWriter(() -> this.store.find(1).tags.add(2L));
			assertRejected(() -> locked(() -> purchase.tags = new HashSet<>(List.of(1L, 4L))));
		});
	}

	@Test
	void aNewChildFailsOnlyAfterAnotherWriter() {
		withSaved(new Article.Crate(), (crate) -> {
			locked(() -> crate.bottles.add(new Article.Bottle()));
			this.store.asOtherWriter(
					() -> this.store.entities.find(Article.Crate.class, crate.id).bottles.add(new Article.Bottle()));
			assertRejected(() -> locked(() -> crate.bottles.add(new Article.Bottle())));
		});
	}

	@Test
	void aDynamicUpdateFailsOnlyForTheColumnsThatItWrites() {
		withSaved(new Article.Dynamic(), (article) -> {
			this.store.jdbc.update("update dynamic set views = 5 where id = ?", article.id);
			assertRejected(() -> locked(() -> {
				article.stock++;
				assertThat(this.store.entities.createQuery("select max(stock) from Dynamic").getSingleResult())
					.isEqualTo(1L);
				article.views++;
			}));
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "weight = 10", "details = '{}'", "checked = null" })
	void aColumnThatAltersValuesFailsOnlyAfterAnotherWriter(String change) {
		withSaved(new Article.Measured(), (article) -> {
			locked(() -> article.stock++);
			this.store.jdbc.update("update measured set " + change + " where id = ?", article.id);
			assertRejected(() -> locked(() -> article.stock++));
		});
	}

	@Test
	void aTimeThatATriggerMayHaveSetFailsOnlyIfTheMethodChangesIt() {
		withSaved(new Article.Measured(), (article) -> {
			this.store.jdbc.update("update measured set checked = '2020-01-01'");
			locked(() -> article.stock++);
			this.store.jdbc.update("update measured set checked = '2020-01-01'");
			assertRejected(() -> locked(() -> article.checked = article.checked.plusSeconds(60)));
		});
	}

	@Test
	void anOutdatedEntityThatIsNotWrittenFailsNothingAndIsNotRead() {
		withOutdatedPurchase((purchase) -> {
			Purchase.Line line = purchase.firstLine();
			long before = this.store.statements();
			locked(() -> {
				line.quantity = purchase.total;
				purchase.total = 7;
				this.store.entities.createQuery("select count(*) from Dynamic").getSingleResult();
				purchase.total = 0;
			});
			assertThat(this.store.statements() - before).isOne();
			locked(() -> purchase.addLine(2));
		});
		assertThat(total()).isOne();
	}

	@Test
	void aWriteAfterTheReleaseIsNotChecked() {
		withOutdatedPurchase((purchase) -> {
			locked(NOTHING);
			this.store.methods.withoutTransaction("", NOTHING);
			this.store.inTransaction(() -> purchase.total = 7);
		});
		assertThat(total()).isEqualTo(7);
	}

	@ParameterizedTest
	@EnumSource(names = { "COLUMN", "EMBEDDED", "JSON", "ELEMENT", "COLLECTION", "CHILD", "COLLECTION_OF_CHILD" })
	void aCallWithoutATransactionKeepsTheWriteOfAnotherWriter(Cell cell) {
		this.store.inRequest(() -> {
			Purchase purchase = this.store.find(1);
			cell.open(purchase);
			this.store.asOtherWriter(() -> cell.open(this.store.find(1)).accept(2));
			this.store.methods.withoutTransaction(purchase, () -> cell.open(purchase).accept(4));
			this.store.inTransaction(NOTHING);
		});
		assertThat(cell.storedMarks(this.store)).isEqualTo(6);
	}

	@Test
	void aReceivedEntityThatACallLeavesUnsavedFailsTheFlushUntilItIsRefreshed() {
		withOutdatedPurchase((purchase) -> {
			purchase.total++;
			this.store.methods.withoutTransaction(purchase, NOTHING);
			assertRejected(() -> this.store.inTransaction(NOTHING));
		});
		withOutdatedPurchase((purchase) -> {
			purchase.total++;
			this.store.methods.withoutTransaction(purchase, NOTHING);
			this.store.inTransaction(() -> {
				this.store.entities.refresh(purchase);
				purchase.total += 10;
			});
		});
		assertThat(total()).isEqualTo(12);
	}

	@Test
	void aCallThatFlushesNothingIgnoresTheOtherEntitiesOfTheSession() {
		withOutdatedPurchase((purchase) -> {
			purchase.total = 7;
			withoutTransaction(NOTHING);
			this.store.inTransaction(() -> this.store.methods.inNewTransaction(NOTHING));
		});
		assertThat(total()).isEqualTo(7);
	}

	@ParameterizedTest
	@EnumSource(names = { "COLUMN", "EMBEDDED", "JSON", "CHILD" })
	void aChangedDetachedEntityIsMergedOnlyIfItWasCurrent(Cell cell) {
		Purchase purchase = detached(cell);
		this.store.methods.locked(purchase, () -> changeAndSave(purchase, cell, 1));
		this.store.asOtherWriter(() -> cell.open(this.store.find(1)).accept(2));
		assertThatThrownBy(() -> this.store.methods.locked(purchase, () -> changeAndSave(purchase, cell, 4)))
			.isInstanceOf(OptimisticLockingFailureException.class)
			.hasMessageContainingAll("1 is older than the lock", "Methods.locked", "overwritesEntities");
		assertThat(cell.storedMarks(this.store)).isEqualTo(3);
	}

	@Test
	void aMethodWithoutATransactionCannotMergeAnOutdatedEntity() {
		Purchase purchase = outdatedAndDetached();
		assertRejected(
				() -> this.store.methods.withoutTransaction(purchase, () -> changeAndSave(purchase, Cell.COLUMN, 1)));
	}

	@Test
	void aNewChildDoesNotSaveTheOutdatedColumnsOfADetachedEntity() {
		Purchase purchase = outdatedAndDetached();
		assertRejected(() -> this.store.methods.locked(purchase, () -> changeAndSave(purchase, Cell.NEW_CHILD, 1)));
	}

	@Test
	void anOutdatedDetachedEntityMayBeReloadedSavedUnchangedOrOverwrittenOnPurpose() {
		Purchase purchase = outdatedAndDetached();
		this.store.methods.locked(purchase, () -> this.store.find(purchase.id).total++);
		assertThat(total()).isEqualTo(2);
		this.store.methods.locked(purchase, () -> this.store.purchases.save(purchase));
		assertThat(total()).isZero();
		this.store.jdbc.update("update purchase set total = 1");
		this.store.methods.overwriting(purchase, () -> changeAndSave(purchase, Cell.COLUMN, 4));
		assertThat(total()).isEqualTo(4);
	}

	@Test
	void aNewEntityMayBeChangedAndSavedRepeatedly() {
		Article.Inexact article = new Article.Inexact();
		this.store.methods.withoutTransaction(article, () -> {
			article.views = 17;
			this.store.inTransaction(() -> this.store.entities.persist(article));
			for (int i = 0; i < 2; i++) {
				article.stock++;
				this.store.inTransaction(() -> this.store.entities.merge(article));
			}
		});
		assertThat(this.store.number("select stock from inexact where id = " + article.id)).isEqualTo(2);
	}

	@Test
	void aNewTransactionCannotMergeAnOutdatedEntityOfItsCaller() {
		assertRejected(() -> this.store.inTransaction(() -> {
			Purchase purchase = this.store.find(1);
			this.store.asOtherWriter(() -> this.store.find(1).total++);
			this.store.methods.inNewTransaction(purchase, () -> changeAndSave(purchase, Cell.COLUMN, 4));
		}));
		assertThat(total()).isOne();
	}

	@Test
	void theCallerDoesNotRepeatAMergedWriteAfterTheRelease() {
		this.store.inTransaction(() -> {
			Purchase purchase = this.store.find(1);
			this.store.methods.inNewTransaction(purchase, () -> changeAndSave(purchase, Cell.COLUMN, 4));
			this.store.asOtherWriter(() -> this.store.find(1).total++);
		});
		assertThat(total()).isEqualTo(5);
	}

	@Test
	void theCallerWritesAChangeThatTheNewTransactionHasDiscarded() {
		this.store.inTransaction(() -> {
			Purchase purchase = this.store.find(1);
			purchase.total = 7;
			this.store.methods.inNewTransaction(purchase, () -> {
				this.store.entities.merge(purchase);
				this.store.entities.clear();
			});
		});
		assertThat(total()).isEqualTo(7);
	}

	@Test
	void theCallerWritesAChangeThatTheMethodHasCopiedToAnotherDatabase() {
		try (EntityManagerFactory archive = new PersistenceConfiguration("archive").managedClass(Article.class)
			.managedClass(Article.Sealed.class)
			.property(PersistenceConfiguration.JDBC_URL, "jdbc:h2:mem:archive")
			.property(PersistenceConfiguration.SCHEMAGEN_DATABASE_ACTION, "create")
			.createEntityManagerFactory()) {
			TransactionTemplate inArchive = new TransactionTemplate(new JpaTransactionManager(archive));
			EntityManager copies = SharedEntityManagerCreator.createSharedEntityManager(archive);
			Article.Sealed article = new Article.Sealed();
			this.store.inTransaction(() -> this.store.entities.persist(article));
			inArchive.executeWithoutResult((_) -> this.store.methods.withoutTransaction(article,
					() -> copies.createNativeQuery("insert into sealed (id, stock, views) values (?, -1, 0)")
						.setParameter(1, article.id)
						.executeUpdate()));
			this.store.inTransaction(() -> {
				Article.Sealed managed = this.store.entities.find(Article.Sealed.class, article.id);
				managed.stock = 7;
				this.store.methods.inNewTransaction(managed,
						() -> inArchive.executeWithoutResult((_) -> copies.merge(managed)));
			});
			assertThat(this.store.number("delete from sealed where id = " + article.id + " returning stock"))
				.isEqualTo(7);
		}
	}

	@Test
	void theCallerWritesAChangeThatTheSameFactoryHasCopiedToAnotherSchema() {
		Article.Sealed article = new Article.Sealed();
		this.store.inTransaction(() -> this.store.entities.persist(article));
		this.store.jdbc.execute("create schema archive; create table archive.sealed as table sealed");
		this.store.inTransaction(() -> {
			Article.Sealed managed = this.store.entities.find(Article.Sealed.class, article.id);
			managed.stock = 7;
			this.store.methods.inNewTransaction(managed, () -> {
				this.store.entities.createNativeQuery("set local search_path to archive").executeUpdate();
				this.store.entities.merge(managed);
			});
		});
		assertThat(this.store.number("select stock from archive.sealed where id = " + article.id)).isEqualTo(7);
		assertThat(this.store.number("delete from sealed where id = " + article.id + " returning stock")).isEqualTo(7);
	}

	@Test
	void aTransactionMayPassADetachedEntityToSeveralCalls() {
		Purchase purchase = detached(Cell.COLUMN);
		this.store.inTransaction(() -> {
			this.store.methods.locked(purchase, () -> changeAndSave(purchase, Cell.COLUMN, 1));
			this.store.methods.locked(purchase, () -> changeAndSave(purchase, Cell.COLUMN, 2));
		});
		assertThat(total()).isEqualTo(3);
	}

	@Test
	void anEarlierCallOfTheTransactionDoesNotExcuseAnOutdatedDetachedEntity() {
		Purchase purchase = outdatedAndDetached();
		assertRejected(() -> this.store.inTransaction(() -> {
			locked(() -> this.store.find(1).total++);
			this.store.methods.locked(purchase, () -> changeAndSave(purchase, Cell.COLUMN, 4));
		}));
	}

	@Test
	void aMergeThatInsertsTheRowMayBeFollowedByAnother() {
		Purchase other = this.store.save(2);
		Purchase.Payment payment = new Purchase.Payment();
		this.store.methods.withoutTransaction(payment, () -> {
			// As a @PrePersist method does, this changes only the merged copy.
			this.store.inTransaction(() -> this.store.entities.merge(payment).purchase = this.store.find(1));
			payment.purchase = other;
			this.store.inTransaction(() -> this.store.entities.merge(payment));
		});
		assertThat(this.store.number("select purchase_id from payment")).isEqualTo(2);
	}

	@Test
	void theCheckOfMergesNeedsNoStatement() {
		LongStream.rangeClosed(2, 5).forEach(this.store::save);
		assertThat(statementsOfMerges(this.store.methods::locked))
			.isEqualTo(statementsOfMerges((_, work) -> this.store.inTransaction(work)));
		assertThat(total()).isEqualTo(10);
	}

	private long statementsOfMerges(BiConsumer<Object, Runnable> call) {
		List<Purchase> purchases = this.store.purchases.findAll();
		long before = this.store.statements();
		call.accept(purchases, () -> {
			purchases.forEach((purchase) -> purchase.total++);
			this.store.purchases.saveAll(purchases);
		});
		return this.store.statements() - before;
	}

	@Test
	void ownSqlBetweenTwoMergesFailsTheSecond() {
		Purchase purchase = detached(Cell.COLUMN);
		assertRejected(() -> this.store.methods.locked(purchase, () -> {
			this.store.purchases.save(purchase);
			this.store.jdbc.update("update purchase set total = 1");
			changeAndSave(purchase, Cell.COLUMN, 4);
		}));
	}

	private Purchase detached(Cell cell) {
		Purchase[] loaded = new Purchase[1];
		this.store.inTransaction(() -> {
			loaded[0] = this.store.find(1);
			cell.open(loaded[0]);
		});
		return loaded[0];
	}

	private Purchase outdatedAndDetached() {
		Purchase purchase = detached(Cell.CHILD);
		this.store.jdbc.update("update purchase set total = 1");
		return purchase;
	}

	private void changeAndSave(Purchase purchase, Cell cell, long mark) {
		cell.open(purchase).accept(mark);
		this.store.purchases.save(purchase);
	}

	@Test
	void ownSqlMayBeFollowedByOtherLockedMethods() {
		locked(() -> {
			Purchase purchase = this.store.find(1);
			this.store.entities.createQuery("update Purchase set total = 1").executeUpdate();
			this.store.methods.underOtherLock(NOTHING);
			purchase.total = 2;
		});
		assertThat(total()).isEqualTo(2);
	}

	@Test
	void aConverterThatReadsNullAsAnEmptyListFailsOnlyAfterAnotherWriter() {
		withSaved(new Article.Tagged(), (article) -> {
			locked(() -> article.stock++);
			this.store.jdbc.update("update tagged set tags = 'new'");
			assertRejected(() -> locked(() -> article.stock++));
		});
	}

	@Test
	void roundedDoublesThatTheTransactionHasInsertedAreNoConflict() {
		this.store.inTransaction(() -> {
			Article.Weighed article = new Article.Weighed();
			this.store.entities.persist(article);
			this.store.entities.flush();
			this.store.methods.locked(article, () -> {
				article.price = 2;
				article.weights.add(1.0);
			});
		});
		assertThat(this.store.number("select count(*) from weighed_weights")).isEqualTo(2);
	}

	@Test
	void entitiesOfAFinalClassAreReadWithOneStatement() {
		this.store.inRequest(() -> {
			List<Article.Sealed> articles = Stream.generate(Article.Sealed::new).limit(20).toList();
			this.store.inTransaction(() -> articles.forEach(this.store.entities::persist));
			this.store.jdbc.update("update sealed set stock = 1");
			long before = this.store.statements();
			this.store.methods.locked(articles, NOTHING);
			assertThat(this.store.statements() - before).isOne();
			assertThat(articles).allMatch((article) -> article.stock == 1);
		});
	}

	@Test
	void theCommitOfASuspendedTransactionFailsOnlyAfterAnotherWriter() {
		for (Consumer<Runnable> call : suspendingCalls()) {
			this.store.inTransaction(() -> {
				Purchase purchase = this.store.find(1);
				call.accept(() -> purchase.total += 10);
			});
			assertRejected(() -> this.store.inTransaction(() -> {
				Purchase purchase = this.store.find(1);
				this.store.asOtherWriter(() -> this.store.find(1).total++);
				call.accept(() -> purchase.total += 100);
			}));
		}
		assertThat(total()).isEqualTo(22);
	}

	@Test
	void aCallMaySaveOrReloadAnEntityOfASuspendedTransaction() {
		for (Consumer<Runnable> call : suspendingCalls()) {
			this.store.inTransaction(() -> {
				Purchase purchase = this.store.find(1);
				call.accept(() -> {
					purchase.total += 10;
					this.store.purchases.save(purchase);
				});
				call.accept(NOTHING);
			});
			this.store.inTransaction(() -> {
				this.store.find(1);
				call.accept(() -> this.store.inTransaction(() -> this.store.find(1).total++));
			});
		}
		assertThat(total()).isEqualTo(22);
	}

	private List<Consumer<Runnable>> suspendingCalls() {
		return List.of(this.store.methods::inNewTransaction, this.store.methods::outsideOfTransaction);
	}

	@Test
	void trailingBlanksFailOnlyAfterAnotherWriter() {
		withSaved(new Article.Coded(), (article) -> {
			locked(() -> article.stock++);
			this.store.jdbc.update("update coded set stripped = 'A'");
			assertRejected(() -> locked(() -> article.stock++));
		});
	}

	@Test
	void aTimeInADateColumnFailsOnlyAfterAnotherWriter() {
		withSaved(new Article.Dated(), (article) -> {
			locked(() -> article.due = article.due.plusDays(1));
			this.store.jdbc.update("update dated set due = due + 1");
			assertRejected(() -> locked(() -> article.due = article.due.plusDays(1)));
		});
	}

	@Test
	void ownSqlBeforeTheWriteNeedsARefresh() {
		this.store.inRequest(() -> {
			Purchase purchase = this.store.find(1);
			locked(() -> {
				this.store.jdbc.update("update purchase set total = 5");
				this.store.entities.refresh(purchase);
				purchase.total++;
			});
			assertRejected(() -> locked(() -> {
				this.store.jdbc.update("update purchase set total = 9");
				purchase.total = 9;
			}));
		});
		assertThat(total()).isEqualTo(6);
	}

	@Test
	void ownSqlMayBeRepeatedInAnEntityThatWasLoadedUnderTheLock() {
		this.store.save(2);
		this.store.save(3);
		this.store.inTransaction(() -> {
			LongStream.of(1, 2).forEach((id) -> locked(() -> incrementRowAndEntity(id)));
			this.store.methods.underOtherLock(NOTHING);
			incrementRowAndEntity(3);
		});
		assertThat(total()).isEqualTo(3);
	}

	private void incrementRowAndEntity(long id) {
		Purchase purchase = this.store.find(id);
		this.store.jdbc.update("update purchase set total = total + 1 where id = ?", id);
		purchase.total++;
	}

	@Test
	void aRowThatTheTransactionHasWrittenIsNotRead() {
		this.store.inTransaction(() -> {
			Purchase purchase = this.store.find(1);
			purchase.total++;
			this.store.entities.flush();
			long before = this.store.statements();
			locked(() -> purchase.total++);
			this.store.entities.flush();
			assertThat(this.store.statements() - before).isOne();
		});
	}

	@Test
	void aFlushReadsItsRowsWithOneStatement() {
		LongStream.rangeClosed(2, 50).forEach(this.store::save);
		assertThat(statementsOfIncrements(this::locked))
			.isEqualTo(statementsOfIncrements(this.store::inTransaction) + 1);
		assertThat(total()).isEqualTo(100);
	}

	private long statementsOfIncrements(Consumer<Runnable> call) {
		long before = this.store.statements();
		this.store.inRequest(() -> {
			List<Purchase> purchases = this.store.purchases.findAll();
			call.accept(() -> purchases.forEach((purchase) -> purchase.total++));
		});
		return this.store.statements() - before;
	}

	@Test
	void aStatelessSessionIsLeftAlone() {
		SessionFactory factory = this.store.entities.getEntityManagerFactory().unwrap(SessionFactory.class);
		withOutdatedPurchase((purchase) -> locked(() -> factory.inStatelessTransaction((session) -> {
			Article.Kit kit = new Article.Kit();
			session.insert(kit);
			session.update(kit);
			session.delete(kit);
		})));
		assertThat(this.store.number("select count(*) from kit")).isZero();
	}

	private static void assertRejected(ThrowingCallable call) {
		assertThatThrownBy(call).isInstanceOf(OptimisticLockingFailureException.class)
			.hasMessageContaining("is older than the lock");
	}

	/** Runs a request that has saved the entity, and so knows its unaltered values. */
	private <T> void withSaved(T entity, Consumer<T> request) {
		this.store.inRequest(() -> {
			this.store.inTransaction(() -> this.store.entities.persist(entity));
			request.accept(entity);
		});
	}

	/** Runs a request that has loaded the purchase before another writer has added 1. */
	private void withOutdatedPurchase(Consumer<Purchase> request) {
		this.store.inRequest(() -> {
			Purchase purchase = this.store.find(1);
			this.store.jdbc.update("update purchase set total = total + 1");
			request.accept(purchase);
		});
	}

	private long total() {
		return this.store.number("select sum(total) from purchase");
	}

	private void locked(Runnable work) {
		this.store.methods.locked(null, hidden(work));
	}

	private void withoutTransaction(Runnable work) {
		this.store.methods.withoutTransaction("", hidden(work));
	}

	/**
	 * Wraps the work, because Roster checks the entities that an argument has captured.
	 */
	private static Runnable hidden(Runnable work) {
		return work::run;
	}

}
