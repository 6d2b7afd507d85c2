package io.roster.locks.spring;

import io.roster.locks.client.Leadership;

/**
 * Event published when this application becomes the leader.
 * <p>
 * Listeners run on the election's thread and must return quickly. If a listener throws an
 * exception, the application gives up the leadership and tries again after one second.
 *
 * @param leadership the new leadership, which provides the fencing token
 */
public record LeadershipGranted(Leadership leadership) {

}
