package io.roster.locks.spring.withlock.fence;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

import javax.sql.DataSource;

import io.roster.locks.spring.withlock.method.LockedMethod;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Warns about a fenced method whose transaction chooses its database at the first
 * statement. That statement is the check of the token, so a choice inside the method
 * comes too late. Whether the method makes such a choice cannot be observed.
 */
final class RoutingWarning {

	/** Users put this name into their configuration. */
	private static final String LOGGER = "io.roster.locks.fenced.routing";

	private static final Logger log = LoggerFactory.getLogger(LOGGER);

	private static final Map<LockedMethod, Boolean> WARNED_METHODS = Collections.synchronizedMap(new WeakHashMap<>());

	private RoutingWarning() {
	}

	static void logOnceIfRoutedLazily(DataSource database, LockedMethod method) {
		if (isRoutedLazily(database) && WARNED_METHODS.put(method, true) == null) {
			log.warn("{} is fenced, and its transaction has a LazyConnectionDataSourceProxy over an "
					+ "AbstractRoutingDataSource. The check of the token chooses the database before the method runs, "
					+ "so a tenant that the method chooses is ignored. Choose the tenant before the call. "
					+ "If your program does, switch this warning off with logging.level.{}=off", method, LOGGER);
		}
	}

	/** Avoids {@code unwrap}, which can call the application's routing. */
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
