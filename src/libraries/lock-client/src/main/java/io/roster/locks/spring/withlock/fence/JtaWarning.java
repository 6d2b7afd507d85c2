package io.roster.locks.spring.withlock.fence;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

import io.roster.locks.spring.withlock.method.LockedMethod;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns about a fenced method in a JTA transaction. Such a transaction has no database of
 * its own, so the token is checked only in the databases that the caller has already
 * used. Whether the method writes in another database cannot be observed.
 */
final class JtaWarning {

	static final String REMEDY = "Remove fenced, and call FencingGuard in the method: "
			+ "see \"With JTA\" in Roster's guide how-to/fencing.md";

	/** Users put this name into their configuration. */
	private static final String LOGGER = "io.roster.locks.fenced.jta";

	private static final Logger log = LoggerFactory.getLogger(LOGGER);

	private static final Map<LockedMethod, Boolean> WARNED_METHODS = Collections.synchronizedMap(new WeakHashMap<>());

	private JtaWarning() {
	}

	static void logOnceIfUnderJta(FencedTransaction transaction, LockedMethod method) {
		if (transaction.isJta() && WARNED_METHODS.put(method, true) == null) {
			log.warn("{} is fenced, and runs in a JTA transaction. The token is checked only in the databases that "
					+ "the caller has already used, so a stale holder can write in any other. {}. If the method writes "
					+ "only in those databases, switch this warning off with logging.level.{}=off", method, REMEDY,
					LOGGER);
		}
	}

}
