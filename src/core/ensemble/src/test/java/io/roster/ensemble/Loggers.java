package io.roster.ensemble;

import java.time.Duration;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import org.awaitility.Awaitility;
import org.slf4j.LoggerFactory;

/** Finds the loggers that a test listens to. */
public final class Loggers {

	private Loggers() {
	}

	/**
	 * Finds the logger of a class.
	 * @param type the class
	 * @return its logger
	 */
	public static Logger of(Class<?> type) {
		return of(type.getName());
	}

	/**
	 * Finds a logger. Waits if another test is just starting the logging: until then,
	 * SLF4J returns loggers that are not Logback's.
	 * @param name the name of the logger
	 * @return the logger
	 */
	public static Logger of(String name) {
		Awaitility.await()
			.pollDelay(Duration.ZERO)
			.atMost(Duration.ofSeconds(30))
			.until(() -> LoggerFactory.getILoggerFactory() instanceof LoggerContext);
		return (Logger) LoggerFactory.getLogger(name);
	}

}
