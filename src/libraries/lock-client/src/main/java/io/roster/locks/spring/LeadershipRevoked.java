package io.roster.locks.spring;

import io.roster.locks.client.Leadership;

/**
 * Event published when this application is no longer the leader, because it has lost the
 * leadership, has resigned or is shutting down.
 * <p>
 * Listeners run on the election's thread. Unless the leadership was lost, no other
 * process becomes the leader before the listeners have returned. On shutdown, the
 * application waits up to ten seconds for them.
 *
 * @param leadership the leadership that has ended; {@link Leadership#loss()} indicates
 * whether and why it was lost
 */
public record LeadershipRevoked(Leadership leadership) {

}
