package io.roster.registry.ensemble.znode;

import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Subscription;
import io.roster.http.stream.StreamEvent;
import io.roster.http.stream.StreamSource;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * Tells what happens below a path. What is missed while the ensemble is away is told when
 * it is back, as the difference.
 */
@RequiredArgsConstructor
final class ZnodeStream implements StreamSource {

	private final ZnodeMirrors mirrors;

	/** The znode. */
	private final String path;

	/** The paths whose changes the reader receives. */
	private final Predicate<String> told;

	private volatile @Nullable Mirror mirror;

	private boolean first = true;

	@Override
	public Runnable subscribe(Consumer<StreamEvent> events) {
		Mirror opened = this.mirrors.open(this.path);
		this.mirror = opened;
		Subscription subscription = opened.subscribe((event) -> take(event, events));
		return () -> {
			subscription.close();
			this.mirrors.close(opened);
		};
	}

	private void take(MirrorEvent event, Consumer<StreamEvent> events) {
		if (event instanceof MirrorEvent.Synced && this.first) {
			this.first = false;
			// What was there before is no event.
			events.accept(heartbeat());
			return;
		}
		for (NodeChange change : event.changes()) {
			String path = change.node().path();
			if (this.told.test(path)) {
				events.accept(new StreamEvent(name(change), Long.toString(event.snapshot().revision()),
						() -> Map.of("path", path)));
			}
		}
	}

	private static String name(NodeChange change) {
		return (change instanceof NodeChange.Created) ? "created"
				: (change instanceof NodeChange.Deleted) ? "deleted" : "changed";
	}

	@Override
	public StreamEvent heartbeat() {
		Mirror opened = this.mirror;
		boolean stale = opened == null || opened.stale();
		long age = (opened != null) ? opened.age().toMillis() : 0;
		return new StreamEvent("heartbeat", null, () -> Map.of("stale", stale, "ageMs", age));
	}

}
