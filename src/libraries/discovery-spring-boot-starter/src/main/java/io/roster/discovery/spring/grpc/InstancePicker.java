package io.roster.discovery.spring.grpc;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.PickSubchannelArgs;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.Status;
import io.roster.discovery.balance.Attempts;
import io.roster.discovery.balance.Attempts.Place;
import io.roster.discovery.balance.Candidate;
import io.roster.discovery.spring.RosterServiceInstance;
import io.roster.discovery.spring.grpc.DiscoveryResolver.ResolvedInstances;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Picks the instance for a call by trying its lane, the local data centre and the reserve
 * (other data centres) in the order that {@link Attempts} determines. Immutable.
 */
final class InstancePicker extends SubchannelPicker {

	private final ResolvedInstances lists;

	private final Map<String, Group> groups;

	private final Status failure;

	InstancePicker(ResolvedInstances lists, Map<String, Group> groups, Status failure) {
		this.lists = lists;
		this.groups = groups;
		this.failure = failure;
	}

	/**
	 * Returns the first pick that one of the call's places yields, or else the
	 * {@linkplain #pickLastResort last resort}. On reaching a group whose connections
	 * have not been requested yet, requests them and lets the call wait. Creates a
	 * {@link ChannelCall} if the call options lack one.
	 */
	@Override
	public PickResult pickSubchannel(PickSubchannelArgs args) {
		ChannelCall call = args.getCallOptions().getOption(ChannelCall.KEY);
		if (call == null) {
			// An interceptor has replaced the options.
			call = new ChannelCall(args.getMethodDescriptor(), null, this.lists.discovery());
		}
		String lane = call.lane(args.getHeaders());
		List<Group> offered = new ArrayList<>();
		for (Place place : call.places(lane != null, this.lists.registeredAtHome())) {
			Group group = findGroup(place, lane);
			if (group == null) {
				continue;
			}
			if (group.connector() != null) {
				group.connector().run();
				return PickResult.withNoResult();
			}
			PickResult result = call.pick(group, place);
			if (result != null) {
				return result;
			}
			offered.add(group);
		}
		return pickLastResort(call, offered);
	}

	private @Nullable Group findGroup(Place place, @Nullable String lane) {
		return switch (place) {
			case LANE -> this.groups.get(lane);
			case HOME -> this.groups.get(ResolvedInstances.HOME);
			case RESERVE -> this.groups.get(ResolvedInstances.RESERVE);
		};
	}

	private PickResult pickLastResort(ChannelCall call, List<Group> offered) {
		for (Group group : offered) {
			PickResult result = call.pick(group, null);
			if (result != null) {
				return result;
			}
		}
		if (offered.stream().anyMatch(Group::connecting)) {
			return PickResult.withNoResult();
		}
		String service = this.lists.service();
		String reason = offered.isEmpty() ? this.lists.unresolved() : String.valueOf(this.failure.getDescription());
		String description;
		if (reason.isEmpty()) {
			DiscoveryBeans discovery = this.lists.discovery();
			discovery.balancers().recordMiss(discovery.lookup().name(service));
			description = discovery.lookup().explainMissing(service);
		}
		else {
			description = "No instance of '" + service + "' accepts a connection: " + reason;
		}
		return PickResult.withError(Status.UNAVAILABLE.withCause(this.failure.getCause()).withDescription(description));
	}

	/**
	 * The instances of the local data centre, of one lane, or of the reserve.
	 *
	 * @param instances the instances that are connected or have only just started to
	 * connect
	 * @param ready the established connections
	 * @param connecting whether any connection is being established, regardless of how
	 * long it has taken
	 * @param connector the callback that opens the connections, or {@code null} once a
	 * call has requested them
	 */
	record Group(List<ServiceInstance> instances, IdentityHashMap<ServiceInstance, Subchannel> ready,
			boolean connecting, @Nullable Runnable connector) {

		/**
		 * Returns the connected instances that have the same zone and weight as the given
		 * instance.
		 */
		List<ServiceInstance> findConnectedEquivalents(ServiceInstance instance) {
			return this.ready.keySet()
				.stream()
				.filter((other) -> zoneAndWeight(other).equals(zoneAndWeight(instance)))
				.toList();
		}

		private static List<Object> zoneAndWeight(ServiceInstance instance) {
			Candidate candidate = ((RosterServiceInstance) instance).candidate();
			return List.of(String.valueOf(candidate.zone()), candidate.weight());
		}

	}

}
