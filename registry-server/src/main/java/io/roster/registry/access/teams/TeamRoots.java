package io.roster.registry.access.teams;

import java.nio.charset.StandardCharsets;
import java.util.List;

import io.roster.coordination.Node;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;

/**
 * Where a team has its data. A team with other roots than the default ones names them in
 * the data of its znode, because the ensemble's backup has nothing else of the team.
 */
public final class TeamRoots {

	static final ZnodeRoots DEFAULT = new ZnodeRoots("/servers", "/services", "/locks", "/config");

	private static final String HEAD = "roster-roots";

	private TeamRoots() {
	}

	/** Reads the roots in a team's znode; {@code null} if one is no path. */
	public static @Nullable ZnodeRoots of(@Nullable Node top) {
		List<String> lines = text(top).lines().toList();
		if (lines.size() < 5 || !lines.get(0).equals(HEAD)) {
			return DEFAULT;
		}
		try {
			lines.subList(1, 5).forEach((root) -> PathUtils.validatePath(root + "/child"));
		}
		catch (IllegalArgumentException ex) {
			return null;
		}
		return new ZnodeRoots(lines.get(1), lines.get(2), lines.get(3), lines.get(4));
	}

	/** For a team's own server. The data of another program stays. */
	static void publish(TeamStore store, ZnodeRoots roots) throws KeeperException, InterruptedException {
		String now = text(store.read("/"));
		String wanted = format(roots);
		if (now.isEmpty() ? !wanted.equals(format(DEFAULT)) : (now.startsWith(HEAD) && !wanted.equals(now))) {
			store.commit(Op.setData("/", wanted.getBytes(StandardCharsets.UTF_8), Znodes.ANY));
		}
	}

	private static String format(ZnodeRoots roots) {
		return String.join("\n", HEAD, roots.instances(), roots.services(), roots.locks(), roots.config());
	}

	private static String text(@Nullable Node top) {
		byte[] data = (top != null) ? top.data() : null;
		return (data != null) ? new String(data, StandardCharsets.UTF_8) : "";
	}

}
