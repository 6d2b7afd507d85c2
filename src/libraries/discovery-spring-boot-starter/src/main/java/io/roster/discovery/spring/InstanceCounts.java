package io.roster.discovery.spring;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.ServiceList;

/**
 * Counts the instances of a service by status. A suspect (an instance that is still
 * listed although its registration was lost) is counted only as {@code suspect},
 * regardless of its last status, so the counts add up to the size of the list.
 */
public final class InstanceCounts {

	static final String SUSPECT = "suspect";

	/** The names of all statuses, in lower case, and {@code suspect}. */
	public static final List<String> STATUSES = Stream
		.concat(Arrays.stream(InstanceStatus.values()).map(InstanceCounts::lowerCaseName), Stream.of(SUSPECT))
		.toList();

	private InstanceCounts() {
	}

	/**
	 * Counts the instances by status.
	 * @param list the instances of a service
	 * @return the count for each of the {@link #STATUSES}, including counts of zero
	 */
	public static Map<String, Integer> of(ServiceList list) {
		Map<String, Integer> counts = new LinkedHashMap<>();
		for (String status : STATUSES) {
			counts.put(status, 0);
		}
		for (Instance instance : list.instances()) {
			counts.merge(statusOf(instance), 1, Integer::sum);
		}
		return counts;
	}

	/**
	 * Counts the instances with one status.
	 * @param list the instances of a service
	 * @param status one of the {@link #STATUSES}
	 * @return the count
	 */
	public static long count(ServiceList list, String status) {
		return list.instances().stream().filter((instance) -> statusOf(instance).equals(status)).count();
	}

	private static String statusOf(Instance instance) {
		return instance.suspect() ? SUSPECT : lowerCaseName(instance.status());
	}

	private static String lowerCaseName(InstanceStatus status) {
		return status.name().toLowerCase(Locale.ROOT);
	}

}
