package io.roster.coordination;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Handles that keep a list of the requests a mirror sends; on demand with events as a
 * server before 3.9 sends them, without a zxid, or with reads that take their time.
 */
final class ObservedHandles implements ZookeeperFactory {

	private final List<String> requests = new CopyOnWriteArrayList<>();

	private final boolean undated;

	private final List<Runnable> held = new CopyOnWriteArrayList<>();

	private volatile @Nullable String holding;

	private volatile Consumer<String> beforeRequest = (request) -> {
	};

	private volatile @Nullable Handle newest;

	ObservedHandles(boolean undated) {
		this.undated = undated;
	}

	/** The paths for which the newest handle has a recursive watcher. */
	List<String> recursiveWatches() {
		return Objects.requireNonNull(this.newest).recursiveWatches();
	}

	/** Such as "getData /a", in order. */
	List<String> requests() {
		return this.requests;
	}

	/** From now on a read of a node's data is noted and not sent. */
	void holdReads() {
		hold("getData ");
	}

	/** The same for reads that begin so, of a node's data or of its stat. */
	void hold(String reads) {
		this.holding = reads;
	}

	/** Sets an action that runs on the sending thread. */
	void beforeRequest(Consumer<String> action) {
		this.beforeRequest = action;
	}

	/** Sends the oldest held read, and keeps holding the others. */
	void releaseFirstRead() {
		this.held.remove(0).run();
	}

	/** Sends what was held, and all that comes. */
	void releaseReads() {
		this.holding = null;
		this.held.forEach(Runnable::run);
		this.held.clear();
	}

	CuratorFramework client(String connectString, Duration sessionTimeout) {
		CuratorFramework client = CuratorFrameworkFactory.builder()
			.connectString(connectString)
			.sessionTimeoutMs((int) sessionTimeout.toMillis())
			.connectionTimeoutMs((int) sessionTimeout.toMillis())
			.retryPolicy(new RetryOneTime(100))
			.ensembleTracker(false)
			.zookeeperFactory(this)
			.build();
		client.start();
		return client;
	}

	@Override
	public ZooKeeper newZooKeeper(String connectString, int sessionTimeout, Watcher watcher, boolean canBeReadOnly)
			throws IOException {
		Handle handle = new Handle(connectString, sessionTimeout, watcher, canBeReadOnly);
		this.newest = handle;
		return handle;
	}

	private final class Handle extends ZooKeeper {

		Handle(String connectString, int sessionTimeout, Watcher watcher, boolean canBeReadOnly) throws IOException {
			super(connectString, sessionTimeout, watcher, canBeReadOnly);
		}

		List<String> recursiveWatches() {
			return getPersistentRecursiveWatches();
		}

		private void note(String request) {
			ObservedHandles.this.requests.add(request);
			ObservedHandles.this.beforeRequest.accept(request);
		}

		@Override
		public void addWatch(String path, Watcher watcher, AddWatchMode mode, AsyncCallback.VoidCallback callback,
				Object context) {
			note("addWatch " + path);
			Watcher set = ObservedHandles.this.undated ? new Undated(watcher) : watcher;
			super.addWatch(path, set, mode, callback, context);
		}

		@Override
		public void sync(String path, AsyncCallback.VoidCallback callback, Object context) {
			note("sync " + path);
			super.sync(path, callback, context);
		}

		@Override
		public void multi(Iterable<Op> operations, AsyncCallback.MultiCallback callback, Object context) {
			if (operations.iterator().hasNext()) {
				note("multi");
			}
			super.multi(operations, callback, context);
		}

		@Override
		public void exists(String path, boolean watch, AsyncCallback.StatCallback callback, Object context) {
			read("exists " + path, () -> super.exists(path, watch, callback, context));
		}

		@Override
		public void getData(String path, boolean watch, AsyncCallback.DataCallback callback, Object context) {
			read("getData " + path, () -> super.getData(path, watch, callback, context));
		}

		private void read(String request, Runnable read) {
			String holding = ObservedHandles.this.holding;
			if (holding != null && request.startsWith(holding)) {
				ObservedHandles.this.held.add(read);
				note(request);
			}
			else {
				note(request);
				read.run();
			}
		}

		@Override
		public void getEphemerals(String prefix, AsyncCallback.EphemeralsCallback callback, Object context) {
			note("getEphemerals " + prefix);
			super.getEphemerals(prefix, callback, context);
		}

		@Override
		public void getChildren(String path, boolean watch, AsyncCallback.ChildrenCallback callback, Object context) {
			note("getChildren " + path);
			super.getChildren(path, watch, callback, context);
		}

	}

	private record Undated(Watcher watcher) implements Watcher {

		@Override
		public void process(WatchedEvent event) {
			this.watcher.process((event.getType() == Event.EventType.None) ? event
					: new WatchedEvent(event.getType(), event.getState(), event.getPath()));
		}

	}

}
