package io.roster.locks.spring.withlock.fence;

import java.sql.Connection;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Inspects a {@link LazyConnectionDataSourceProxy} and its connections, without making it
 * fetch a real connection. That would call the application's routing too early.
 */
final class LazyConnections {

	private LazyConnections() {
	}

	/**
	 * Returns whether a lazy connection has run no statement yet. Only its description
	 * shows that: {@code unwrap} and {@code getTargetConnection} fetch the connection.
	 */
	static boolean isUnused(Connection connection) {
		return String.valueOf(connection).contains("Lazy Connection proxy");
	}

	/** Returns whether the next statement may still choose the database. */
	static boolean isUnrouted(DataSource database, Connection connection) {
		// Another wrapper can hide the description.
		return isRoutedLazily(database) && (!(connection instanceof ConnectionProxy) || isUnused(connection));
	}

	private static boolean isRoutedLazily(DataSource database) {
		boolean isLazy = false;
		DataSource current = database;
		while (current instanceof DelegatingDataSource delegating) {
			isLazy |= delegating instanceof LazyConnectionDataSourceProxy;
			current = delegating.getTargetDataSource();
		}
		return isLazy && current instanceof AbstractRoutingDataSource;
	}

}
