package io.roster.registry.ensemble.members;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.znode.Journal;
import io.roster.coordination.znode.RequestOutcome;
import io.roster.registry.shared.ZnodeRoots;
import lombok.extern.slf4j.Slf4j;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The history of observed leader elections. It is stored in ZooKeeper, so that all
 * replicas report the same elections and the history survives a restart. The first
 * replica to notice an election writes its record.
 */
@Slf4j
final class ElectionRecords implements AutoCloseable {

	private static final String ROOT = ZnodeRoots.ROSTER + "/elections";

	private final JsonMapper json;

	private final int maxElections;

	private final Journal journal;

	/**
	 * The elections that this replica has observed but not stored yet, by epoch.
	 */
	private final Map<Long, ElectionView> pending = new ConcurrentSkipListMap<>();

	/**
	 * Starts following the stored history. The listener receives the latest election, if
	 * any, once the history has been loaded, and then each newly stored election.
	 */
	ElectionRecords(Coordination coordination, JsonMapper json, int maxElections, Consumer<ElectionView> listener) {
		this.json = json;
		this.maxElections = maxElections;
		this.journal = new Journal(coordination, ROOT);
		// The elections that are already stored are not new events. Pass on only the
		// latest, to signal that the history has been loaded.
		this.journal.follow(() -> all().stream().findFirst().ifPresent(listener),
				(node) -> parse(node).ifPresent(listener));
	}

	/**
	 * Returns the stored and the pending elections, newest first, up to the configured
	 * limit.
	 */
	List<ElectionView> all() {
		Map<Long, ElectionView> all = new TreeMap<>(Comparator.<Long>reverseOrder());
		all.putAll(this.pending);
		for (Node node : this.journal.latest()) {
			parse(node).ifPresent((election) -> all.put(election.epoch(), election));
		}
		return all.values().stream().limit(this.maxElections).toList();
	}

	/**
	 * Queues the given election to be stored by the next call to {@link #flush()}.
	 * {@link #all()} includes it immediately.
	 */
	void add(ElectionView election) {
		this.pending.put(election.epoch(), election);
	}

	/**
	 * Stores the pending elections asynchronously, and trims the history to its limit.
	 * Must be called periodically, which also retries failed writes.
	 */
	void flush() {
		this.pending.forEach((epoch, election) -> {
			var _ = this.journal.write("%010d".formatted(epoch), this.json.writeValueAsBytes(election))
				.thenAccept((reply) -> {
					if (reply.isDone() || reply.outcome() == RequestOutcome.EXISTS) {
						this.pending.remove(epoch);
					}
					else if (reply.outcome() == RequestOutcome.REFUSED) {
						log.debug("the election of epoch {} could not be recorded", epoch, reply.failure());
					}
				});
		});
		this.journal.trim(this.maxElections);
	}

	private Optional<ElectionView> parse(Node node) {
		try {
			return Optional.ofNullable(node.data())
				.map((data) -> this.json.readValue(new String(data, StandardCharsets.UTF_8), ElectionView.class));
		}
		catch (JacksonException ex) {
			log.debug("{} does not contain a valid election record", node.path(), ex);
			return Optional.empty();
		}
	}

	/**
	 * Stops following the history, without storing pending elections.
	 */
	@Override
	public void close() {
		this.journal.close();
	}

}
