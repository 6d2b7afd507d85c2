package io.roster.registry.ensemble.znode;

import java.util.List;
import java.util.function.Predicate;

import io.roster.http.access.Role;
import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemException;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.problem.Problem;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * What nobody changes by accident: the znodes of Roster and of the applications that rely
 * on it are changed only by a request that says {@code force=true}; those of ZooKeeper
 * itself not at all.
 */
@Component
class ProtectedPaths {

	private static final String ZOOKEEPER = "/zookeeper";

	private final List<String> roots;

	/** Here stand lease ids, with which a lock can be taken away, and the audit trail. */
	private final List<String> hidden;

	ProtectedPaths(ZnodeRoots roots) {
		this.hidden = List.of(ZnodeRoots.ROSTER, roots.locks());
		this.roots = List.of(ZnodeRoots.ROSTER, roots.instances(), roots.services(), roots.locks(), roots.config());
	}

	/**
	 * Checks a path.
	 * @param path a path as it was sent, {@code null} if it is missing
	 * @param sequential whether ZooKeeper is to add a number
	 * @return the same
	 */
	static String valid(@Nullable String path, boolean sequential) {
		if (path == null) {
			throw new InvalidRequestException("path", "path is missing.");
		}
		try {
			PathUtils.validatePath(path, sequential);
			return path;
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidRequestException("path", ex.getMessage() + ".");
		}
	}

	/**
	 * Checks a path that somebody wants to read. An operator sees everything. Others do
	 * not see the hidden roots, because the names below them count too.
	 * @param path a path as it was sent
	 * @param request the reader's request
	 * @return which paths the reader sees
	 * @throws ProblemException if the reader does not see this path
	 */
	Predicate<String> requireVisible(String path, HttpServletRequest request) {
		boolean operator = request.isUserInRole(Role.OPERATOR.text());
		Predicate<String> visible = (each) -> operator
				|| this.hidden.stream().noneMatch((root) -> ZnodeRoots.isIn(each, root));
		if (!visible.test(valid(path, false))) {
			throw Problem.FORBIDDEN.exception("'%s' is shown to the role operator alone.".formatted(path));
		}
		return visible;
	}

	/**
	 * Checks a path at which something is to be made or written.
	 * @param path a valid path
	 * @param force whether the request says that it is meant
	 * @throws ProblemException if it is not to be changed, or not so
	 */
	void requireMutable(String path, boolean force) {
		requireUntouched(path, force, (root) -> ZnodeRoots.isIn(path, root));
	}

	/**
	 * Checks a path that is to be deleted, with all below it.
	 * @param path a valid path
	 * @param force whether the request says that it is meant
	 * @throws ProblemException if it is not to be deleted, or not so
	 */
	void requireDeletable(String path, boolean force) {
		requireMutable(path, force);
		requireUntouched(path, force,
				(root) -> ZnodeRoots.isIn(/* path= */ root, /* root= */ path));
	}

	private void requireUntouched(String path, boolean force, Predicate<String> touches) {
		if (touches.test(ZOOKEEPER)) {
			throw Problem.PROTECTED_ZNODE
				.exception("'%s' touches %s, which is ZooKeeper's own.".formatted(path, ZOOKEEPER));
		}
		for (String root : this.roots) {
			if (!force && touches.test(root)) {
				throw Problem.PROTECTED_ZNODE
					.exception("'%s' touches %s, on which running applications rely. Add force=true if that is meant."
						.formatted(path, root));
			}
		}
	}

}
