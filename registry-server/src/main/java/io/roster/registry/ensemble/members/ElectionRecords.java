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
import io.roster.coordination.znode.Outcome;
import io.roster.registry.shared.ZnodeRoots;
import lombok.extern.slf4j.Slf4j;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The elections that were seen, kept in the ensemble, so that all replicas tell the same
 * and a restart forgets none: of the replicas that notice an election the first one
 * writes it down.
 */
@Slf4j
final class ElectionRecords implements AutoCloseable {

	private static final String ROOT = ZnodeRoots.ROSTER + "/elections";

	private final JsonMapper json;

	private final int most;

	private final Journal journal;

	/** Those that this replica has seen and that are not written down yet, by epoch. */
	private final Map<Long, ElectionView> unwritten = new ConcurrentSkipListMap<>();

	ElectionRecords(Coordination coordination, JsonMapper json, int most, Consumer<ElectionView> listener) {
		this.json = json;
		this.most = most;
		this.journal = new Journal(coordination, ROOT);
		// The others are not new: one of them says that they are known now.
		this.journal.follow(() -> all().stream().findFirst().ifPresent(listener),
				(node) -> parse(node).ifPresent(listener));
	}

	/** All that are known, the latest first. */
	List<ElectionView> all() {
		Map<Long, ElectionView> all = new TreeMap<>(Comparator.<Long>reverseOrder());
		all.putAll(this.unwritten);
		this.journal.latest().forEach((node) -> parse(node).ifPresent((each) -> all.put(each.epoch(), each)));
		return all.values().stream().limit(this.most).toList();
	}

	void add(ElectionView election) {
		this.unwritten.put(election.epoch(), election);
	}

	/** Writes down what is not; to be called now and then. */
	void write() {
		this.unwritten.forEach((epoch, election) -> {
			CompletableFuture<Void> unused = this.journal
				.write("%010d".formatted(epoch), this.json.writeValueAsBytes(election))
				.thenAccept((reply) -> {
					if (reply.isDone() || reply.outcome() == Outcome.EXISTS) {
						this.unwritten.remove(epoch);
					}
					else if (reply.outcome() == Outcome.REFUSED) {
						log.debug("the election of epoch {} could not be recorded", epoch, reply.failure());
					}
				});
		});
		this.journal.trim(this.most);
	}

	private Optional<ElectionView> parse(Node node) {
		try {
			return Optional.ofNullable(node.data())
				.map((data) -> this.json.readValue(new String(data, StandardCharsets.UTF_8), ElectionView.class));
		}
		catch (JacksonException ex) {
			log.debug("{} is no election", node.path(), ex);
			return Optional.empty();
		}
	}

	@Override
	public void close() {
		this.journal.close();
	}

}
