package io.roster.acceptance.upgrade;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

import io.roster.fencing.FencingGuard;
import io.roster.fencing.StaleTokenException;

/**
 * Writes the table of the fencing guard into a script, or goes on with the table of the
 * script. Runs with the fencing guard of any release.
 */
public final class FencingProgram {

	private static final Map<String, Long> TOKENS = Map.of("bike-7", 42L, "Konto Zürich", (3L << 48) + 17);

	private FencingProgram() {
	}

	/**
	 * The program.
	 * @param args the file of the script
	 */
	public static void main(String[] args) throws SQLException {
		try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:");
				Statement statement = connection.createStatement()) {
			boolean exists = Files.exists(Path.of(args[0]));
			if (exists) {
				statement.execute("runscript from '" + args[0] + "'");
			}
			// As applications do at each start, in one way or the other
			statement.execute(FencingGuard.ddl());
			statement.execute("runscript from 'classpath:io/roster/fencing/schema.sql'");
			connection.setAutoCommit(false);
			FencingGuard guard = new FencingGuard();
			for (Map.Entry<String, Long> entry : TOKENS.entrySet()) {
				if (exists) {
					requireStale(guard, connection, entry.getKey(), entry.getValue() - 1);
				}
				guard.check(connection, entry.getKey(), entry.getValue());
			}
			connection.commit();
			if (!exists) {
				statement.execute("script nosettings to '" + args[0] + "'");
			}
		}
	}

	private static void requireStale(FencingGuard guard, Connection connection, String resource, long token)
			throws SQLException {
		try {
			guard.check(connection, resource, token);
		}
		catch (StaleTokenException ex) {
			return;
		}
		throw new IllegalStateException("the table has forgotten the token of " + resource);
	}

}
