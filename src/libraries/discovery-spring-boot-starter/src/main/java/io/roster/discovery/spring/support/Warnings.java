package io.roster.discovery.spring.support;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs code that inspects the application only to warn about it.
 */
public final class Warnings {

	private static final Logger logger = LoggerFactory.getLogger(Warnings.class);

	private Warnings() {
	}

	/**
	 * Runs a check on the current thread. If the check fails, its warning is left out.
	 * @param check logs the warning if it applies; must neither block nor change anything
	 */
	public static void check(Runnable check) {
		try {
			check.run();
		}
		catch (RuntimeException | LinkageError | StackOverflowError ex) {
			logger.debug("A warning is left out, because its check has failed", ex);
		}
	}

}
