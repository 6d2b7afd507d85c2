package io.roster.discovery.directory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.discovery.DeregistrationMarker;
import io.roster.discovery.Endpoint;
import io.roster.discovery.InstanceVersion;
import io.roster.discovery.Layout;
import org.jspecify.annotations.Nullable;

/**
 * Tracks all existing instance znodes, and decides which of them are listed in the
 * directory. A registration may have several znodes, but is only listed once:
 * <ul>
 * <li>If it is registered in both layouts, the sequential znode is listed.</li>
 * <li>After an outage longer than the session timeout, the old znode coexists with the
 * new one until the old session expires. Of two sequential znodes with the same endpoint,
 * the one with the higher czxid is listed.</li>
 * <li>If an application also registers with registry-server as a Eureka or Consul client,
 * the znode that the application maintains itself is listed.</li>
 * </ul>
 * Znodes belong to the same registration if their data contains the same id. Other znodes
 * that share an endpoint are all listed, because there is no way to determine which is
 * valid, and requests to any of them reach the same process.
 * <p>
 * The cost of a change does not depend on the number of znodes at other endpoints, even
 * if all applications use the same id. Guarded by the directory's lock.
 */
final class RegisteredNodes {

	private static final Comparator<InstanceVersion> NEWEST_SEQUENTIAL_FIRST = Comparator
		.comparing((InstanceVersion each) -> each.instance().layout() == Layout.SEQUENTIAL)
		.thenComparingLong(InstanceVersion::czxid)
		.reversed();

	private final Map<String, InstanceVersion> byPath = new HashMap<>();

	/**
	 * The znodes at each endpoint of a service, usually just one or a few. Among znodes
	 * with the same registration id, the first may hide the others.
	 */
	private final Map<ServiceEndpoint, List<InstanceVersion>> byEndpoint = new HashMap<>();

	/**
	 * The number of listed routable instances, by service.
	 */
	private final Map<String, Integer> routable = new HashMap<>();

	@Nullable InstanceVersion at(String path) {
		return this.byPath.get(path);
	}

	/**
	 * Returns whether the znode of the instance exists with the same czxid, whether or
	 * not it is listed.
	 */
	boolean has(InstanceVersion instance) {
		InstanceVersion known = this.byPath.get(instance.path());
		return known != null && known.czxid() == instance.czxid();
	}

	/**
	 * Returns whether the service has a routable instance at the endpoint of the given
	 * instance.
	 */
	boolean isServed(InstanceVersion instance) {
		return sameEndpoint(instance).stream().anyMatch(InstanceVersion::routable);
	}

	/**
	 * Returns the number of listed routable instances of a service.
	 */
	int routable(String service) {
		return this.routable.getOrDefault(service, 0);
	}

	/**
	 * Returns all znodes, including hidden ones. The result is a copy, so znodes may be
	 * added or removed while iterating.
	 */
	Collection<InstanceVersion> all() {
		return List.copyOf(this.byPath.values());
	}

	/**
	 * Adds or replaces the znode at the path of the instance, and records the effect on
	 * the lists in the given changes.
	 */
	void put(InstanceVersion instance, Changes changes) {
		remove(instance, changes);
		change(instance, () -> enter(instance), changes);
	}

	/**
	 * Removes the znode at the path of the instance, if any, and records the effect on
	 * the lists in the given changes.
	 */
	void remove(InstanceVersion instance, Changes changes) {
		InstanceVersion known = this.byPath.get(instance.path());
		if (known != null) {
			change(known, () -> leave(known), changes);
		}
	}

	/**
	 * Runs an action that adds or removes the given instance, and records which znodes
	 * become listed or unlisted as a result. Only {@linkplain #related related} znodes
	 * can be affected.
	 */
	private void change(InstanceVersion instance, Runnable change, Changes changes) {
		List<InstanceVersion> related = related(instance);
		List<InstanceVersion> before = related.stream().filter(this::listed).toList();
		change.run();
		for (InstanceVersion node : before) {
			if (!listed(node)) {
				unlist(node, changes);
			}
		}
		for (InstanceVersion node : related) {
			boolean isNewlyListed = listed(node) && before.stream().noneMatch(node::sameNode);
			if (isNewlyListed) {
				list(node, changes);
			}
		}
	}

	/**
	 * Returns the instance and the znodes at its endpoint that it may hide: those of the
	 * same registration, and those of Eureka or Consul clients.
	 */
	private List<InstanceVersion> related(InstanceVersion instance) {
		List<InstanceVersion> related = sameRegistration(instance).collect(Collectors.toCollection(ArrayList::new));
		related.removeIf(instance::sameNode);
		related.add(instance);
		if (!instance.isOfEurekaOrConsul()) {
			for (InstanceVersion other : sameEndpoint(instance)) {
				if (other.isOfEurekaOrConsul()) {
					related.add(other);
				}
			}
		}
		return related;
	}

	/**
	 * Records that an instance has become listed, and updates the count of routable
	 * instances.
	 */
	private void list(InstanceVersion instance, Changes changes) {
		changes.listed(instance);
		if (instance.routable()) {
			this.routable.merge(instance.service(), 1, Integer::sum);
		}
	}

	/**
	 * Records that an instance is no longer listed, and updates the count of routable
	 * instances.
	 */
	private void unlist(InstanceVersion instance, Changes changes) {
		changes.unlisted(instance);
		if (instance.routable()) {
			int count = routable(instance.service());
			if (count > 1) {
				this.routable.put(instance.service(), count - 1);
			}
			else {
				this.routable.remove(instance.service());
			}
		}
	}

	private void enter(InstanceVersion instance) {
		this.byPath.put(instance.path(), instance);
		if (instance.endpoint() != null) {
			// Saves memory: an immutable list of one or two elements needs no array.
			this.byEndpoint.merge(ServiceEndpoint.of(instance), List.of(instance),
					(all, added) -> Stream.concat(all.stream(), added.stream())
						.sorted(NEWEST_SEQUENTIAL_FIRST)
						.collect(Collectors.toUnmodifiableList()));
		}
	}

	private void leave(InstanceVersion instance) {
		this.byPath.remove(instance.path());
		this.byEndpoint.computeIfPresent(ServiceEndpoint.of(instance), (present, all) -> {
			List<InstanceVersion> others = all.stream()
				.filter((each) -> !instance.sameNode(each))
				.collect(Collectors.toUnmodifiableList());
			return others.isEmpty() ? null : others;
		});
	}

	/**
	 * Returns the znodes with the same endpoint and registration id as the instance, or
	 * none if the instance has no registration id.
	 */
	private Stream<InstanceVersion> sameRegistration(InstanceVersion instance) {
		String id = instance.registrationId();
		if (id == null) {
			return Stream.empty();
		}
		return sameEndpoint(instance).stream().filter((each) -> id.equals(each.registrationId()));
	}

	private List<InstanceVersion> sameEndpoint(InstanceVersion instance) {
		return this.byEndpoint.getOrDefault(ServiceEndpoint.of(instance), List.of());
	}

	/**
	 * Returns whether the znode of the instance exists and is not hidden by another
	 * znode.
	 */
	private boolean listed(InstanceVersion instance) {
		if (!has(instance) || hasNodeOfItsOwn(instance)) {
			return false;
		}
		InstanceVersion preferred = sameRegistration(instance).findFirst().orElse(null);
		return preferred == null || !hides(preferred, instance);
	}

	/**
	 * Returns whether the instance is a Eureka or Consul registration whose application
	 * also maintains its own znode at the same endpoint.
	 */
	private boolean hasNodeOfItsOwn(InstanceVersion instance) {
		return instance.isOfEurekaOrConsul()
				&& sameEndpoint(instance).stream().anyMatch((other) -> !other.isOfEurekaOrConsul());
	}

	/**
	 * Returns whether the first znode takes precedence over the second. A sequential
	 * znode hides znodes in Curator's layout and older sequential znodes.
	 */
	private static boolean hides(InstanceVersion rival, InstanceVersion instance) {
		return rival.instance().layout() == Layout.SEQUENTIAL
				&& (instance.instance().layout() == Layout.CURATOR || rival.czxid() > instance.czxid());
	}

	private record ServiceEndpoint(String service, @Nullable Endpoint endpoint) {

		static ServiceEndpoint of(InstanceVersion instance) {
			return new ServiceEndpoint(instance.service(), instance.endpoint());
		}

	}

	/**
	 * The net effect of one event, or of one complete read, on the instance lists.
	 * Changes that cancel each other out are omitted.
	 */
	static final class Changes {

		private final Map<NodeId, InstanceVersion> gone = new LinkedHashMap<>();

		private final Map<NodeId, InstanceVersion> came = new LinkedHashMap<>();

		private final Set<NodeId> deregistered = new HashSet<>();

		/**
		 * Records that an instance is no longer listed, or cancels its addition if that
		 * is part of these changes.
		 */
		private void unlisted(InstanceVersion instance) {
			if (this.came.remove(NodeId.of(instance)) == null) {
				this.gone.put(NodeId.of(instance), instance);
			}
		}

		private void listed(InstanceVersion instance) {
			this.came.put(NodeId.of(instance), instance);
		}

		/**
		 * Records that the instance was removed deliberately, for example with a
		 * {@link DeregistrationMarker}.
		 */
		void deregistered(InstanceVersion instance) {
			this.deregistered.add(NodeId.of(instance));
		}

		boolean wasDeregistered(InstanceVersion instance) {
			return this.deregistered.contains(NodeId.of(instance));
		}

		/**
		 * Returns the instances that were listed before and are no longer listed.
		 */
		List<InstanceVersion> gone() {
			return this.gone.values().stream().filter((each) -> !hasCome(each)).toList();
		}

		/**
		 * Returns the instances that are listed now and were not listed before.
		 */
		List<InstanceVersion> came() {
			return this.came.values().stream().filter((each) -> !hasGone(each)).toList();
		}

		/**
		 * Returns the new versions of the instances that remain listed and whose znode
		 * has changed.
		 */
		List<InstanceVersion> changed() {
			return this.came.values().stream().filter(this::hasGone).toList();
		}

		boolean hasCome(InstanceVersion instance) {
			return this.came.containsKey(NodeId.of(instance));
		}

		private boolean hasGone(InstanceVersion instance) {
			return this.gone.containsKey(NodeId.of(instance));
		}

		private record NodeId(String path, long czxid) {

			static NodeId of(InstanceVersion instance) {
				return new NodeId(instance.path(), instance.czxid());
			}

		}

	}

}
