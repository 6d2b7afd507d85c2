package io.roster.demo.consumer;

import java.util.Map;

/**
 * A snapshot of the data on the demo page.
 *
 * @param servers this application's view of the bikesvc instances
 * @param served the number of successful requests per instance, including instances that
 * have left
 * @param failed the number of failed requests per instance. The key is {@code "unknown"}
 * if no response identified the instance
 * @param failures the total number of failed requests
 * @param perSecond the number of requests per second that this application generates
 * @param elections the number of observed leader changes in the ensemble
 * @param epoch the epoch of the latest observed leader, or -1 if there is none yet
 */
record LiveState(ServersView servers, Map<String, Long> served, Map<String, Long> failed, long failures, int perSecond,
		long elections, long epoch) {

}
