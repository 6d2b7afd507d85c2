package io.roster.registry.shared.changes;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.Journal;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.problem.Problem;
import jakarta.annotation.PreDestroy;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The latest changes of operators. A record is a znode, which the transaction of the
 * change creates: there is no change without its record. All replicas have the same
 * records.
 */
@Slf4j
@Component
public class ChangeLog {

	static final int KEPT = 1000;

	private static final String ROOT = ZnodeRoots.ROSTER + "/changes";

	private final Journal journal;

	private final JsonMapper json;

	ChangeLog(Coordination coordination, JsonMapper json) {
		this.journal = new Journal(coordination, ROOT);
		this.json = json;
	}

	/**
	 * Makes the operation that records a change. Add it to the transaction of the change.
	 * @param change the change
	 * @return the operation
	 */
	public Op toOperation(Change change) {
		return this.journal.append("change-", this.json.writeValueAsBytes(change));
	}

	void requireLoaded() {
		Problem.requireLoaded(this.journal.mirror().snapshot().loaded(), this.journal.mirror()::refusal);
	}

	/**
	 * The changes that this replica knows.
	 * @return the changes, the latest first; none before they have been read
	 */
	public Stream<ChangeView> latest() {
		return this.journal.latest().stream().flatMap((node) -> read(node).stream());
	}

	/**
	 * Follows the changes. Both listeners run on ZooKeeper's event thread, which they
	 * must not block.
	 * @param read called when all changes have been read; at once if that was before
	 * @param listener told each change after that
	 * @return ends it
	 */
	public Subscription follow(Runnable read, Consumer<ChangeView> listener) {
		return this.journal.follow(read, (node) -> read(node).ifPresent(listener));
	}

	private Optional<ChangeView> read(Node node) {
		byte[] data = node.data();
		Stat stat = node.stat();
		if (data == null || data.length == 0 || stat == null) {
			return Optional.empty();
		}
		try {
			Change change = this.json.readValue(data, Change.class);
			return Optional.of(ChangeView.of(node.czxid(), Instant.ofEpochMilli(stat.getCtime()), change));
		}
		catch (JacksonException ex) {
			log.debug("{} is no record of a change", node.path(), ex);
			return Optional.empty();
		}
	}

	@Scheduled(fixedDelay = 60_000)
	void deleteOldest() {
		this.journal.trim(KEPT);
	}

	@PreDestroy
	void close() {
		this.journal.close();
	}

}
