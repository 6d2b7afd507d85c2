package io.roster.locks.spring;

import io.roster.locks.client.Leadership;

/**
 * An application event: this application does not lead any more. It has lost or resigned
 * the leadership, or it stops.
 * <p>
 * The listeners run on the thread of the election. Unless the leadership was lost, no
 * other process leads before the listeners have returned. A stop of the application waits
 * up to ten seconds for them.
 *
 * @param leadership the leadership that has ended; {@link Leadership#loss()} says whether
 * it was lost, and why
 */
public record LeadershipRevoked(Leadership leadership) {

}
