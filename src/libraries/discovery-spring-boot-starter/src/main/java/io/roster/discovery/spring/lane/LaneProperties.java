package io.roster.discovery.spring.lane;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.roster.discovery.lane.Lanes;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * The lane of this application, and how a gateway lets requests into lanes.
 *
 * @param lane the lane of this instance, such as anna or canary. The instance gets only
 * requests of this lane
 * @param lanes how requests enter lanes
 */
@ConfigurationProperties("roster")
record LaneProperties(@Nullable String lane, @DefaultValue Entry lanes) {

	@Nullable String ownLane() {
		return (this.lane == null || this.lane.isBlank()) ? null : require("roster.lane", this.lane);
	}

	/** Rejects the settings that it would be unsafe to ignore when lanes are off. */
	void requireNoUseOfLanes() {
		if (ownLane() != null) {
			throw needsLanes("roster.lane", this.lane);
		}
		if (Boolean.TRUE.equals(this.lanes.gateway())) {
			throw needsLanes("roster.lanes.gateway", true);
		}
		if (!this.lanes.allowed().isEmpty()) {
			throw needsLanes("roster.lanes.allowed", this.lanes.allowed());
		}
	}

	private static RuntimeException needsLanes(String property, @Nullable Object value) {
		return new InvalidConfigurationPropertyValueException(property, value,
				"It cannot work with roster.lanes.enabled=false. Remove one of the two properties.");
	}

	private static String require(String property, String lane) {
		try {
			return Lanes.require(lane);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(property, lane, ex.getMessage());
		}
	}

	/**
	 * How requests enter lanes.
	 *
	 * @param enabled whether this application reads the lane of a request, and passes it
	 * on
	 * @param gateway whether requests come from outside to this application. By default
	 * true with Spring Cloud Gateway
	 * @param allowed the lanes that a request to a gateway may ask for; * for all
	 * @param stickyHeader a header that names the user, who then stays in a share
	 * @param stickyCookie a cookie that names the user, where the header is missing
	 */
	record Entry(@DefaultValue("true") boolean enabled, @Nullable Boolean gateway, @DefaultValue List<String> allowed,
			@Nullable String stickyHeader, @Nullable String stickyCookie) {

		static final String ALL = "*";

		Set<String> allowedLanes() {
			return this.allowed.stream()
				.map((lane) -> lane.equals(ALL) ? lane : require("roster.lanes.allowed", lane))
				.collect(Collectors.toUnmodifiableSet());
		}

	}

}
