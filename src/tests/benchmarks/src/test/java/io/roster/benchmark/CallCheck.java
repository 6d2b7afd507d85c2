package io.roster.benchmark;

import java.util.Set;
import java.util.concurrent.Callable;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;

/**
 * The result of calls to a service with one healthy instance and one that refuses
 * connections. Shows whether a contender retries and measures.
 *
 * @param failed the calls that have failed
 * @param timed the attempts that the load balancer's timers have recorded
 */
record CallCheck(long failed, long timed) {

	static final String SERVICE = "half-dead";

	static final int CALLS = 10;

	private static final Set<String> TIMERS = Set.of("roster.discovery.attempts", "loadbalancer.requests.success",
			"loadbalancer.requests.failed");

	static CallCheck run(Callable<Boolean> call, ApplicationContext context) {
		// A gateway logs a stack trace for each failure.
		LoggingSystem logging = context.getBean(LoggingSystem.class);
		logging.setLogLevel(LoggingSystem.ROOT_LOGGER_NAME, LogLevel.OFF);
		long timedBefore = countTimed(context);
		long failed = 0;
		for (int i = 0; i < CALLS; i++) {
			if (!succeeds(call)) {
				failed++;
			}
		}
		logging.setLogLevel(LoggingSystem.ROOT_LOGGER_NAME, LogLevel.ERROR);
		return new CallCheck(failed, countTimed(context) - timedBefore);
	}

	private static boolean succeeds(Callable<Boolean> call) {
		try {
			return call.call();
		}
		catch (Exception ex) {
			return false;
		}
	}

	private static long countTimed(ApplicationContext context) {
		Search search = Search.in(context.getBean(MeterRegistry.class)).name(TIMERS::contains);
		return search.timers().stream().mapToLong(Timer::count).sum();
	}

	static CallCheck parse(String line) {
		String[] words = line.split(" ", -1);
		return new CallCheck(Long.parseLong(words[0]), Long.parseLong(words[1]));
	}

	String line() {
		return this.failed + " " + this.timed;
	}

	boolean isExpectedOf(CallSetup setup) {
		return switch (setup) {
			case ROSTER, EQUIPPED_PEER -> this.failed == 0 && this.timed >= CALLS;
			case PEER -> this.failed == CALLS / 2 && this.timed == 0;
		};
	}

	@Override
	public String toString() {
		return this.failed + " failed, " + this.timed + " attempts timed";
	}

}
