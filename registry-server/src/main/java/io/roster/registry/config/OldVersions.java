package io.roster.registry.config;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.config.ConfigZnodes;
import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.http.stream.WriterThreads;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.Op;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Deletes old history records: those that exceed {@code roster.config.versions}, and all
 * records of a property that was deleted at least 30 days ago. Every replica runs this
 * cleanup. If two replicas conflict, one of their transactions fails.
 */
@Component
@RequiredArgsConstructor
public class OldVersions {

	public static final Duration KEPT_AFTER_DELETION = Duration.ofDays(30);

	/**
	 * The minimum age of a record before a missing value counts as deleted. A record can
	 * reach this replica shortly before its value does.
	 */
	private static final Duration MIN_RECORD_AGE = Duration.ofMinutes(1);

	private final Coordination coordination;

	private final ConfigTree tree;

	private final ConfigProperties properties;

	private final WriterThreads threads;

	/**
	 * Returns whether the history of a property that was deleted at the given time may be
	 * gone by now.
	 */
	public static boolean mayHaveForgottenSince(Instant time, Instant now) {
		return time.isBefore(now.minus(KEPT_AFTER_DELETION));
	}

	/**
	 * Deletes the oldest history records of a property, so that at most the configured
	 * number remains.
	 */
	CompletableFuture<Void> trim(PropertyKey key, Znodes znodes) {
		// A write adds up to two records, which the mirror may not contain yet.
		if (this.tree.records().children(ConfigTree.historyPathOf(key)).size() + 2 <= this.properties.versions()) {
			return CompletableFuture.completedFuture(null);
		}
		return znodes.list(ConfigTree.historyPathOf(key)).thenCompose((listed) -> {
			List<String> paths = listed.requireSuccess().nodes().stream().map(Node::path).sorted().toList();
			int surplus = Math.max(0, paths.size() - this.properties.versions());
			List<CompletableFuture<Reply>> deletions = new ArrayList<>();
			for (String path : paths.subList(0, surplus)) {
				deletions.add(znodes.delete(path));
			}
			return CompletableFuture.allOf(deletions.toArray(CompletableFuture<?>[]::new));
		});
	}

	/**
	 * Starts a {@link #sweep} without waiting for it, and ignores its outcome.
	 */
	@Scheduled(initialDelay = 10, fixedDelay = 10, timeUnit = TimeUnit.MINUTES)
	void sweepNow() {
		// If ZooKeeper is unreachable, the next run does the cleanup.
		CompletableFuture<Void> unused = sweep(Instant.now());
	}

	/**
	 * Deletes the history of properties that were deleted at least 30 days ago, and the
	 * empty history znodes of applications. Also records deletions that other programs
	 * have made.
	 * @param now the current time
	 * @return a future that completes when all requests have been sent
	 */
	public CompletableFuture<Void> sweep(Instant now) {
		Znodes znodes = Znodes.of(this.coordination);
		return this.tree.catchUp().thenRunAsync(() -> {
			Snapshot records = this.tree.records();
			for (Node application : records.children(ConfigTree.HISTORY_ROOT)) {
				Set<String> stored = this.tree.getProperties(application.name()).keySet();
				Collection<Node> folders = records.children(application.path());
				for (Node folder : folders) {
					String key = ConfigZnodes.keyOf(folder.name());
					if (!stored.contains(key)) {
						sweepDeletedProperty(new PropertyKey(application.name(), key), folder, records, now, znodes);
					}
				}
				if (folders.isEmpty()) {
					CompletableFuture<Reply> unused = znodes.delete(application.path());
				}
			}
		}, this.threads::execute);
	}

	private void sweepDeletedProperty(PropertyKey key, Node folder, Snapshot records, Instant now, Znodes znodes) {
		PropertyVersion last = this.tree.lastRecorded(key);
		boolean isDeletion = last == null || last.value() == null;
		Instant at = (last != null) ? last.at() : Instant.ofEpochMilli(PropertyNodes.stat(folder).getCtime());
		Duration minimumAge = isDeletion ? KEPT_AFTER_DELETION : MIN_RECORD_AGE;
		if (at.isAfter(now.minus(minimumAge))) {
			return;
		}
		List<Op> operations = new ArrayList<>();
		if (isDeletion) {
			records.children(folder.path())
				.forEach((each) -> operations.add(Op.delete(each.path(), Znodes.ANY_VERSION)));
			operations.add(Op.delete(folder.path(), Znodes.ANY_VERSION));
		}
		else {
			// Another program has deleted the property. The 30 days begin now.
			operations.add(Op.setData(folder.path(), new byte[0], PropertyNodes.stat(folder).getVersion()));
			operations.add(new ConfigRecord(null, null, null, null, null).toCreateOperation(key, znodes));
		}
		CompletableFuture<Reply> unused = znodes.commit(operations);
	}

}
