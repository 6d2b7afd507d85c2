package io.roster.registry.ensemble.backup;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.config.ConfigZnodes;
import io.roster.discovery.lane.Shares;
import io.roster.http.problem.InvalidRequestException;
import io.roster.locks.queue.FencingFloor;
import io.roster.locks.queue.LockConfig;
import io.roster.neighbours.OtherProducts;
import io.roster.registry.shared.ZnodeRoots;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.ZooDefs.Ids;
import org.jspecify.annotations.Nullable;

import static io.roster.registry.shared.ZnodeRoots.isBelow;
import static io.roster.registry.shared.ZnodeRoots.isIn;

/**
 * Decides which znodes of a backup a restore writes.
 * <p>
 * Instances and leases belong to the processes that are running now, and the records in
 * {@code /roster} describe the history of this ensemble. Both are therefore left
 * unchanged, as are other installations of Roster. In a shared ensemble, the existing
 * trees of other programs are left out, too.
 * <p>
 * The data of a team has a separate scope. The traffic shares of lanes are restored like
 * configuration. The record of a team and its empty znode are restored only if they are
 * missing.
 */
@RequiredArgsConstructor
final class RestoreScope {

	private static final String QUOTAS = "/zookeeper/quota";

	/**
	 * Matches the znodes that only Roster creates, which identify the root of an
	 * installation.
	 */
	private static final Pattern INSTALLATION_MARKER = Pattern
		.compile("(.+)/roster/(changes|events|replicas|registrations|elections|audit)");

	/**
	 * Matches a lease below any root. Leases are not restored, because they may have been
	 * released after the backup.
	 */
	private static final Pattern LEASE = Pattern.compile("_c_[0-9a-f-]{36}-(lock-|__READ__|__WRIT__)-?\\d{10}$");

	private static final Pattern SEQUENTIAL_TOP_LEVEL = Pattern.compile("/[^/]*\\d{10}");

	private static final Pattern VALUE_HISTORY = Pattern.compile(ConfigZnodes.HISTORY + "(/[^/]+/[^/]+)");

	private final ZnodeRoots roots;

	/**
	 * The root of the subtree to restore, or {@code null} to restore everything.
	 */
	private final @Nullable String selectedPath;

	/**
	 * The znode at the selected path, or {@code null} if the backup does not contain it.
	 */
	private @Nullable StoredZnode selectedZnode;

	/** The paths of other installations of Roster in the same ensemble. */
	private final Set<String> installations = new HashSet<>();

	private final Set<String> teams = new HashSet<>();

	private @Nullable String selectedTeam;

	private boolean hasSequentialTopLevel;

	private final Set<String> configFolders = new HashSet<>();

	/** Roster has written these values, even if they are in one of Kafka's folders. */
	private final Set<String> valuesWithHistory = new HashSet<>();

	private ForeignTrees foreignTrees = ForeignTrees.NONE;

	private boolean isConfigClosed;

	private final Set<String> leftOut = new TreeSet<>();

	/**
	 * Records whether the given znode is the selected one, a team record, the marker of
	 * another installation, the history of a value or a sequential top-level znode. Must
	 * be called for every znode of the backup before the scope is queried.
	 */
	void inspect(StoredZnode znode) {
		if (znode.path().equals(this.selectedPath)) {
			this.selectedZnode = znode;
		}
		if (isBelow(znode.path(), ZnodeRoots.TEAMS)) {
			this.teams.add(znode.path().substring(ZnodeRoots.TEAMS.length()));
		}
		Matcher mark = INSTALLATION_MARKER.matcher(znode.path());
		if (mark.matches() && !isConfiguration(znode.path()) && !isIn(znode.path(), ZnodeRoots.ROSTER)) {
			this.installations.add(mark.group(1));
		}
		if (isBelow(znode.path(), this.roots.config())
				&& znode.path().lastIndexOf('/') == this.roots.config().length()) {
			this.configFolders.add(znode.path());
		}
		Matcher history = VALUE_HISTORY.matcher(znode.path());
		if (history.matches()) {
			this.valuesWithHistory.add(this.roots.config() + history.group(1));
		}
		this.hasSequentialTopLevel |= SEQUENTIAL_TOP_LEVEL.matcher(znode.path()).matches();
	}

	/**
	 * Registers the team at the given path. The team's subtree is treated as a separate
	 * installation if the backup has its private data or the selected path belongs to the
	 * team. Must be called before the scope is queried.
	 * @param hasPrivateData whether the backup also contains data that only the team may
	 * read
	 */
	void addTeam(String path, boolean hasPrivateData) {
		this.teams.add(path);
		if (this.selectedPath != null && isIn(this.selectedPath, path)) {
			this.selectedTeam = path;
		}
		if (hasPrivateData || isSelectedTeam(path)) {
			this.installations.add(path);
		}
	}

	/**
	 * Treats all trees outside of Roster's roots and teams as foreign. Must be called
	 * after the teams have been added.
	 * @param furtherRoots the other roots that belong to this installation
	 * @param currentConfigFolders the children that the root of the configuration has now
	 * @param isConfigClosed whether Roster has closed that root, so that Kafka's folders
	 * get the ACL of configuration
	 */
	void shareEnsemble(Collection<String> furtherRoots, Collection<String> currentConfigFolders,
			boolean isConfigClosed) {
		this.isConfigClosed = isConfigClosed;
		Set<String> own = new HashSet<>(furtherRoots);
		own.addAll(this.teams);
		own.addAll(List.of(ZnodeRoots.ROSTER, this.roots.instances(), this.roots.services(), this.roots.locks(),
				this.roots.config()));
		this.configFolders.addAll(currentConfigFolders);
		this.foreignTrees = new ForeignTrees(own,
				OtherProducts.kafkaFolders(this.roots.config(), this.configFolders::contains));
	}

	/**
	 * Returns the foreign tree that contains the path, or {@code null} if there is none,
	 * or if the operator has selected a path in that tree.
	 */
	@Nullable String unselectedForeignTree(String path) {
		String tree = this.foreignTrees.treeOf(path);
		if (tree != null && this.selectedPath != null && tree.equals(this.foreignTrees.treeOf(this.selectedPath))) {
			return null;
		}
		return tree;
	}

	/** Excludes a foreign tree from the restore. */
	void leaveOut(String tree) {
		this.leftOut.add(tree);
	}

	/** Returns the sorted paths of the foreign trees that are not restored. */
	List<String> leftOut() {
		return List.copyOf(this.leftOut);
	}

	/**
	 * Returns the path that an operator must select to restore the znode, or {@code null}
	 * unless the znode's data is left out because another program may own it.
	 */
	@Nullable String leftOutTreeOf(StoredZnode znode) {
		String path = znode.path();
		if (!isSelected(path) || isExcluded(znode) || isQuotaStatistics(path)) {
			return null;
		}
		if (isUnselectedParent(path)) {
			return path;
		}
		if (!isLeftOut(path)) {
			return null;
		}
		String tree = this.foreignTrees.treeOf(path);
		return isQuota(path) ? QUOTAS + tree : tree;
	}

	/**
	 * Returns whether the znode is a root that was open in a shared ensemble. Kafka or
	 * Dubbo may use it, so only the check of the ACLs may close it.
	 */
	boolean isOpenRoot(StoredZnode znode) {
		boolean mayBeShared = znode.path().equals(this.roots.config()) || znode.path().equals(this.roots.services());
		return mayBeShared && !this.foreignTrees.equals(ForeignTrees.NONE) && znode.acl().equals(Ids.OPEN_ACL_UNSAFE);
	}

	/**
	 * Returns whether the given path is that of the team whose subtree contains the
	 * selected znode.
	 */
	boolean isSelectedTeam(String path) {
		return path.equals(this.selectedTeam);
	}

	/**
	 * Returns the sorted paths of the other installations in the selected part of the
	 * backup, except the selected team. The restore leaves them unchanged.
	 */
	List<String> installations() {
		return this.installations.stream()
			.filter((path) -> isSelected(path) && !isSelectedTeam(path))
			.sorted()
			.toList();
	}

	/**
	 * Checks that the selected path, if any, exists in the backup and can be restored. A
	 * path that belongs to a team only has to exist.
	 * @throws InvalidRequestException if the path is missing or out of scope
	 */
	void validateSelection() {
		if (this.selectedPath == null) {
			return;
		}
		boolean restorable = this.selectedZnode != null && (this.selectedTeam != null || includes(this.selectedZnode));
		if (!restorable) {
			throw new InvalidRequestException("path",
					"The backup has no znode '%s' that can be restored.".formatted(this.selectedPath));
		}
	}

	/**
	 * Returns whether the given znode is to be restored, which an {@link #isExcluded
	 * excluded} znode never is. If a path is selected, only its subtree, its ancestors,
	 * and the record and quota of its team qualify.
	 */
	boolean includes(StoredZnode znode) {
		String path = znode.path();
		if (isExcluded(znode) || isLeftOut(path)) {
			return false;
		}
		if (this.selectedPath == null || isOnSameBranch(path, this.selectedPath)) {
			return true;
		}
		if (this.selectedTeam == null) {
			return false;
		}
		return isOnSameBranch(path, ZnodeRoots.TEAMS + this.selectedTeam)
				|| isOnSameBranch(path, QUOTAS + this.selectedTeam);
	}

	private boolean isExcluded(StoredZnode znode) {
		String path = znode.path();
		boolean isRosterRecord = isIn(path, ZnodeRoots.ROSTER) && !isInTeamRecords(path) && !isConfiguration(path);
		if (path.equals("/") || !znode.isPersistent() || isRosterRecord) {
			return true;
		}
		boolean isInOtherInstallation = !isTeam(path)
				&& this.installations.stream().anyMatch((root) -> isIn(path, root));
		boolean isZooKeeperInternal = isIn(path, "/zookeeper") && !isBelow(path, QUOTAS);
		if (isInOtherInstallation || isZooKeeperInternal || LEASE.matcher(path).find()) {
			return true;
		}
		if (isBelow(path, this.roots.instances()) || isBelow(path, this.roots.services())) {
			return true;
		}
		return isBelow(path, this.roots.locks()) && !isDeclaredLock(znode);
	}

	private boolean isLeftOut(String path) {
		String tree = this.foreignTrees.treeOf(path);
		return tree != null && this.leftOut.contains(tree) && !this.valuesWithHistory.contains(path);
	}

	private static boolean isOnSameBranch(String first, String second) {
		return isIn(first, second) || isIn(second, first);
	}

	/**
	 * Returns whether the given path is in the selected subtree. Every path is if there
	 * is no selection.
	 */
	boolean isSelected(String path) {
		return this.selectedPath == null || isIn(path, this.selectedPath);
	}

	/**
	 * Returns whether the sequence counter of the given znode has to be restored, because
	 * a client may have created sequential children and may still rely on their numbers.
	 * <p>
	 * This applies to the restored znodes in the selected subtree, including the root of
	 * the instances, but not to locks, the root of the services, configuration, teams and
	 * quotas. It applies to {@code /} only if the backup has a sequential top-level
	 * znode.
	 */
	boolean needsSequenceRestored(StoredZnode parent) {
		String path = parent.path();
		if (!isSelected(path)) {
			return false;
		}
		if (path.equals("/")) {
			return this.hasSequentialTopLevel;
		}
		return includes(parent) && hasRelevantCounter(path);
	}

	/** Returns whether a client may rely on the sequence counter of the znode. */
	boolean hasRelevantCounter(String path) {
		if (path.equals(this.roots.instances())) {
			return true;
		}
		boolean counterIsIrrelevant = isShared(path) || isConfiguration(path) || isTeam(path) || isInTeamRecords(path)
				|| isBelow(path, QUOTAS);
		return !counterIsIrrelevant;
	}

	/** Undeclared locks do not need a znode until they are acquired. */
	private boolean isDeclaredLock(StoredZnode znode) {
		String name = znode.path().substring(this.roots.locks().length() + 1);
		return !FencingFloor.isFloorZnode(name) && name.indexOf('/') < 0 && LockConfig.parse(znode.data()).declared();
	}

	/**
	 * Returns whether the given znode keeps its current data if it already exists. This
	 * applies to ZooKeeper's quota statistics, and to znodes outside the selected
	 * subtree, such as its ancestors. It also applies to team records and to a team's
	 * root znode that is empty in the backup, because these hold the team's current
	 * passwords or roots. In a shared ensemble, a whole restore keeps the data of the
	 * ancestors of Roster's roots.
	 */
	boolean keepsData(StoredZnode znode) {
		String path = znode.path();
		boolean isEmptyTeamZnode = isTeam(path) && znode.size() == 0;
		return isQuotaStatistics(path) || isInTeamRecords(path) || isEmptyTeamZnode || isUnselectedParent(path)
				|| !isSelected(path);
	}

	private boolean isUnselectedParent(String path) {
		return this.foreignTrees.isCommonParent(path) && this.selectedPath == null;
	}

	static boolean isQuota(String path) {
		return isBelow(path, QUOTAS);
	}

	private static boolean isQuotaStatistics(String path) {
		return isQuota(path) && path.endsWith("/zookeeper_stats");
	}

	/**
	 * Returns whether the given path is in {@code /roster/teams}, which only Roster may
	 * read.
	 */
	boolean isInTeamRecords(String path) {
		return isIn(path, ZnodeRoots.TEAMS);
	}

	/**
	 * Returns whether the given path is the root znode of a team.
	 */
	boolean isTeam(String path) {
		return this.teams.contains(path);
	}

	/**
	 * Returns whether the given path belongs to the quota of a team.
	 */
	boolean isQuotaOfTeam(String path) {
		return isBelow(path, QUOTAS) && this.teams.stream().anyMatch((team) -> isIn(path, QUOTAS + team));
	}

	/**
	 * Returns whether the given path holds configuration or the shares of lanes, which
	 * are read-only for applications.
	 */
	boolean isConfiguration(String path) {
		if (isIn(path, this.roots.config())) {
			return this.isConfigClosed || this.valuesWithHistory.contains(path)
					|| this.foreignTrees.treeOf(path) == null;
		}
		return path.equals(Shares.PATH);
	}

	/**
	 * Returns the path of the application, without a profile, whose values the znode is
	 * restored with, or {@code null} if the znode is restored on its own.
	 */
	@Nullable String applicationOf(String path) {
		String root = this.roots.config();
		if (!isBelow(path, root) || !isConfiguration(ConfigReader.folderOf(root, path))) {
			return null;
		}
		return root + "/" + ConfigReader.applicationOf(root, path);
	}

	/** Returns the folder of the application or profile that contains the path. */
	String configFolderOf(String path) {
		return ConfigReader.folderOf(this.roots.config(), path);
	}

	/** Returns whether a list element that the backup lacks may be deleted. */
	boolean mayDelete(String path) {
		return isSelected(path) && !isLeftOut(path);
	}

	/**
	 * Returns whether applications may write to the given path: the tree of the locks, or
	 * exactly the root of the instances or of the services.
	 */
	boolean isShared(String path) {
		return isIn(path, this.roots.locks()) || path.equals(this.roots.instances())
				|| path.equals(this.roots.services());
	}

}
