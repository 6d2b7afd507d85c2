package io.roster.registry.instances.calls;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * Configuration properties for the evaluation of call reports.
 *
 * @param failureThreshold the percentage of one application's requests to a service that
 * must fail for the service to count as failing, from 5 to 95
 */
@ConfigurationProperties("roster.calls")
public record CallsProperties(@DefaultValue("20") int failureThreshold) {

	/**
	 * Checks that the threshold is from 5 to 95. Reports are too coarse for a threshold
	 * near 0 or 100.
	 */
	public CallsProperties {
		Assert.isTrue(failureThreshold >= 5 && failureThreshold <= 95,
				"roster.calls.failure-threshold must be a percentage from 5 to 95, but is " + failureThreshold);
	}

}
