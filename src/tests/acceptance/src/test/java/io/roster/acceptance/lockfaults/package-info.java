/**
 * The lock service under faults that come at random: two replicas, three members, sixteen
 * clients on eight locks of every kind. What the clients saw is written down and checked
 * afterwards, together with the transactions that the members have logged. {@code ./mvnw
 * -Dsuite=lock-faults} runs it for ten minutes, with members and replicas on hosts of
 * their own that are cut off from each other; continuous integration runs it for a part
 * of one, on loopback.
 * <p>
 * Two replicas of the lock service, three ZooKeeper members and sixteen clients, in Java
 * and over HTTP, run as processes. They share eight locks of all kinds, with TTLs of 2 to
 * 4 s, while an operator changes permits and kinds. Two clients with Curator wait in the
 * queues of the mutexes. The replicas cannot read the nodes of one of them.
 * <p>
 * Up to three faults happen at once:
 * <ul>
 * <li>A replica is killed and restarted, or suspended for longer than a TTL.</li>
 * <li>The connection of a replica to ZooKeeper is cut, stalled, delayed, or slow in one
 * direction. Or it breaks repeatedly while the replica lists the locks.</li>
 * <li>ZooKeeper's leader stops and starts again, or is suspended.</li>
 * <li>Packets are lost between hosts, in one or both directions. This needs Linux, root
 * and iproute2; otherwise the test only logs a warning.</li>
 * <li>A client pauses for longer than its TTL and then writes, or never comes back.</li>
 * </ul>
 * <p>
 * A checker compares what the clients saw with ZooKeeper's transaction logs. The
 * guarantees of explanation/guarantees.md must hold, and these rules:
 * <ul>
 * <li>The time of each client ends at its own deadline.</li>
 * <li>An operator can always add permits. Only a declaration changes the kind of a
 * declared lock.</li>
 * <li>Each fencing token is the transaction that queued the lease, at all its locks.</li>
 * <li>The protected resource rejects no holder.</li>
 * <li>Every call to acquire a lock ends, with a described answer or an error. No place is
 * left in any queue.</li>
 * </ul>
 */
@NullMarked
package io.roster.acceptance.lockfaults;

import org.jspecify.annotations.NullMarked;
