package io.roster.fencing;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

class TokenOrderTests {

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID();

	private final FencingGuard guard = new FencingGuard();

	@ParameterizedTest
	@CsvSource({ "0, 0, false", "0, 1, false", "1, 0, true" })
	void zeroIsATokenLikeAnyOther(long first, long second, boolean stale) throws SQLException {
		try (Connection connection = connect()) {
			this.guard.check(connection, "bike", first);
			assertThat(isStale(() -> this.guard.check(connection, "bike", second))).isEqualTo(stale);
			assertThat(this.guard.lastToken(connection, "bike")).hasValue(Math.max(first, second));
		}
	}

	@ParameterizedTest
	@CsvSource({ "5, 4, true", "5, 5, false", "5, 6, false" })
	void theHigherTokenIsStoredIfAnotherWriterInsertsTheRowFirst(long other, long own, boolean stale)
			throws SQLException {
		try (Connection connection = connect(); Connection rival = connect()) {
			// The guard sets a savepoint between its search for the row and its insert.
			InvocationHandler race = (proxy, method, arguments) -> {
				if (method.getName().equals("setSavepoint")) {
					this.guard.check(rival, "bike", other);
					rival.commit();
				}
				return method.invoke(connection, arguments);
			};
			Connection overtaken = (Connection) Proxy.newProxyInstance(getClass().getClassLoader(),
					new Class<?>[] { Connection.class }, race);
			assertThat(isStale(() -> this.guard.check(overtaken, "bike", own))).isEqualTo(stale);
			assertThat(this.guard.lastToken(connection, "bike")).hasValue(Math.max(other, own));
		}
	}

	@ParameterizedTest
	@CsvSource({ "4, true", "5, false", "6, false" })
	void theHighestAcceptedTokenCanBecomeTheFloor(long token, boolean stale) throws SQLException {
		try (Connection connection = connect()) {
			this.guard.check(connection, "old", 4);
			this.guard.check(connection, "new", 5);
			assertThat(this.guard.removeBelow(connection, 5)).isOne();
			assertThat(isStale(() -> this.guard.check(connection, "old", token))).isEqualTo(stale);
		}
	}

	private static boolean isStale(ThrowingCallable write) {
		return catchThrowableOfType(StaleTokenException.class, write) != null;
	}

	private Connection connect() throws SQLException {
		Connection connection = DriverManager.getConnection(this.url);
		try (Statement statement = connection.createStatement()) {
			statement.execute(FencingGuard.ddl(connection));
		}
		connection.setAutoCommit(false);
		return connection;
	}

}
