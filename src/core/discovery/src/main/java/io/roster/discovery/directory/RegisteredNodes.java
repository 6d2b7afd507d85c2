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
 * All nodes that stand, and which of them are listed. One registration may have several
 * nodes, and is listed once:
 * <ul>
 * <li>registered in both layouts, it is listed by its sequential node;</li>
 * <li>after an outage longer than the session timeout its old node stands beside the new
 * one until the old session has run out: of two sequential nodes with one endpoint the
 * one created last, by its czxid, is listed;</li>
 * <li>an application may also register at registry-server, as a client of Eureka or
 * Consul: it is listed by the node that it keeps itself.</li>
 * </ul>
 * Nodes belong to one registration if they say so by the same id in their data. Any
 * others with one endpoint are all listed: nothing tells which of them is true, and
 * requests to each reach whoever listens there.
 * <p>
 * A change costs the same however many nodes there are at other endpoints, also if all
 * applications have the same id. Used under the directory's lock.
 */
final class RegisteredNodes {

	private static final Comparator<InstanceVersion> NEWEST_SEQUENTIAL_FIRST = Comparator
		.comparing((InstanceVersion each) -> each.instance().layout() == Layout.SEQUENTIAL)
		.thenComparingLong(InstanceVersion::czxid)
		.reversed();

	private final Map<String, InstanceVersion> byPath = new HashMap<>();

	/**
	 * Usually one node, or a few. Of those with the same id, the first one may hide the
	 * others.
	 */
	private final Map<ServiceEndpoint, List<InstanceVersion>> byEndpoint = new HashMap<>();

	/** By service, how many of the listed instances take requests. */
	private final Map<String, Integer> routable = new HashMap<>();

	@Nullable InstanceVersion at(String path) {
		return this.byPath.get(path);
	}

	boolean has(InstanceVersion instance) {
		InstanceVersion known = this.byPath.get(instance.path());
		return known != null && known.czxid() == instance.czxid();
	}

	/** Whether somebody of the service takes requests at the endpoint of an instance. */
	boolean isServed(InstanceVersion instance) {
		return sameEndpoint(instance).stream().anyMatch(InstanceVersion::routable);
	}

	/** How many of the listed instances of a service take requests. */
	int routable(String service) {
		return this.routable.getOrDefault(service, 0);
	}

	/** A copy, so that nodes may be changed on the way. */
	Collection<InstanceVersion> all() {
		return List.copyOf(this.byPath.values());
	}

	void put(InstanceVersion instance, Changes changes) {
		remove(instance, changes);
		change(instance, () -> enter(instance), changes);
	}

	void remove(InstanceVersion instance, Changes changes) {
		InstanceVersion known = this.byPath.get(instance.path());
		if (known != null) {
			change(known, () -> leave(known), changes);
		}
	}

	/** Whether a node is listed depends on its related nodes alone. */
	private void change(InstanceVersion instance, Runnable change, Changes changes) {
		List<InstanceVersion> related = related(instance);
		List<InstanceVersion> before = related.stream().filter(this::listed).toList();
		change.run();
		before.stream().filter((each) -> !listed(each)).forEach((each) -> unlist(each, changes));
		related.stream()
			.filter((each) -> listed(each) && before.stream().noneMatch(each::sameNode))
			.forEach((each) -> list(each, changes));
	}

	private List<InstanceVersion> related(InstanceVersion instance) {
		List<InstanceVersion> related = sameRegistration(instance).collect(Collectors.toCollection(ArrayList::new));
		related.removeIf(instance::sameNode);
		related.add(instance);
		if (!instance.isOfEurekaOrConsul()) {
			sameEndpoint(instance).stream().filter(InstanceVersion::isOfEurekaOrConsul).forEach(related::add);
		}
		return related;
	}

	private void list(InstanceVersion instance, Changes changes) {
		changes.listed(instance);
		if (instance.routable()) {
			this.routable.merge(instance.service(), 1, Integer::sum);
		}
	}

	private void unlist(InstanceVersion instance, Changes changes) {
		changes.unlisted(instance);
		if (instance.routable()) {
			this.routable.computeIfPresent(instance.service(), (service, count) -> (count > 1) ? count - 1 : null);
		}
	}

	private void enter(InstanceVersion instance) {
		this.byPath.put(instance.path(), instance);
		if (instance.endpoint() != null) {
			// An immutable list with one or two nodes has no array.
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

	/** The nodes of the same registration at the same endpoint. */
	private Stream<InstanceVersion> sameRegistration(InstanceVersion instance) {
		String id = instance.registrationId();
		return (id != null) ? sameEndpoint(instance).stream().filter((each) -> id.equals(each.registrationId()))
				: Stream.empty();
	}

	private List<InstanceVersion> sameEndpoint(InstanceVersion instance) {
		return this.byEndpoint.getOrDefault(ServiceEndpoint.of(instance), List.of());
	}

	private boolean listed(InstanceVersion instance) {
		return has(instance) && !hasNodeOfItsOwn(instance)
				&& sameRegistration(instance).limit(1).noneMatch((first) -> hides(first, instance));
	}

	/**
	 * Whether an application keeps a node of its own at the endpoint of this client of
	 * Eureka or Consul.
	 */
	private boolean hasNodeOfItsOwn(InstanceVersion instance) {
		return instance.isOfEurekaOrConsul()
				&& sameEndpoint(instance).stream().anyMatch((other) -> !other.isOfEurekaOrConsul());
	}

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
	 * What one event, or one reading of everything, does to the lists, with all that
	 * cancels out left out.
	 */
	static final class Changes {

		private final Map<NodeId, InstanceVersion> gone = new LinkedHashMap<>();

		private final Map<NodeId, InstanceVersion> came = new LinkedHashMap<>();

		private final Set<NodeId> deregistered = new HashSet<>();

		private void unlisted(InstanceVersion instance) {
			if (this.came.remove(NodeId.of(instance)) == null) {
				this.gone.put(NodeId.of(instance), instance);
			}
		}

		private void listed(InstanceVersion instance) {
			this.came.put(NodeId.of(instance), instance);
		}

		/** The znode of the instance was deleted with a {@link DeregistrationMarker}. */
		void deregistered(InstanceVersion instance) {
			this.deregistered.add(NodeId.of(instance));
		}

		boolean wasDeregistered(InstanceVersion instance) {
			return this.deregistered.contains(NodeId.of(instance));
		}

		/** Those that were listed before, and are not listed now. */
		List<InstanceVersion> gone() {
			return this.gone.values().stream().filter((each) -> !hasCome(each)).toList();
		}

		/** Those that are listed now, and were not listed before. */
		List<InstanceVersion> came() {
			return this.came.values().stream().filter((each) -> !hasGone(each)).toList();
		}

		/** Those that were listed before, and whose node says something else now. */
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
