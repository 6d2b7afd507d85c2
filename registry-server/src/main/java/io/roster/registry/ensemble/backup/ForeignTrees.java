package io.roster.registry.ensemble.backup;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.apache.curator.utils.ZKPaths;
import org.jspecify.annotations.Nullable;

import static io.roster.registry.shared.ZnodeRoots.isBelow;
import static io.roster.registry.shared.ZnodeRoots.isIn;

/**
 * Divides a shared ensemble into Roster's znodes and the trees of other programs. A quota
 * belongs to the znode that it limits.
 *
 * @param ownRoots the roots of Roster, of its applications and of its teams
 * @param kafkaFolders Kafka's folders in the root of the configuration
 */
public record ForeignTrees(Set<String> ownRoots, Set<String> kafkaFolders) {

	public static final ForeignTrees NONE = new ForeignTrees(Set.of("/"), Set.of());

	private static final Pattern QUOTA = Pattern.compile("/zookeeper/quota(/.+?)(?:/zookeeper_(?:limits|stats))?");

	/**
	 * Returns the top of the foreign tree that contains the path, or {@code null} if the
	 * path is in one of Roster's roots, or above one.
	 */
	public @Nullable String treeOf(String path) {
		String subject = subjectOf(path);
		for (String folder : this.kafkaFolders) {
			if (isIn(subject, folder)) {
				return folder;
			}
		}
		if (isInOwnRoot(subject)) {
			return null;
		}
		String top = "/";
		for (String name : ZKPaths.split(subject)) {
			top = ZKPaths.makePath(top, name);
			if (!isAboveOwnRoot(top)) {
				return top;
			}
		}
		return null;
	}

	/**
	 * Returns whether the path is only an ancestor of Roster's roots, so that another
	 * program may own its data.
	 */
	public boolean isCommonParent(String path) {
		String subject = subjectOf(path);
		return !isInOwnRoot(subject) && isAboveOwnRoot(subject);
	}

	private boolean isInOwnRoot(String path) {
		return this.ownRoots.stream().anyMatch((root) -> isIn(path, root));
	}

	private boolean isAboveOwnRoot(String parent) {
		return this.ownRoots.stream().anyMatch((own) -> isBelow(own, parent));
	}

	private static String subjectOf(String path) {
		Matcher quota = QUOTA.matcher(path);
		return quota.matches() ? quota.group(1) : path;
	}

}
