/**
 * The connection to a ZooKeeper ensemble, and the {@link io.roster.coordination.Mirror},
 * an in-memory copy of one subtree of znodes. Service discovery and locks use both. This
 * package must not depend on services, locks or Spring. Begin with {@code Coordination}
 * and {@code SubtreeWatch}.
 * <p>
 * A watch event passes through three classes: {@code SubtreeWatch} takes it,
 * {@code ChangeQueue} reads the node and keeps the order, and {@code SubtreeMirror}
 * publishes the change to its listeners.
 * <p>
 * Events and answers come on the event thread of the ZooKeeper handle, in the order of
 * their zxids. Nothing may block there.
 * <p>
 * <b>A new znode reaches the load balancer.</b> This is the way for a service whose
 * instances the application has already read.
 * <ol>
 * <li>{@code SubtreeWatch} receives ZooKeeper's event, and hands it to its
 * {@code ChangeQueue}. The queue reads the znode. {@code SubtreeMirror} tells the change
 * to its listeners.</li>
 * <li>One of these listeners is the {@code Directory}. Its {@code IndexBuilder} makes the
 * lists: {@code InstanceParser} makes an instance of the znode, and
 * {@code RegisteredNodes} lists each registration once. The result is a new
 * {@code ServiceIndex}. The {@code Directory} keeps it, and {@code Directory.instances}
 * reads it.</li>
 * <li>Nothing is sent to the load balancer. It asks for the list at each request.
 * {@code ServiceLookup} reads the list from the {@code Directory}, and leaves out each
 * instance that is not {@code UP} or has no endpoint.
 * {@code DirectoryInstanceListSupplier} gives the list to
 * {@code LeastRequestsLoadBalancer}.</li>
 * <li>There, {@code LeastRequests} chooses an instance. {@code InstanceGroups} goes
 * through the list. {@code InstanceLoad.isPreferredTo} compares two instances: first the
 * requests in flight, then the total.</li>
 * <li>A new instance starts at the lowest total of the others, so it is not flooded.
 * Among up to 32 instances of the same zone, it is one of the next to be chosen.</li>
 * </ol>
 */
@NullMarked
package io.roster.coordination;

import org.jspecify.annotations.NullMarked;
