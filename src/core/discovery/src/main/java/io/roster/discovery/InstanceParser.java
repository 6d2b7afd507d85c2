package io.roster.discovery;

import java.time.Instant;
import java.util.Optional;

import io.roster.coordination.Node;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Makes instances of znodes, without asking ZooKeeper. In the sequential layout, the
 * instances are directly below the root. In Curator's layout, they are two levels below
 * the root. The roots may be the same, and one may be below the other: then each node
 * belongs to one layout at most, and the roots and their parents belong to none.
 *
 * @param root the root of the sequential layout
 * @param curatorRoot the root of Curator's layout, {@code null} if that is not read
 */
public record InstanceParser(String root, @Nullable String curatorRoot) {

	/** {@code EphemeralType.CONTAINER_EPHEMERAL_OWNER}: nobody's session. */
	private static final long CONTAINER = Long.MIN_VALUE;

	/**
	 * Parses a node.
	 * @param node a node of a mirror with data
	 * @return the instance; empty if the node is none, such as a root
	 */
	public Optional<Instance> parse(Node node) {
		return Optional.ofNullable(parseVersion(node)).map(InstanceVersion::instance);
	}

	/**
	 * Parses a node, with the revision of its state.
	 * @param node a node of a mirror with data
	 * @return the instance; {@code null} if the node is none
	 */
	public @Nullable InstanceVersion parseVersion(Node node) {
		Place place = place(node.path());
		if (place == null) {
			return null;
		}
		InstanceFormat.Content content = InstanceFormat.content(node.data());
		InstanceData data = content.data();
		if (data.address() == null && mayBeFolder(place) && belongsToNoSession(node)) {
			return null;
		}
		Stat stat = node.stat();
		Instant registeredAt = (stat != null) ? Instant.ofEpochMilli(stat.getCtime()) : null;
		Instance instance = Instance.of(node.name(), place.service(), place.sequence(), node.path(), data, registeredAt,
				place.layout(), node.czxid(), content.registrationId(), content.registrationTime(), false);
		return new InstanceVersion(instance, InstanceVersion.revision(node));
	}

	/**
	 * Parses a path without its node.
	 * @param path an absolute path
	 * @return where an instance may stand, {@code null} if none may
	 */
	public @Nullable Place place(String path) {
		if (leadsTo(path, this.root) || (this.curatorRoot != null && leadsTo(path, this.curatorRoot))) {
			return null;
		}
		int below = below(this.root, path);
		if (below >= 0 && path.indexOf('/', below) < 0) {
			NodeName name = NodeName.parse(path.substring(below));
			return new Place(Layout.SEQUENTIAL, name.service(), name.sequence());
		}
		return (this.curatorRoot != null && (below < 0 || leadsTo(this.root, this.curatorRoot)))
				? curatorPlace(this.curatorRoot, path) : null;
	}

	/**
	 * Parses the path of a node directly below a root: an instance, or in Curator's
	 * layout the folder of a service.
	 * @param path an absolute path
	 * @return the service, {@code null} for any other node
	 */
	public @Nullable String service(String path) {
		if (leadsTo(path, this.root) || (this.curatorRoot != null && leadsTo(path, this.curatorRoot))) {
			return null;
		}
		int name = path.lastIndexOf('/') + 1;
		if (below(this.root, path) == name) {
			return NodeName.parse(path.substring(name)).service();
		}
		return (this.curatorRoot != null && below(this.curatorRoot, path) == name) ? path.substring(name) : null;
	}

	private @Nullable Place curatorPlace(String curatorRoot, String path) {
		int service = below(curatorRoot, path);
		int id = (service >= 0) ? path.indexOf('/', service) + 1 : 0;
		if (id == 0 || path.indexOf('/', id) >= 0) {
			return null;
		}
		String name = path.substring(service, id - 1);
		boolean isInstance = sameRoot() && NodeName.parse(name).sequence() != null;
		return isInstance ? null : new Place(Layout.CURATOR, name, null);
	}

	private static boolean leadsTo(String path, String root) {
		return root.equals(path) || below(path, root) >= 0;
	}

	/** Where the part of a path behind its ancestor begins, or -1 if that is none. */
	private static int below(String ancestor, String path) {
		int start = ancestor.equals("/") ? 1 : ancestor.length() + 1;
		return (path.length() > start && path.startsWith(ancestor) && path.charAt(start - 1) == '/') ? start : -1;
	}

	/**
	 * Whether the znode at a place may be a folder. In Curator's layout, a service whose
	 * name has a slash has a folder where others have instances. If both layouts have one
	 * root, the folders of all services stand among the sequential instances.
	 */
	private boolean mayBeFolder(Place place) {
		return place.layout() == Layout.CURATOR || (sameRoot() && place.sequence() == null);
	}

	private boolean sameRoot() {
		return this.root.equals(this.curatorRoot);
	}

	private static boolean belongsToNoSession(Node node) {
		Stat stat = node.stat();
		return stat != null && (stat.getEphemeralOwner() == 0 || stat.getEphemeralOwner() == CONTAINER);
	}

	/**
	 * Where an instance stands.
	 *
	 * @param layout the layout
	 * @param service the service
	 * @param sequence the number in the node's name, if it has one
	 */
	public record Place(Layout layout, String service, @Nullable Integer sequence) {
	}

}
