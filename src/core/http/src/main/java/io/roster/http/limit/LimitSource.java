package io.roster.http.limit;

import java.util.List;

/**
 * A bean that enforces or observes limits, and reports their usage to {@link Limits}.
 */
@FunctionalInterface
public interface LimitSource {

	/**
	 * Returns the current usage of each limit, and of each principal's share. Is called
	 * on any thread, and must answer from memory.
	 * @return the usages, in any order
	 */
	List<LimitUsage> limitUsage();

}
