package io.roster.registry.ensemble.members;

import java.util.List;
import java.util.Optional;

import io.roster.http.limit.LimitUsage;
import org.jspecify.annotations.Nullable;

/**
 * Access to the limits of the lock service.
 */
public interface LockServiceLimits {

	/**
	 * Asks one replica of the lock service for the limits that are near. Blocks for a few
	 * seconds at most.
	 * @param authorization the caller's {@code Authorization} header, if any
	 * @return the limits, which are none without a configured lock service, or an empty
	 * optional if the lock service does not report them
	 */
	Optional<List<LimitUsage>> near(@Nullable String authorization);

}
