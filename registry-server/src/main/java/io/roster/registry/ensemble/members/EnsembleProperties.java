package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.util.List;

import io.roster.ensemble.status.MemberAddress;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * How registry-server observes the members of the ensemble.
 *
 * @param surveyInterval the pause between two status requests to all members. Elections
 * are detected by these requests
 * @param elections the number of elections that are kept in the history
 * @param observers the client addresses (host:port) of ZooKeeper observers that the
 * voting members do not list
 */
@ConfigurationProperties("roster.ensemble")
record EnsembleProperties(@DefaultValue("2s") Duration surveyInterval, @DefaultValue("100") int elections,
		@DefaultValue List<String> observers) {

	/**
	 * Checks that the survey interval is at least 100 ms, that at least one election is
	 * kept, and that the observer addresses are valid. The error for a malformed address
	 * includes that address.
	 */
	EnsembleProperties {
		Assert.isTrue(surveyInterval.toMillis() >= 100,
				"roster.ensemble.survey-interval must be at least 100ms, but is " + surveyInterval.toMillis() + "ms");
		Assert.isTrue(elections >= 1, "roster.ensemble.elections must be at least 1, but is " + elections);
		observers.forEach(MemberAddress::parse);
	}

	List<MemberAddress> observerAddresses() {
		return this.observers.stream().map(MemberAddress::parse).toList();
	}

}
