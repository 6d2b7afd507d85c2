package io.roster.registry.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.roster.discovery.report.HiddenList;
import io.roster.registry.shared.problem.Problem;
import org.apache.zookeeper.Op;

/**
 * Checks that the lists of edited properties have the versions that the edits expect.
 */
final class ListGuard {

	private ListGuard() {
	}

	/**
	 * Returns the operations that check the other properties of these lists. Throws an
	 * exception if the snapshot already shows that a list has changed.
	 */
	static List<Op> toChecks(ConfigSnapshot config, List<Edit> edits) {
		Set<PropertyKey> covered = edits.stream().map(Edit::key).collect(Collectors.toSet());
		Map<String, StoredLists> listsByContext = new HashMap<>();
		Set<PropertyKey> checkedLists = new HashSet<>();
		List<Op> checks = new ArrayList<>();
		for (Edit edit : edits) {
			String context = edit.key().application();
			String list = HiddenList.listOf(edit.key().key());
			String expected = edit.condition().listVersion();
			if (list == null || expected == null || !checkedLists.add(new PropertyKey(context, list))) {
				continue;
			}
			StoredLists lists = listsByContext.computeIfAbsent(context,
					(name) -> new StoredLists(config.getProperties(name)));
			if (!expected.equals(lists.versionOf(list))) {
				throw Problem.CONFIG_CHANGED.exception(
						"The list '%s' of %s has changed, so its elements may have moved.".formatted(list, context));
			}
			lists.membersOf(list).forEach((key, nodes) -> {
				if (!covered.contains(new PropertyKey(context, key))) {
					checks.add(Op.check(nodes.node().path(), PropertyNodes.stat(nodes.node()).getVersion()));
				}
			});
		}
		return checks;
	}

}
