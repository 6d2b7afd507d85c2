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
 * Deletes the records of versions: those beyond {@code roster.config.versions}, and all
 * of a property that was deleted 30 days ago. All replicas do so. If two meet, the
 * transaction of one fails.
 */
@Component
@RequiredArgsConstructor
public class OldVersions {

	private static final Duration KEPT_AFTER_DELETION = Duration.ofDays(30);

	/** A record can be here a moment before its value. */
	private static final Duration SETTLED = Duration.ofMinutes(1);

	private final Coordination coordination;

	private final ConfigTree tree;

	private final ConfigProperties properties;

	private final WriterThreads threads;

	CompletableFuture<Void> trim(PropertyKey key, Znodes znodes) {
		// A write adds up to two records, which may not be here yet.
		if (this.tree.records().children(ConfigTree.recordsOf(key)).size() + 2 <= this.properties.versions()) {
			return CompletableFuture.completedFuture(null);
		}
		return znodes.list(ConfigTree.recordsOf(key)).thenCompose((listed) -> {
			List<String> paths = listed.required().nodes().stream().map(Node::path).sorted().toList();
			int surplus = Math.max(0, paths.size() - this.properties.versions());
			return CompletableFuture
				.allOf(paths.subList(0, surplus).stream().map(znodes::delete).toArray(CompletableFuture<?>[]::new));
		});
	}

	@Scheduled(initialDelay = 10, fixedDelay = 10, timeUnit = TimeUnit.MINUTES)
	void sweepNow() {
		// Without ZooKeeper, the next round does it.
		CompletableFuture<Void> unused = sweep(Instant.now());
	}

	/**
	 * Deletes the versions of the properties that were deleted long ago.
	 * @param now the present time
	 * @return completes when all requests are sent
	 */
	public CompletableFuture<Void> sweep(Instant now) {
		Znodes znodes = Znodes.of(this.coordination);
		return this.tree.caughtUp().thenRunAsync(() -> {
			Snapshot records = this.tree.records();
			for (Node application : records.children(ConfigTree.RECORDS)) {
				Set<String> stored = this.tree.nodes(application.name()).keySet();
				Collection<Node> folders = records.children(application.path());
				folders.stream()
					.filter((folder) -> !stored.contains(ConfigZnodes.keyOf(folder.name())))
					.forEach((folder) -> sweep(new PropertyKey(application.name(), ConfigZnodes.keyOf(folder.name())),
							folder, records, now, znodes));
				if (folders.isEmpty()) {
					CompletableFuture<Reply> unused = znodes.delete(application.path());
				}
			}
		}, this.threads::execute);
	}

	private void sweep(PropertyKey key, Node folder, Snapshot records, Instant now, Znodes znodes) {
		PropertyVersion last = this.tree.lastRecorded(key);
		boolean isDeletion = last == null || last.value() == null;
		Instant at = (last != null) ? last.at() : Instant.ofEpochMilli(PropertyNodes.stat(folder).getCtime());
		if (at.isAfter(now.minus(isDeletion ? KEPT_AFTER_DELETION : SETTLED))) {
			return;
		}
		List<Op> operations = new ArrayList<>();
		if (isDeletion) {
			records.children(folder.path()).forEach((each) -> operations.add(Op.delete(each.path(), Znodes.ANY)));
			operations.add(Op.delete(folder.path(), Znodes.ANY));
		}
		else {
			// Another program has deleted the property. The 30 days begin now.
			operations.add(Op.setData(folder.path(), new byte[0], PropertyNodes.stat(folder).getVersion()));
			operations.add(new ConfigRecord(null, null, null, null, null).creation(key, znodes));
		}
		CompletableFuture<Reply> unused = znodes.commit(operations);
	}

}
