package io.roster.registry.access.acl;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.roster.registry.shared.ZnodeRoots;

/**
 * The znode paths that cannot be assigned to a new team.
 *
 * @param roots the reserved paths. Their ancestors and descendants are reserved too
 */
public record ReservedPaths(List<String> roots) {

	/**
	 * Returns the paths used by ZooKeeper, by Roster and by its applications, including
	 * the shared roots. The paths of the configured teams are not included.
	 */
	public static ReservedPaths of(ZnodeRoots roots, AclProperties properties) {
		Stream<String> own = Stream.of("/zookeeper", ZnodeRoots.ROSTER, roots.config(), roots.instances(),
				roots.services(), roots.locks());
		return new ReservedPaths(
				Stream.concat(own, properties.sharedRoots().stream().map(ZnodeRoots::absolute)).toList());
	}

	/**
	 * Returns a copy that also reserves the given paths.
	 */
	public ReservedPaths with(List<String> paths) {
		return new ReservedPaths(Stream.concat(this.roots.stream(), paths.stream()).toList());
	}

	/**
	 * Returns the first reserved path that is equal to the given path, or is an ancestor
	 * or descendant of it.
	 */
	public Optional<String> findOverlap(String path) {
		return this.roots.stream().filter((root) -> isAtOrBelow(path, root) || isAtOrBelow(root, path)).findFirst();
	}

	private static boolean isAtOrBelow(String path, String root) {
		return (path + "/").startsWith(root + "/");
	}

}
