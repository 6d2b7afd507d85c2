package io.roster.discovery;

import java.time.Instant;
import java.util.Optional;

import io.roster.coordination.Node;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Converts znodes to instances, without accessing ZooKeeper.
 * <p>
 * Instances are direct children of the root in the sequential layout, and two levels
 * below the root in Curator's layout. The two roots may be identical or nested. Even
 * then, each znode belongs to at most one layout, and the roots and their ancestors
 * belong to neither.
 *
 * @param root the root of the sequential layout
 * @param curatorRoot the root of Curator's layout, or {@code null} if that layout is not
 * read
 */
public record InstanceParser(String root, @Nullable String curatorRoot) {

	/**
	 * The owner of a container znode ({@code EphemeralType.CONTAINER_EPHEMERAL_OWNER}),
	 * which is not a session id.
	 */
	private static final long CONTAINER = Long.MIN_VALUE;

	/**
	 * Converts a znode to an instance.
	 * @param node a znode from a mirror that includes data
	 * @return the instance, or empty if the znode is not an instance (for example, a
	 * root)
	 */
	public Optional<Instance> parse(Node node) {
		return Optional.ofNullable(parseVersion(node)).map(InstanceVersion::instance);
	}

	/**
	 * Converts a znode to an instance, together with the revision of the znode.
	 * @param node a znode from a mirror that includes data
	 * @return the instance and its revision, or {@code null} if the znode is not an
	 * instance
	 */
	public @Nullable InstanceVersion parseVersion(Node node) {
		Place place = place(node.path());
		if (place == null) {
			return null;
		}
		InstanceFormat.Content content = InstanceFormat.content(node.data());
		InstanceData data = content.data();
		boolean isFolder = data.address() == null && mayBeFolder(place) && belongsToNoSession(node);
		if (isFolder) {
			return null;
		}
		Stat stat = node.stat();
		Instant registeredAt = (stat != null) ? Instant.ofEpochMilli(stat.getCtime()) : null;
		Instance instance = Instance.of(node.name(), place.service(), place.sequence(), node.path(), data, registeredAt,
				place.layout(), node.czxid(), content.registrationId(), content.registrationTime(), false);
		return new InstanceVersion(instance, InstanceVersion.revision(node));
	}

	/**
	 * Determines the layout, service and sequence number of an instance from its path
	 * alone.
	 * @param path an absolute path
	 * @return the parsed path, or {@code null} if no instance can be stored at this path
	 */
	public @Nullable Place place(String path) {
		if (isRootOrAncestorOfRoot(path)) {
			return null;
		}
		int below = below(this.root, path);
		boolean isBelowSequentialRoot = below >= 0;
		if (isBelowSequentialRoot && path.indexOf('/', below) < 0) {
			NodeName name = NodeName.parse(path.substring(below));
			return new Place(Layout.SEQUENTIAL, name.service(), name.sequence());
		}
		if (this.curatorRoot == null) {
			return null;
		}
		if (isBelowSequentialRoot && !leadsTo(this.root, this.curatorRoot)) {
			return null;
		}
		return curatorPlace(this.curatorRoot, path);
	}

	/**
	 * Returns the service to which a direct child of a root belongs. Such a child is an
	 * instance in the sequential layout, and the folder of a service in Curator's layout.
	 * @param path an absolute path
	 * @return the name of the service, or {@code null} for any other znode
	 */
	public @Nullable String service(String path) {
		if (isRootOrAncestorOfRoot(path)) {
			return null;
		}
		int name = path.lastIndexOf('/') + 1;
		if (below(this.root, path) == name) {
			return NodeName.parse(path.substring(name)).service();
		}
		if (this.curatorRoot != null && below(this.curatorRoot, path) == name) {
			return path.substring(name);
		}
		return null;
	}

	private boolean isRootOrAncestorOfRoot(String path) {
		return leadsTo(path, this.root) || (this.curatorRoot != null && leadsTo(path, this.curatorRoot));
	}

	/**
	 * Parses a path of the form {@code <curatorRoot>/<service>/<id>}. Returns
	 * {@code null} for any other path, and for the child of a sequential instance if both
	 * layouts share a root.
	 */
	private @Nullable Place curatorPlace(String curatorRoot, String path) {
		int service = below(curatorRoot, path);
		if (service < 0) {
			return null;
		}
		int id = path.indexOf('/', service) + 1;
		if (id == 0 || path.indexOf('/', id) >= 0) {
			return null;
		}
		String name = path.substring(service, id - 1);
		boolean parentIsSequentialInstance = sameRoot() && NodeName.parse(name).sequence() != null;
		if (parentIsSequentialInstance) {
			return null;
		}
		return new Place(Layout.CURATOR, name, null);
	}

	/**
	 * Returns whether the path is the given root or one of its ancestors.
	 */
	private static boolean leadsTo(String path, String root) {
		return root.equals(path) || below(path, root) >= 0;
	}

	/**
	 * Returns the index at which the part of the path below the given ancestor starts, or
	 * -1 if the path is not a descendant of that ancestor.
	 */
	private static int below(String ancestor, String path) {
		int start = ancestor.equals("/") ? 1 : ancestor.length() + 1;
		boolean isDescendant = path.length() > start && path.startsWith(ancestor) && path.charAt(start - 1) == '/';
		return isDescendant ? start : -1;
	}

	/**
	 * Returns whether the znode at the given place may be a folder rather than an
	 * instance. In Curator's layout, a service whose name contains a slash has a folder
	 * at the depth where other services have instances. If both layouts share a root, the
	 * folders of all services are siblings of the sequential instances.
	 */
	private boolean mayBeFolder(Place place) {
		return place.layout() == Layout.CURATOR || (sameRoot() && place.sequence() == null);
	}

	private boolean sameRoot() {
		return this.root.equals(this.curatorRoot);
	}

	/**
	 * Returns whether the znode is known to be a persistent or container znode.
	 */
	private static boolean belongsToNoSession(Node node) {
		Stat stat = node.stat();
		return stat != null && (stat.getEphemeralOwner() == 0 || stat.getEphemeralOwner() == CONTAINER);
	}

	/**
	 * The information contained in the path of an instance's znode.
	 *
	 * @param layout the layout to which the path belongs
	 * @param service the name of the service
	 * @param sequence the sequence number in the znode name, or {@code null} if there is
	 * none
	 */
	public record Place(Layout layout, String service, @Nullable Integer sequence) {
	}

}
