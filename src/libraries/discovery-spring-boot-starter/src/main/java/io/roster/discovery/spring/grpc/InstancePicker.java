package io.roster.discovery.spring.grpc;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import io.grpc.CallOptions;
import io.grpc.ClientStreamTracer;
import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.PickSubchannelArgs;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.Metadata;
import io.grpc.Status;
import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.lane.Baggage;
import io.roster.discovery.spring.grpc.DiscoveryResolver.Lists;
import io.roster.discovery.spring.loadbalancer.Attempt;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Chooses the instance of a call: in its lane, else at home, else in the reserve. Only a
 * connected instance gets a call, so none has to be sent twice. Immutable.
 */
final class InstancePicker extends SubchannelPicker {

	static final CallOptions.Key<String> LANE = CallOptions.Key.create("lane");

	private static final Metadata.Key<String> BAGGAGE = Metadata.Key.of(Baggage.HEADER,
			Metadata.ASCII_STRING_MARSHALLER);

	private final Lists lists;

	private final Map<String, Group> groups;

	/** Why a connection has failed last. */
	private final Status failure;

	InstancePicker(Lists lists, Map<String, Group> groups, Status failure) {
		this.lists = lists;
		this.groups = groups;
		this.failure = failure;
	}

	@Override
	public PickResult pickSubchannel(PickSubchannelArgs call) {
		String named = Baggage.lane(baggage(call.getHeaders()));
		String lane = (named != null) ? named : call.getCallOptions().getOption(LANE);
		int route = call.getMethodDescriptor().getFullMethodName().hashCode();
		List<Group> ordered = Stream.concat(Stream.ofNullable(lane), this.lists.order().stream())
			.map(this.groups::get)
			.filter(Objects::nonNull)
			.toList();
		for (Group group : ordered) {
			Optional<ServiceInstance> chosen = group.ready().isEmpty() ? Optional.empty()
					: balancer(group).chooseUsable(group.ready(), group.ready(), route);
			if (chosen.isPresent()) {
				return send(group, chosen.get(), lane, route);
			}
			if (group.connectsSoon()) {
				group.need().run();
				return PickResult.withNoResult();
			}
		}
		return lastResort(ordered, lane, route);
	}

	private PickResult lastResort(List<Group> ordered, @Nullable String lane, int route) {
		for (Group group : ordered) {
			if (!group.ready().isEmpty()) {
				return send(group, balancer(group).choose(group.ready(), group.ready(), route).orElseThrow(), lane,
						route);
			}
		}
		if (ordered.stream().anyMatch(Group::connects)) {
			return PickResult.withNoResult();
		}
		String service = this.lists.service();
		return PickResult.withError(Status.UNAVAILABLE.withCause(this.failure.getCause())
			.withDescription(ordered.isEmpty() ? this.lists.discovery().lookup().explainMissing(service)
					: "No instance of '" + service + "' accepts a connection: " + this.failure.getDescription()));
	}

	private LeastRequests<ServiceInstance> balancer(Group group) {
		return this.lists.discovery().balancer(group.ready().get(0));
	}

	private PickResult send(Group group, ServiceInstance instance, @Nullable String lane, int route) {
		return PickResult.withSubchannel(Objects.requireNonNull(group.subchannels().get(instance)),
				new ClientStreamTracer.Factory() {

					@Override
					public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info,
							Metadata headers) {
						if (lane != null) {
							String baggage = Baggage.withDefaultLane(baggage(headers), lane);
							headers.discardAll(BAGGAGE);
							headers.put(BAGGAGE, baggage);
						}
						return new CallTracer(Attempt.begun(instance, balancer(group).begin(instance, route),
								InstancePicker.this.lists.discovery().observations()));
					}

				});
	}

	private static List<String> baggage(Metadata headers) {
		List<String> lines = new ArrayList<>();
		Objects.requireNonNullElse(headers.getAll(BAGGAGE), List.<String>of()).forEach(lines::add);
		return lines;
	}

	/**
	 * The instances at home, in a lane, or in the reserve.
	 *
	 * @param ready those that are connected
	 * @param subchannels their connections
	 * @param connects whether a connection is being made
	 * @param connectsSoon whether a call should rather wait for it than go elsewhere
	 * @param need makes the connections, if no call has needed them before
	 */
	record Group(List<ServiceInstance> ready, IdentityHashMap<ServiceInstance, Subchannel> subchannels,
			boolean connects, boolean connectsSoon, Runnable need) {

	}

}
