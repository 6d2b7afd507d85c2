/**
 * Service discovery for Spring gRPC channels with a target such as
 * {@code discovery:///bikes}.
 * <p>
 * <b>A gRPC call finds its instance.</b>
 * <ol>
 * <li>{@code DiscoveryChannels} passes the beans of the application context to the
 * channel. gRPC's global registries hold no reference to a context.</li>
 * <li>After each change, {@code DiscoveryResolver} supplies the channel with the
 * instances in the local data centre, in lanes and in the reserve.</li>
 * <li>{@code InstanceConnections} keeps a connection to each local instance. It connects
 * to the instances of a lane or of the reserve when a call first needs them.</li>
 * <li>{@code InstancePicker} offers these groups to the {@code ChannelCall} in turn.
 * Within a group, {@code LeastRequests} chooses an instance as it does for HTTP.
 * {@code CallTracer} reports the outcome of the attempt.</li>
 * </ol>
 */
@NullMarked
package io.roster.discovery.spring.grpc;

import org.jspecify.annotations.NullMarked;
