package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

import lombok.RequiredArgsConstructor;

import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.ServerEntry;

/**
 * Finds the quorum ports that a firewall blocks: such a port stays silent, while its
 * member answers on the client port. Not thread-safe.
 */
@RequiredArgsConstructor
final class BlockedPorts {

	/**
	 * When a whole machine becomes reachable again, its quorum port can count as silent
	 * for another seven seconds.
	 */
	private static final Duration MIN_DURATION = Duration.ofSeconds(10);

	private final LongSupplier ticker;

	private Map<Integer, Long> suspectedSince = Map.of();

	/**
	 * Records a survey.
	 * @param silent the members whose quorum port neither accepts nor refuses connections
	 * @return the blocked ports, by the id of their member
	 */
	Map<Integer, Integer> observe(EnsembleStatus status, List<ServerEntry> silent) {
		long now = this.ticker.getAsLong();
		Map<Integer, Long> suspected = new HashMap<>();
		Map<Integer, Integer> blocked = new TreeMap<>();
		for (ServerEntry server : silent) {
			if (status.member(server.id()).filter(MemberStatus::answers).isPresent()) {
				long since = this.suspectedSince.getOrDefault(server.id(), now);
				suspected.put(server.id(), since);
				if (now - since >= MIN_DURATION.toNanos()) {
					blocked.put(server.id(), server.quorumPort());
				}
			}
		}
		this.suspectedSince = suspected;
		return blocked;
	}

}
