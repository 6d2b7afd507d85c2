package io.roster.databasetests;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import io.roster.fencing.FencingGuard;
import io.roster.fencing.StaleTokenException;
import io.roster.locks.spring.WithLock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.context.support.TestPropertySourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Locked methods whose transaction chooses the database at its first statement. */
class TenantRoutingTests {

	private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

	private static final AtomicInteger LOOKUPS = new AtomicInteger();

	private static final DataSource MAIN = database("main");

	private static final DataSource ACME = database("acme");

	private static ConfigurableApplicationContext application;

	private static Payments payments;

	@BeforeAll
	static void start() {
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertySourceUtils.addInlinedPropertiesToEnvironment(environment, "roster.test.embedded=true",
				"spring.main.banner-mode=off", "spring.application.name=shop");
		application = new SpringApplicationBuilder(Tenants.class).environment(environment).run();
		payments = application.getBean(Payments.class);
	}

	@AfterAll
	static void stop() {
		application.close();
	}

	@BeforeEach
	void deletePayments() {
		List.of(MAIN, ACME).forEach((database) -> new JdbcTemplate(database).update("delete from payment"));
	}

	@Test
	void aFencedMethodIsRefusedBeforeADatabaseIsChosen() {
		assertThat(application.getBean(PlatformTransactionManager.class)).isInstanceOf(JpaTransactionManager.class);
		int lookups = LOOKUPS.get();
		assertThatIllegalStateException().isThrownBy(() -> payments.fenced(() -> asAcme(() -> pay(1))))
			.withMessageContainingAll("Payments.fenced ", "Choose the tenant before the call", "replicas",
					"callerChoosesDatabase = true");
		assertThat(LOOKUPS).hasValue(lookups);
		assertThat(paid(MAIN)).isEmpty();
		assertThat(paid(ACME)).isEmpty();
	}

	@Test
	void aMethodThatLeavesTheChoiceToItsCallerIsFencedInTheTenantsDatabase() {
		asAcme(() -> payments.declared(() -> pay(1)));
		new JdbcTemplate(ACME).update("update roster_fencing_token set last_token = ? where resource = 'declared'",
				Long.MAX_VALUE);
		assertThatExceptionOfType(StaleTokenException.class)
			.isThrownBy(() -> asAcme(() -> payments.declared(() -> pay(2))));
		assertThat(paid(ACME)).containsExactly(1);
	}

	@Test
	void aFencedTaskChecksOnlyTheTokenOfItsWrittenLock() {
		asAcme(payments::task);
		JdbcTemplate acme = new JdbcTemplate(ACME);
		assertThat(acme.queryForList("select resource from roster_fencing_token", String.class)).contains("task")
			.doesNotContain("shop:task");
		acme.update("update roster_fencing_token set last_token = ? where resource = 'task'", Long.MAX_VALUE);
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> asAcme(payments::task));
	}

	@Test
	void aTransactionThatHasAlreadyChosenItsDatabaseNeedsNoDeclaration() {
		application.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
			asAcme(() -> pay(1));
			payments.fenced(() -> pay(2));
		});
		assertThat(paid(ACME)).containsExactly(1, 2);
	}

	@Test
	void anUnfencedMethodChoosesItsTenantAlsoInTheCallersTransaction() {
		payments.unfenced(() -> asAcme(() -> pay(1)));
		application.getBean(TransactionTemplate.class)
			.executeWithoutResult((status) -> payments.unfenced(() -> asAcme(() -> pay(2))));
		assertThat(paid(ACME)).containsExactly(1, 2);
	}

	@Test
	void onlyALazyProxyOverTheRoutingIsRefused() {
		joinTransactionOf(routing(MAIN));
		joinTransactionOf(new LazyConnectionDataSourceProxy(MAIN));
		joinTransactionOf(routing(new LazyConnectionDataSourceProxy(MAIN)));
		assertThatIllegalStateException()
			.isThrownBy(() -> joinTransactionOf(new LazyConnectionDataSourceProxy(routing(MAIN))))
			.withMessageContaining("callerChoosesDatabase");
	}

	private void joinTransactionOf(DataSource database) {
		new TransactionTemplate(new JdbcTransactionManager(database))
			.executeWithoutResult((status) -> payments.joining());
	}

	private static void asAcme(Runnable work) {
		TENANT.set("acme");
		try {
			work.run();
		}
		finally {
			TENANT.remove();
		}
	}

	private static void pay(int id) {
		application.getBean(JdbcTemplate.class).update("insert into payment values (?)", id);
	}

	private static List<@Nullable Integer> paid(DataSource database) {
		return new JdbcTemplate(database).queryForList("select id from payment order by id", Integer.class);
	}

	private static DataSource database(String tenant) {
		DataSource database = new DriverManagerDataSource("jdbc:h2:mem:tenant-" + tenant + ";DB_CLOSE_DELAY=-1");
		new JdbcTemplate(database).execute(FencingGuard.ddl());
		new JdbcTemplate(database).execute("create table payment (id int)");
		return database;
	}

	private static DataSource routing(DataSource byDefault) {
		AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {

			@Override
			protected @Nullable Object determineCurrentLookupKey() {
				LOOKUPS.incrementAndGet();
				return TENANT.get();
			}

		};
		routing.setTargetDataSources(Map.of("acme", ACME));
		routing.setDefaultTargetDataSource(byDefault);
		routing.afterPropertiesSet();
		return routing;
	}

	@EnableAutoConfiguration
	@Import(Payments.class)
	static class Tenants {

		@Bean
		DataSource dataSource() {
			DataSource lazy = new LazyConnectionDataSourceProxy(new DelegatingDataSource(routing(MAIN)));
			return new DelegatingDataSource(lazy);
		}

	}

	static class Payments {

		@Scheduled(cron = Scheduled.CRON_DISABLED)
		@WithLock(value = "task", fenced = true, callerChoosesDatabase = true)
		@Transactional
		public void task() {
		}

		@WithLock("payments")
		@Transactional
		void unfenced(Runnable work) {
			work.run();
		}

		@WithLock(value = { "payments", "invoices" }, fenced = true)
		@Transactional
		void fenced(Runnable work) {
			work.run();
		}

		@WithLock(value = "payments", fenced = true)
		void joining() {
		}

		@WithLock(value = "declared", fenced = true, callerChoosesDatabase = true)
		@Transactional
		void declared(Runnable work) {
			work.run();
		}

	}

}
