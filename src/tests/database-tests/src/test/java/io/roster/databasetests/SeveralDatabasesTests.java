package io.roster.databasetests;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionSynchronizationRegistryImple;
import com.arjuna.ats.jta.TransactionManager;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.narayana.NarayanaTransactionIntegration;
import io.roster.fencing.FencingGuard;
import io.roster.fencing.StaleTokenException;
import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.WithLock;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.test.context.support.TestPropertySourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/**
 * Fenced methods in an application with two databases, under JTA and with a transaction
 * manager for each database. The ledger is in PostgreSQL, and the orders are in H2.
 */
@ExtendWith(OutputCaptureExtension.class)
class SeveralDatabasesTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final FencingGuard GUARD = new FencingGuard();

	private static Store ledger;

	private static Store orders;

	/** Its connections report a read-only transaction, but permit writes in it. */
	private static DriverManagerDataSource lenientSource;

	private static JdbcTemplate lenientLedger;

	private static ConfigurableApplicationContext application;

	private static Bookings bookings;

	private final String invoice = UUID.randomUUID().toString();

	@BeforeAll
	static void start(@TempDir Path transactionLog) throws IOException, SQLException {
		arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
		arjPropertyManager.getObjectStoreEnvironmentBean().setObjectStoreDir(transactionLog.toString());
		BeanPopulator.getNamedInstance(ObjectStoreEnvironmentBean.class, "communicationStore")
			.setObjectStoreDir(transactionLog.toString());
		ledger = new Store(Database.Product.POSTGRESQL, "org.postgresql.xa.PGXADataSource");
		orders = new Store(Database.Product.H2, "org.h2.jdbcx.JdbcDataSource");
		lenientSource = new DriverManagerDataSource(ledger.database.url() + "&readOnlyMode=ignore");
		lenientLedger = new JdbcTemplate(lenientSource);
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertySourceUtils.addInlinedPropertiesToEnvironment(environment, "roster.test.embedded=true",
				"spring.main.banner-mode=off");
		application = new SpringApplicationBuilder(Managers.class).environment(environment).run();
		bookings = application.getBean(Bookings.class);
	}

	@AfterAll
	static void stop() throws IOException {
		try (Store first = ledger; Store second = orders; ConfigurableApplicationContext third = application) {
			// Each is closed, whatever happens to the others.
		}
	}

	@Test
	void underJtaACallWithoutAConnectionIsRefused() {
		assertThatIllegalStateException().isThrownBy(() -> bookings.underJta(this.invoice, () -> pay(ledger.xa)))
			.withMessageContainingAll("JTA", "FencingGuard");
		assertThat(isPaid(ledger)).isFalse();
	}

	@Test
	void underJtaTheDatabaseThatTheCallerHasUsedIsChecked() {
		Runnable call = () -> {
			read(ledger.xa);
			bookings.underJta(this.invoice, () -> pay(ledger.xa));
		};
		inTransaction("jta", call);
		assertThat(isPaid(ledger)).isTrue();
		acceptLaterHolder(ledger);
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> inTransaction("jta", call));
	}

	@Test
	void underJtaAMethodGetsOneWarningAndNoOtherDatabaseIsEnlisted(CapturedOutput output) {
		for (int i = 0; i < 2; i++) {
			inTransaction("jta", () -> {
				read(orders.xa);
				bookings.warned(this.invoice);
			});
		}
		assertThat(warnings(output, "warned")).singleElement()
			.asString()
			.contains("WARN", "JTA", "FencingGuard", "logging.level.io.roster.locks.fenced.jta=off");
		assertThat(hasToken(orders)).isTrue();
		assertThat(hasToken(ledger)).isFalse();
	}

	@Test
	void aJtaTransactionThatSpringHasNotBegunGetsTheWarning(CapturedOutput output) throws Exception {
		TransactionManager.transactionManager().begin();
		try {
			inTransaction("jta", () -> {
				read(orders.xa);
				bookings.joining(this.invoice);
			});
		}
		finally {
			TransactionManager.transactionManager().rollback();
		}
		assertThat(warnings(output, "joining")).singleElement().asString().contains("JTA");
	}

	@Test
	void aLocalTransactionInsideOfJtaGetsNoWarning(CapturedOutput output) {
		inTransaction("jta", () -> {
			read(orders.xa);
			bookings.inLedger(this.invoice, () -> pay(ledger.local));
		});
		assertThat(hasToken(ledger)).isTrue();
		assertThat(hasToken(orders)).isFalse();
		assertThat(warnings(output, "inLedger")).isEmpty();
	}

	@Test
	void underJtaTheGuardRejectsAStaleHolder() {
		for (Store store : List.of(ledger, orders)) {
			bookings.guarded(this.invoice, store.xa, () -> pay(store.xa));
			assertThat(isPaid(store)).isTrue();
			acceptLaterHolder(store);
			assertThatExceptionOfType(StaleTokenException.class)
				.isThrownBy(() -> bookings.guarded(this.invoice, store.xa, () -> pay(store.xa)));
		}
	}

	/** JDBC forbids savepoints in a distributed transaction. */
	@Test
	void underJtaTheGuardGoesOnAfterAnotherHolderHasInsertedTheFirstRow() throws SQLException {
		try (Connection earlier = ledger.database.connect()) {
			GUARD.check(earlier, this.invoice, 1);
			CompletableFuture<Void> call = CompletableFuture.runAsync(
					() -> bookings.guarded(this.invoice, ledger.xa, () -> pay(ledger.xa)),
					(task) -> new Thread(task).start());
			await().atMost(BOUND)
				.until(() -> !ledger.local.queryForList("select pid from pg_locks where not granted").isEmpty());
			earlier.commit();
			assertThat(call).succeedsWithin(BOUND);
		}
		assertThat(isPaid(ledger)).isTrue();
	}

	@Test
	void theDatabaseOfAnEnclosingReadOnlyTransactionIsNotChecked() {
		for (String manager : List.of("orders", "ordersWithJpa")) {
			inReadOnlyTransaction(manager(manager), () -> bookings.inLedger(this.invoice, () -> pay(ledger.local)));
		}
		assertThat(isPaid(ledger)).isTrue();
		assertThat(hasToken(orders)).isFalse();
		acceptLaterHolder(ledger);
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> inReadOnlyTransaction(manager("orders"),
				() -> bookings.inLedger(this.invoice, () -> pay(ledger.local))));
	}

	@Test
	void aDatabaseThatEnforcesReadOnlyIsNotCheckedWhetherOrNotItsManagerIsABean() {
		for (PlatformTransactionManager manager : List.of(manager("ledger"),
				new JdbcTransactionManager(ledger.source))) {
			inReadOnlyTransaction(manager, () -> bookings.inOrders(this.invoice, () -> pay(orders.local)));
		}
		assertThat(isPaid(orders)).isTrue();
		assertThat(hasToken(orders)).isTrue();
		assertThat(hasToken(ledger)).isFalse();
	}

	@Test
	void aReadOnlyTransactionHidesNoWritableOneAroundIt() {
		JdbcTransactionManager otherPool = new JdbcTransactionManager(
				new DriverManagerDataSource(ledger.database.url()));
		acceptLaterHolder(ledger);
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> new TransactionTemplate(otherPool)
			.executeWithoutResult((status) -> inReadOnlyTransaction(manager("ledger"),
					() -> bookings.inOrders(this.invoice, () -> pay(orders.local)))));
	}

	/** H2 permits writes in a read-only transaction. */
	@Test
	void theMethodsOwnDatabaseIsCheckedEvenIfItsCallerIsReadOnly() {
		acceptLaterHolder(orders);
		for (String manager : List.of("orders", "ordersWithJpa")) {
			assertThatExceptionOfType(StaleTokenException.class)
				.isThrownBy(() -> inReadOnlyTransaction(manager(manager),
						() -> bookings.inOrders(this.invoice, () -> pay(orders.local))));
		}
	}

	@Test
	void theMethodsOwnDatabaseIsCheckedIfAnotherTransactionLiesInBetween() {
		acceptLaterHolder(orders);
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> inReadOnlyTransaction(manager("orders"),
				() -> inTransaction("ledger", () -> bookings.inOrders(this.invoice, () -> pay(orders.local)))));
		assertThat(isPaid(orders)).isFalse();
	}

	@Test
	void aJoinedConnectionThatOnlyReportsReadOnlyIsCheckedAfterAQueryInAnotherDatabase() {
		inReadOnlyTransaction(manager("lenientLedger"), () -> {
			read(orders.local);
			bookings.inLenientLedger(this.invoice, () -> pay(lenientLedger));
		});
		assertThat(isPaid(ledger)).isTrue();
		assertThat(hasToken(ledger)).isTrue();
	}

	@Test
	void aJoinedConnectionThatOnlyReportsReadOnlyRejectsAStaleHolder() {
		acceptLaterHolder(ledger);
		Runnable call = () -> bookings.inLenientLedger(this.invoice, () -> pay(lenientLedger));
		assertThatExceptionOfType(StaleTokenException.class)
			.isThrownBy(() -> inTransaction("orders", () -> inReadOnlyTransaction(manager("lenientLedger"), call)));
		assertThatExceptionOfType(StaleTokenException.class)
			.isThrownBy(() -> inReadOnlyTransaction(manager("lenientLedger"), () -> inTransaction("orders", call)));
		assertThat(isPaid(ledger)).isFalse();
	}

	@Test
	void aMethodWithoutATransactionOfItsOwnIsCheckedInTheInnermostEvenIfThatIsReadOnly() {
		acceptLaterHolder(ledger);
		Runnable call = () -> bookings.inCallersTransaction(this.invoice, () -> pay(lenientLedger));
		for (PlatformTransactionManager manager : List.of(manager("lenientLedger"),
				new JdbcTransactionManager(lenientSource))) {
			assertThatExceptionOfType(StaleTokenException.class)
				.isThrownBy(() -> inTransaction("orders", () -> inReadOnlyTransaction(manager, call)));
		}
		assertThat(isPaid(ledger)).isFalse();
	}

	@Test
	void aMethodInATransactionThatEnforcesReadOnlyIsCheckedInTheOneAroundIt() {
		Runnable call = () -> inReadOnlyTransaction(manager("ledger"),
				() -> bookings.inCallersTransaction(this.invoice, () -> {
					read(ledger.local);
					pay(orders.local);
				}));
		inTransaction("orders", call);
		assertThat(isPaid(orders)).isTrue();
		acceptLaterHolder(orders);
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> inTransaction("orders", call));
	}

	@Test
	void aReadOnlyTransactionBetweenTheMethodAndTheOneThatItJoinsIsNotChecked() {
		inTransaction("orders", () -> inReadOnlyTransaction(manager("ledger"),
				() -> bookings.inOrders(this.invoice, () -> pay(orders.local))));
		assertThat(hasToken(orders)).isTrue();
		assertThat(hasToken(ledger)).isFalse();
	}

	@Test
	void aReadOnlyTransactionThatOnlyTheCallerHasJoinedIsNotChecked() {
		inReadOnlyTransaction(manager("ledger"), () -> bookings.readingLedger(() -> inTransaction("orders",
				() -> bookings.inCallersTransaction(this.invoice, () -> pay(orders.local)))));
		assertThat(hasToken(orders)).isTrue();
		assertThat(hasToken(ledger)).isFalse();
	}

	private static PlatformTransactionManager manager(String name) {
		return application.getBean(name, PlatformTransactionManager.class);
	}

	private static void inTransaction(String manager, Runnable work) {
		new TransactionTemplate(manager(manager)).executeWithoutResult((status) -> work.run());
	}

	private static void inReadOnlyTransaction(PlatformTransactionManager manager, Runnable work) {
		TransactionTemplate transactions = new TransactionTemplate(manager);
		transactions.setReadOnly(true);
		transactions.executeWithoutResult((status) -> work.run());
	}

	private static List<String> warnings(CapturedOutput output, String method) {
		return output.getAll().lines().filter((line) -> line.contains("Bookings." + method + " ")).toList();
	}

	private static void read(JdbcTemplate database) {
		database.queryForList("select invoice from payment");
	}

	private void pay(JdbcTemplate database) {
		database.update("insert into payment values (?)", this.invoice);
	}

	private boolean isPaid(Store store) {
		return !store.local.queryForList("select 1 from payment where invoice = ?", this.invoice).isEmpty();
	}

	private boolean hasToken(Store store) {
		return !store.local.queryForList("select 1 from roster_fencing_token where resource = ?", this.invoice)
			.isEmpty();
	}

	private void acceptLaterHolder(Store store) {
		try (Connection connection = store.database.connect()) {
			GUARD.check(connection, this.invoice, Long.MAX_VALUE);
			connection.commit();
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** A database, with plain connections and with a pool for JTA. */
	private static final class Store implements AutoCloseable {

		final Database database;

		final DriverManagerDataSource source;

		final JdbcTemplate local;

		final AgroalDataSource pool;

		final JdbcTemplate xa;

		Store(Database.Product product, String xaDataSource) throws IOException, SQLException {
			this.database = new Database(product);
			this.source = new DriverManagerDataSource(this.database.url());
			this.local = new JdbcTemplate(this.source);
			this.local.execute(FencingGuard.ddl());
			this.local.execute("create table payment (invoice varchar(255))");
			AgroalDataSourceConfigurationSupplier configuration = new AgroalDataSourceConfigurationSupplier();
			configuration.connectionPoolConfiguration()
				.maxSize(2)
				.transactionIntegration(new NarayanaTransactionIntegration(TransactionManager.transactionManager(),
						new TransactionSynchronizationRegistryImple()))
				.connectionFactoryConfiguration()
				.connectionProviderClassName(xaDataSource)
				.jdbcUrl(this.database.url());
			this.pool = AgroalDataSource.from(configuration);
			this.xa = new JdbcTemplate(this.pool);
		}

		@Override
		public void close() throws IOException {
			this.pool.close();
			this.database.close();
		}

	}

	@EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
	@Import(Bookings.class)
	static class Managers {

		@Bean
		JtaTransactionManager jta() {
			return new JtaTransactionManager(TransactionManager.transactionManager());
		}

		@Bean
		JdbcTransactionManager ledger() {
			return new JdbcTransactionManager(ledger.source);
		}

		@Bean
		JdbcTransactionManager lenientLedger() {
			return new JdbcTransactionManager(lenientSource);
		}

		@Bean
		JdbcTransactionManager orders() {
			return new JdbcTransactionManager(orders.source);
		}

		@Bean
		LocalContainerEntityManagerFactoryBean entityManagerFactory() {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			factory.setDataSource(orders.source);
			factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
			factory.setManagedTypes(PersistenceManagedTypes.of());
			return factory;
		}

		@Bean
		JpaTransactionManager ordersWithJpa(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

	}

	static class Bookings {

		private static final String NAME = "#{#invoice}";

		@WithLock(value = NAME, fenced = true)
		@Transactional("jta")
		void underJta(String invoice, Runnable work) {
			work.run();
		}

		@WithLock(value = NAME, fenced = true)
		void warned(String invoice) {
		}

		@WithLock(value = NAME, fenced = true)
		@Transactional("jta")
		void joining(String invoice) {
		}

		@WithLock(NAME)
		@Transactional("jta")
		void guarded(String invoice, JdbcTemplate database, Runnable work) {
			long token = CurrentLock.get().fencingToken();
			database.execute((ConnectionCallback<Long>) (connection) -> {
				GUARD.check(connection, invoice, token);
				return token;
			});
			work.run();
		}

		@WithLock(value = NAME, fenced = true)
		@Transactional("ledger")
		void inLedger(String invoice, Runnable work) {
			work.run();
		}

		@WithLock(value = NAME, fenced = true)
		@Transactional("lenientLedger")
		void inLenientLedger(String invoice, Runnable work) {
			work.run();
		}

		@WithLock(value = NAME, fenced = true)
		void inCallersTransaction(String invoice, Runnable work) {
			work.run();
		}

		@Transactional(value = "ledger", readOnly = true)
		void readingLedger(Runnable work) {
			work.run();
		}

		@WithLock(value = NAME, fenced = true)
		@Transactional("orders")
		void inOrders(String invoice, Runnable work) {
			work.run();
		}

	}

}
