package io.roster.discovery.spring.lane;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.roster.discovery.lane.Lanes;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Configuration properties for the lane of this application and for assigning requests to
 * lanes.
 *
 * @param lane the lane of this instance, such as anna or canary. The instance receives
 * only requests in this lane
 * @param lanes how requests are assigned to lanes
 */
@ConfigurationProperties("roster")
record LaneProperties(@Nullable String lane, @DefaultValue Entry lanes) {

	/**
	 * Returns the validated lane of this instance, or {@code null} if the property is
	 * missing or blank.
	 */
	@Nullable String ownLane() {
		if (this.lane == null || this.lane.isBlank()) {
			return null;
		}
		return requireValidLane("roster.lane", this.lane);
	}

	/**
	 * Throws an exception if {@code roster.lane} is set, {@code roster.lanes.gateway} is
	 * {@code true}, or {@code roster.lanes.allowed} is not empty. It would be unsafe to
	 * ignore these settings when lanes are off.
	 */
	void requireNoUseOfLanes() {
		if (ownLane() != null) {
			throw lanesDisabledException("roster.lane", this.lane);
		}
		if (Boolean.TRUE.equals(this.lanes.gateway())) {
			throw lanesDisabledException("roster.lanes.gateway", true);
		}
		if (!this.lanes.allowed().isEmpty()) {
			throw lanesDisabledException("roster.lanes.allowed", this.lanes.allowed());
		}
	}

	private static RuntimeException lanesDisabledException(String property, @Nullable Object value) {
		return new InvalidConfigurationPropertyValueException(property, value,
				"It cannot work with roster.lanes.enabled=false. Remove one of the two properties.");
	}

	private static String requireValidLane(String property, String lane) {
		try {
			return Lanes.require(lane);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(property, lane, ex.getMessage());
		}
	}

	/**
	 * Properties for assigning requests to lanes.
	 *
	 * @param enabled whether this application reads and propagates the lane of a request
	 * @param gateway whether this application receives requests from outside. Defaults to
	 * true with Spring Cloud Gateway
	 * @param allowed the lanes that a request to a gateway may ask for. Use * to allow
	 * all lanes
	 * @param stickyHeader the header that identifies the user, so that all requests of a
	 * user fall into the same traffic share
	 * @param stickyCookie the cookie that identifies the user if the header is missing
	 */
	record Entry(@DefaultValue("true") boolean enabled, @Nullable Boolean gateway, @DefaultValue List<String> allowed,
			@Nullable String stickyHeader, @Nullable String stickyCookie) {

		static final String ALL = "*";

		/**
		 * Returns the validated names of the allowed lanes, which may include the
		 * wildcard.
		 */
		Set<String> allowedLanes() {
			Set<String> lanes = new HashSet<>();
			for (String lane : this.allowed) {
				if (lane.equals(ALL)) {
					lanes.add(ALL);
				}
				else {
					lanes.add(requireValidLane("roster.lanes.allowed", lane));
				}
			}
			return Set.copyOf(lanes);
		}

	}

}
