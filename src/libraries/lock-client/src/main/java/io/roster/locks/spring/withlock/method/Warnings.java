package io.roster.locks.spring.withlock.method;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the checks that can only lead to a warning. A check that fails is skipped, so it
 * never fails a start or a call. Intended for internal use by Roster.
 */
public final class Warnings {

	private static final Logger log = LoggerFactory.getLogger(Warnings.class);

	private Warnings() {
	}

	/**
	 * Runs a check on the current thread, and logs its failure at debug level.
	 * @param check code that inspects the application, and may log a warning
	 */
	public static void check(Check check) {
		try {
			check.run();
		}
		catch (Exception | LinkageError | StackOverflowError ex) {
			log.debug("A check for a warning was skipped", ex);
		}
	}

	/** Code that inspects the application, and may log a warning. */
	public interface Check {

		void run() throws Exception;

	}

}
