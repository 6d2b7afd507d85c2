package io.roster.coordination;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.coordination.connection.Elections;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What else goes on while a mirror is closed. */
class MirrorClosingTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final ObservedHandles handles = new ObservedHandles(false);

	private final CuratorFramework client = this.handles.client(this.ensemble.connectString(), BOUND);

	@AfterEach
	void stop() {
		this.client.close();
		this.ensemble.close();
	}

	@Test
	void aWatchOnTheHandleOfAMirrorStays() throws Exception {
		try (Coordination coordination = Coordination.connect(this.ensemble.connectString(), BOUND)) {
			Mirror mirror = Expect.loaded(coordination.mirror("/job", MirrorOptions.withData()));
			ZooKeeper handle = Objects.requireNonNull(mirror.handle());
			List<EventType> events = new CopyOnWriteArrayList<>();
			handle.exists("/job", (event) -> events.add(event.getType()));
			mirror.close();
			// The server answers in order, so it has processed the removal by now.
			handle.exists("/job", false);
			this.client.create().forPath("/job");
			Expect.soon(() -> assertThat(events).containsExactly(EventType.NodeCreated));
		}
	}

	@ParameterizedTest(name = "a change waits for its read: {0}")
	@ValueSource(booleans = { false, true })
	void caughtUpCompletesIfTheEventThreadReachesItInTheMiddleOfClose(boolean changeWaits) throws Exception {
		this.client.create().forPath("/job");
		ZooKeeper handle = this.client.getZookeeperClient().getZooKeeper();
		CompletableFuture<Void> closing = new CompletableFuture<>();
		SubtreeMirror mirror = mirrorThatRunsInClose(() -> {
			closing.complete(null);
			awaitEventThread(handle);
		});
		mirror.attach(handle);
		Expect.loaded(mirror);
		if (changeWaits) {
			this.handles.requests().clear();
			this.handles.holdReads();
			this.client.setData().forPath("/job", Expect.bytes("1"));
			Expect.soon(() -> assertThat(this.handles.requests()).contains("getData /job"));
		}
		handle.multi(List.of(), (rc, path, context, results) -> await(closing), null);
		CompletableFuture<Void> caughtUp = mirror.caughtUp();
		mirror.close();
		assertThat(caughtUp).succeedsWithin(BOUND);
	}

	private SubtreeMirror mirrorThatRunsInClose(Runnable step) {
		CoordinationOptions options = CoordinationOptions.defaults();
		return new SubtreeMirror("/job", MirrorOptions.withData(), options, new ClientConnection(this.client, options),
				new Elections(), new AtomicLong(), new SubtreeMirror.Owner() {

					@Override
					public void scheduleAttach(SubtreeMirror mirror) {
					}

					@Override
					public void onClosed(SubtreeMirror mirror) {
						step.run();
					}

					@Override
					public void onHandleShared() {
					}

					@Override
					public boolean mayWatch(String path) {
						return false;
					}

				});
	}

	private static void awaitEventThread(ZooKeeper handle) {
		CompletableFuture<Void> reached = new CompletableFuture<>();
		handle.multi(List.of(), (rc, path, context, results) -> reached.complete(null), null);
		await(reached);
	}

	private static void await(CompletableFuture<Void> future) {
		future.orTimeout(BOUND.toSeconds(), TimeUnit.SECONDS).join();
	}

}
