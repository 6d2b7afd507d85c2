/**
 * The connection to a ZooKeeper ensemble, and the {@link io.roster.coordination.Mirror},
 * an in-memory copy of one subtree of znodes. Service discovery and locks use both. This
 * package must not depend on services, locks or Spring. Begin with {@code Coordination}
 * and {@code Watch}.
 * <p>
 * Each class of the mirror uses only the classes below it. A lower class returns a
 * result, or reports to an interface that it declares.
 *
 * <pre>
 * Coordination                       holds the mirrors, and sends their Heartbeat
 *   SubtreeMirror                    has the lock, and starts a Watch for each connection
 *     SubtreeWatch, OwnNodesWatch    set the watches; Watch has their states
 *       SubtreeReader                reads a tree in batches
 *       ChangeQueue                  reads changed nodes, and keeps the order of events
 *         MirrorContent              has the snapshot, and notifies the listeners
 *         NodeSelection              says whose data is kept
 *         the package read           sends requests, and has the rules for sizes and retries
 * </pre>
 * <p>
 * Events and responses arrive in zxid order on the event thread of the ZooKeeper handle.
 * Code on that thread must never block.
 * <p>
 * <b>A new znode reaches the load balancer.</b> These steps apply to a service whose
 * instances the application has already read.
 * <ol>
 * <li>{@code SubtreeWatch} receives ZooKeeper's event and passes it to its
 * {@code ChangeQueue}. The queue reads the znode. {@code MirrorContent} notifies its
 * listeners of the change.</li>
 * <li>One of these listeners is the {@code Directory}. Its {@code IndexBuilder} builds
 * the instance lists: {@code InstanceParser} converts the znode to an instance, and
 * {@code RegisteredNodes} lists each registration once. The result is a new
 * {@code ServiceIndex}, which the {@code Directory} stores.</li>
 * <li>Nothing is pushed to the load balancer, which fetches the list for each request.
 * {@code ServiceLookup} reads the list with {@code Directory.instancesIfLoaded}, and
 * omits instances that are not {@code UP} or have no endpoint.
 * {@code DirectoryInstanceListSupplier} passes the list to
 * {@code LeastRequestsLoadBalancer}.</li>
 * <li>In the load balancer, {@code LeastRequests.choose} notices that the list has
 * changed. It creates an {@code InstanceLoad} for the new instance, and builds new
 * {@code InstanceGroups}, which prefer the caller's zone.</li>
 * <li>The instances of a group take turns. {@code Rotation.next} chooses the instance
 * whose turn is next, but may skip one that is busy or warming up. The turns of a new
 * instance begin at the current position of the {@code RoundRobinSchedule}, so it has
 * none to catch up on, and is not flooded.</li>
 * </ol>
 */
@NullMarked
package io.roster.coordination;

import org.jspecify.annotations.NullMarked;
