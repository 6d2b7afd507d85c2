package io.roster.locks.spring;

import io.roster.locks.client.Leadership;

/**
 * An application event: this application leads now.
 * <p>
 * The listeners run on the thread of the election, and must return soon. If a listener
 * throws an exception, the application gives up the leadership, and tries again after a
 * second.
 *
 * @param leadership the new leadership, with its fencing token
 */
public record LeadershipGranted(Leadership leadership) {

}
