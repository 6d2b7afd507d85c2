package io.roster.registry.instances.history;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * Configuration properties that limit the history of instances.
 *
 * @param maxEvents the maximum number of events in the history, from 1 to 1000000
 * @param retention the maximum age of an event in the history
 */
@ConfigurationProperties("roster.history")
public record HistoryProperties(@DefaultValue("10000") int maxEvents, @DefaultValue("24h") Duration retention) {

	private static final int MAX_EVENTS_LIMIT = 1_000_000;

	/**
	 * Validates that the number of events is in range and that the retention is positive.
	 */
	public HistoryProperties {
		Assert.isTrue(maxEvents >= 1 && maxEvents <= MAX_EVENTS_LIMIT,
				"roster.history.max-events must be from 1 to " + MAX_EVENTS_LIMIT + ", but is " + maxEvents);
		Assert.isTrue(retention.compareTo(Duration.ZERO) > 0,
				"roster.history.retention must be positive, but is " + retention);
	}

}
