package io.roster.databasetests;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.fencing.FencedRow;
import io.roster.fencing.FencingGuard;
import io.roster.fencing.StaleTokenException;
import io.roster.fencing.dialect.Dialect;
import io.roster.fencing.dialect.Trait;
import io.roster.locks.spring.WithLock;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.test.context.support.TestPropertySourceUtils;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * No stale holder writes in SQLite, HSQLDB and Derby, nor in the database at the JDBC URL
 * in the system property {@code fencing.url}.
 */
class OtherDatabasesTests {

	private static final String GIVEN = "the given database";

	/** A double cannot tell the numbers next to this one apart. */
	private static final long TOKEN = 134_639_120_126_312_459L;

	private static final int THREADS = 4;

	private static final AtomicInteger DATABASES = new AtomicInteger();

	/** Each test points the data source at its own database. */
	private static final DriverManagerDataSource SOURCE = new DriverManagerDataSource("jdbc:h2:mem:");

	private static ConfigurableApplicationContext application;

	private final FencingGuard guard = new FencingGuard();

	private final FencedRow account = new FencedRow("fenced_account", "id", "last_token");

	private final JdbcTemplate jdbc = new JdbcTemplate(SOURCE);

	private final List<String> createdTables = new ArrayList<>();

	@TempDir
	private Path folder;

	static List<String> databases() {
		List<String> names = new ArrayList<>(List.of("SQLite", "SQLite WAL", "HSQLDB", "HSQLDB MVCC", "Derby"));
		if (System.getProperty("fencing.url") != null) {
			names.add(GIVEN);
		}
		return names;
	}

	@BeforeAll
	static void start() {
		System.setProperty("derby.stream.error.file", "target/derby.log");
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertySourceUtils.addInlinedPropertiesToEnvironment(environment, "roster.test.embedded=true",
				"roster.locks.client.wait=60s", "spring.sql.init.mode=never", "spring.main.banner-mode=off");
		application = new SpringApplicationBuilder(Bank.class).environment(environment).run();
	}

	@AfterAll
	static void stop() {
		application.close();
	}

	@AfterEach
	void dropTables() {
		this.createdTables.forEach((table) -> this.jdbc.execute("drop table " + table));
	}

	@ParameterizedTest
	@MethodSource("databases")
	void tokensMayGrowAndRepeatButNotShrink(String database) throws SQLException {
		create(database);
		for (Check check : checks("invoice")) {
			assertThat(commits(check, TOKEN)).isTrue();
			assertThat(commits(check, TOKEN)).isTrue();
			assertThat(commits(check, TOKEN + 2)).isTrue();
			assertThat(commits(check, TOKEN + 1)).isFalse();
		}
		inTransaction((connection) -> {
			assertThat(this.guard.lastToken(connection, "invoice")).hasValue(TOKEN + 2);
			assertThat(this.account.lastToken(connection, 1)).hasValue(TOKEN + 2);
			assertThat(this.account.check(connection, 2, TOKEN)).isFalse();
		});
	}

	@ParameterizedTest
	@MethodSource("databases")
	void similarNamesAreOtherResources(String database) throws SQLException {
		create(database);
		long token = 20;
		for (String name : List.of("code-ab", "code-AB", "code-\u00e1b", "\u9501".repeat(255), "\u9502".repeat(255))) {
			assertThat(commits(guarding(name), --token)).as(name).isTrue();
		}
		if (dialect().has(Trait.IGNORES_TRAILING_SPACES)) {
			assertThat(commits(guarding("code-ab "), 1)).isFalse();
			assertThatIllegalArgumentException().isThrownBy(() -> commits(guarding(" "), 500));
		}
		else {
			assertThat(commits(guarding(" "), 500)).isTrue();
			assertThat(commits(guarding("code-ab "), 1)).isTrue();
		}
	}

	@ParameterizedTest
	@MethodSource("databases")
	void noLowerTokenIsWrittenAfterAGreaterOne(String database) throws Exception {
		create(database);
		for (Check check : checks("invoice")) {
			race(check, 15);
		}
	}

	@ParameterizedTest
	@MethodSource("databases")
	void theGreatestOfSeveralFirstWritesCommitsLast(String database) throws Exception {
		create(database);
		for (int invoice = 0; invoice < 15; invoice++) {
			race(guarding("invoice-" + invoice), 1);
		}
	}

	@ParameterizedTest
	@MethodSource("databases")
	void aStaleHolderDoesNotMakeARemovedRowAgain(String database) throws SQLException {
		create(database);
		assertThat(commits(guarding("old"), 3)).isTrue();
		assertThat(commits(guarding("new"), 9)).isTrue();
		if (dialect() == Dialect.ORACLE) {
			assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
				.isThrownBy(() -> inTransaction((connection) -> this.guard.removeBelow(connection, 8)));
		}
		else {
			inTransaction((connection) -> assertThat(this.guard.removeBelow(connection, 8)).isOne());
		}
		assertThat(commits(guarding("old"), 2)).isFalse();
		assertThat(commits(guarding("old"), 8)).isTrue();
	}

	@ParameterizedTest
	@MethodSource("databases")
	void aFencedMethodLosesNoUpdateAndDoesNotRunWithAStaleToken(String database) throws Exception {
		Deposits deposits = application.getBean(Deposits.class);
		use(database);
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(deposits::add)
			.withMessageContaining("FencingGuard.ddl");
		createTables();
		inThreads(() -> deposits.add() + deposits.add());
		assertThat(commits(guarding("deposits"), Long.MAX_VALUE)).isTrue();
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(deposits::add);
		assertThat(deposits.balance()).isEqualTo(2 * THREADS);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void springRunsTheScript(String database) throws SQLException {
		use(database);
		ResourceDatabasePopulator script = new ResourceDatabasePopulator(
				new ClassPathResource("io/roster/fencing/" + dialect().script()));
		script.execute(SOURCE);
		this.createdTables.add("roster_fencing_token");
		assertThat(commits(guarding("invoice"), 2)).isTrue();
		if (dialect() != Dialect.ORACLE && dialect() != Dialect.DERBY) {
			script.execute(SOURCE);
		}
		assertThat(commits(guarding("invoice"), 1)).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "SQLite", "SQLite WAL" })
	void aSqliteTransactionThatHasReadMustBeRepeatedBesideAWriter(String database) throws SQLException {
		create(database);
		try (Connection writer = connect(); Connection reader = connect()) {
			this.guard.check(writer, "invoice", 9);
			assertThat(this.account.lastToken(reader, 1)).hasValue(0);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> this.guard.check(reader, "invoice", 8))
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"));
		}
	}

	@Test
	void removalsInSqliteWaitForOtherWriters() throws Exception {
		create("SQLite WAL");
		inThreads(() -> {
			for (int i = 0; i < 20; i++) {
				assertThat(commits(guarding("invoice"), 9)).isTrue();
				inTransaction((connection) -> assertThat(this.guard.removeBelow(connection, 8)).isZero());
			}
			return 0;
		});
	}

	@Test
	void derbyLocksARowThatAppearsWithTheSameTokenDuringTheCheck() throws SQLException {
		create("Derby");
		AtomicInteger statements = new AtomicInteger();
		inTransaction((connection) -> {
			ProxyFactory overtaken = new ProxyFactory(Connection.class, (MethodInterceptor) (call) -> {
				if (call.getMethod().getName().equals("prepareStatement") && statements.incrementAndGet() == 2) {
					this.jdbc.update("insert into fenced_account values (2, 0, 7)");
				}
				return call.proceed();
			});
			overtaken.setTarget(connection);
			assertThat(this.account.check((Connection) overtaken.getProxy(), 2, 7)).isTrue();
			assertThat(this.jdbc.queryForList(
					"select mode from syscs_diag.lock_table where tablename = 'FENCED_ACCOUNT' and type = 'ROW'",
					String.class))
				.contains("X");
		});
	}

	/**
	 * In each round, all threads write at once, with different tokens. A writer records
	 * its token between the check and the commit, where only the check excludes others.
	 */
	private void race(Check check, int rounds) throws Exception {
		AtomicLong tokens = new AtomicLong(TOKEN);
		CyclicBarrier together = new CyclicBarrier(THREADS);
		List<Long> written = Collections.synchronizedList(new ArrayList<>());
		Check write = (connection, token) -> {
			check.run(connection, token);
			Thread.yield();
			written.add(token);
		};
		inThreads(() -> {
			for (int round = 0; round < rounds; round++) {
				long token = tokens.incrementAndGet();
				together.await(60, TimeUnit.SECONDS);
				commits(write, token);
			}
			return 0;
		});
		assertThat(written).isSorted().endsWith(tokens.get());
	}

	private static void inThreads(Callable<Integer> work) throws Exception {
		ExecutorService threads = Executors.newFixedThreadPool(THREADS);
		try {
			for (Future<Integer> result : threads.invokeAll(Collections.nCopies(THREADS, work), 2, TimeUnit.MINUTES)) {
				result.get();
			}
		}
		finally {
			threads.shutdownNow();
		}
	}

	private List<Check> checks(String resource) {
		return List.of(guarding(resource),
				(connection, token) -> assertThat(this.account.check(connection, 1, token)).isTrue());
	}

	private Check guarding(String resource) {
		return (connection, token) -> this.guard.check(connection, resource, token);
	}

	private boolean commits(Check check, long token) throws SQLException {
		try {
			inTransaction((connection) -> check.run(connection, token));
			return true;
		}
		catch (StaleTokenException ex) {
			return false;
		}
	}

	private void inTransaction(Work work) throws SQLException {
		try (Connection connection = connect()) {
			try {
				work.run(connection);
				connection.commit();
			}
			finally {
				connection.rollback();
			}
		}
	}

	private Connection connect() throws SQLException {
		Connection connection = DriverManager.getConnection(Objects.requireNonNull(SOURCE.getUrl()));
		connection.setAutoCommit(false);
		return connection;
	}

	private Dialect dialect() {
		return Objects.requireNonNull(this.jdbc.execute((ConnectionCallback<Dialect>) Dialect::of));
	}

	private void create(String database) throws SQLException {
		use(database);
		createTables();
	}

	private void use(String database) {
		String sqlite = "jdbc:sqlite:" + this.folder.resolve("bank.db") + "?busy_timeout=60000&synchronous=off";
		String name = "bank" + DATABASES.incrementAndGet();
		SOURCE.setUrl(switch (database) {
			case "SQLite" -> sqlite;
			case "SQLite WAL" -> sqlite + "&journal_mode=wal";
			case "HSQLDB" -> "jdbc:hsqldb:mem:" + name;
			case "HSQLDB MVCC" -> "jdbc:hsqldb:mem:" + name + ";hsqldb.tx=mvcc";
			case "Derby" -> "jdbc:derby:memory:bank;create=true";
			default -> System.getProperty("fencing.url");
		});
		assertThatExceptionOfType(DataAccessException.class).as("the database has no tokens, which a test would drop")
			.isThrownBy(() -> this.jdbc.execute("select count(*) from roster_fencing_token"));
	}

	private void createTables() throws SQLException {
		try (Connection connection = SOURCE.getConnection(); Statement statement = connection.createStatement()) {
			statement.execute(FencingGuard.ddl(connection));
			this.createdTables.add("roster_fencing_token");
			statement.execute(
					"create table fenced_account (id int primary key, balance int, last_token numeric(19) not null)");
			this.createdTables.add("fenced_account");
			statement.execute("insert into fenced_account values (1, 0, 0)");
		}
	}

	private interface Check {

		void run(Connection connection, long token) throws SQLException;

	}

	private interface Work {

		void run(Connection connection) throws SQLException;

	}

	@EnableAutoConfiguration(exclude = HibernateJpaAutoConfiguration.class,
			excludeName = "org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration")
	@Import(Deposits.class)
	static class Bank {

		@Bean
		DriverManagerDataSource dataSource() {
			return SOURCE;
		}

		@Bean
		JdbcTransactionManager transactionManager(DriverManagerDataSource source) {
			return new JdbcTransactionManager(source);
		}

	}

	static class Deposits {

		private final JdbcTemplate jdbc;

		Deposits(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@WithLock(value = "deposits", fenced = true)
		@Transactional
		int add() {
			return this.jdbc.update("update fenced_account set balance = ?", balance() + 1);
		}

		int balance() {
			return Objects
				.requireNonNull(this.jdbc.queryForObject("select balance from fenced_account", Integer.class));
		}

	}

}
