/**
 * Lets a channel of Spring gRPC find a service as {@code discovery:///bikes}.
 * <p>
 * <b>A gRPC call finds its instance.</b>
 * <ol>
 * <li>{@code DiscoveryChannels} gives the channel the beans of its application context.
 * gRPC's own registries hold nothing of a context.</li>
 * <li>{@code DiscoveryResolver} tells the channel the instances at home, in lanes and in
 * the reserve, after each change.</li>
 * <li>{@code InstanceConnections} keeps a connection to each instance that calls
 * need.</li>
 * <li>{@code InstancePicker} offers the {@code ChannelCall} its places. There,
 * {@code LeastRequests} chooses as for HTTP. {@code CallTracer} reports how the attempt
 * has ended.</li>
 * </ol>
 */
@NullMarked
package io.roster.discovery.spring.grpc;

import org.jspecify.annotations.NullMarked;
