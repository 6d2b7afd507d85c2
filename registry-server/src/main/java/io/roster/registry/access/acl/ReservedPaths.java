package io.roster.registry.access.acl;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.roster.registry.shared.ZnodeRoots;

/**
 * The paths that no further team can get.
 *
 * @param roots the paths; all above and below them is reserved, too
 */
public record ReservedPaths(List<String> roots) {

	/** Those of ZooKeeper, of Roster and of its applications. */
	public static ReservedPaths of(ZnodeRoots roots, AclProperties properties) {
		Stream<String> own = Stream.of("/zookeeper", ZnodeRoots.ROSTER, roots.config(), roots.instances(),
				roots.services(), roots.locks());
		return new ReservedPaths(
				Stream.concat(own, properties.sharedRoots().stream().map(ZnodeRoots::absolute)).toList());
	}

	/** These paths and further paths. */
	public ReservedPaths with(List<String> paths) {
		return new ReservedPaths(Stream.concat(this.roots.stream(), paths.stream()).toList());
	}

	/** The reserved path that is at, above or below a path. */
	public Optional<String> overlap(String path) {
		return this.roots.stream().filter((root) -> isIn(path, root) || isIn(root, path)).findFirst();
	}

	private static boolean isIn(String path, String root) {
		return (path + "/").startsWith(root + "/");
	}

}
