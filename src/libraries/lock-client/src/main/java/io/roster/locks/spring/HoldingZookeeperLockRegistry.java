package io.roster.locks.spring;

import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;

import io.roster.locks.LockNames;
import io.roster.locks.client.thread.DaemonThreads;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.framework.state.ConnectionStateListener;
import org.apache.curator.utils.PathUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.core.task.support.TaskExecutorAdapter;
import org.springframework.integration.zookeeper.lock.ZookeeperLockRegistry;

/**
 * A {@link ZookeeperLockRegistry} whose holds end with their session, and that notifies
 * listeners when the connection is lost. The registry stores only held locks, so the
 * cache of the superclass stays empty.
 * <p>
 * A lock is also lost when its znode is deleted, and is treated as lost while ZooKeeper
 * has not confirmed a reentry. Only {@code tryLock} waits for that confirmation: up to
 * the given time or a third of the session timeout, whichever is longer. Without a
 * connection, {@code unlock} waits until the connection is back, or until both the
 * session and Curator's retries have ended. An interrupt during {@code lock()} causes an
 * {@link IllegalStateException}.
 */
final class HoldingZookeeperLockRegistry extends ZookeeperLockRegistry {

	private static final Logger log = LoggerFactory.getLogger(HoldingZookeeperLockRegistry.class);

	private final CuratorFramework client;

	private final Consumer<HeldLocksInDoubt> eventPublisher;

	private final ConcurrentMap<HoldingLock.Holder, HoldingLock.Hold> holds = new ConcurrentHashMap<>();

	private final QueuePath queuePath;

	// Listeners may block, and Curator's thread must stay free to expire the session.
	private final Executor listenerThread = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS,
			new LinkedBlockingQueue<>(), new DaemonThreads("roster-lock-registry-listener"));

	private volatile AsyncTaskExecutor executor = createExecutor();

	private final ConnectionStateListener listener = (_, state) -> onConnectionStateChange(state);

	/**
	 * Creates a registry and starts to listen for connection state changes. Destroying
	 * the registry does not close the client.
	 */
	HoldingZookeeperLockRegistry(CuratorFramework client, String root, Consumer<HeldLocksInDoubt> eventPublisher) {
		super(client, new QueuePath(root));
		this.client = client;
		this.queuePath = new QueuePath(root);
		this.eventPublisher = eventPublisher;
		client.getConnectionStateListenable().addListener(this.listener);
	}

	// Never shut down: idle threads end, and holders may outlive the registry.
	private static AsyncTaskExecutor createExecutor() {
		return new TaskExecutorAdapter(new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS,
				new SynchronousQueue<>(), new DaemonThreads("roster-lock-registry")));
	}

	@Override
	public void setMutexTaskExecutor(AsyncTaskExecutor executor) {
		super.setMutexTaskExecutor(executor);
		this.executor = executor;
	}

	/**
	 * Returns the lock with the given name, without acquiring it.
	 * @throws IllegalArgumentException if the key is not a {@code String}
	 */
	@Override
	public Lock obtain(Object lockKey) {
		if (!(lockKey instanceof String name)) {
			throw new IllegalArgumentException("the key of a lock must be its name as a String, not " + lockKey);
		}
		return new HoldingLock(this.client, this.executor, name, this.queuePath.pathFor(name), this.holds);
	}

	/**
	 * Returns a sorted copy of the names of the held locks.
	 */
	Set<String> heldLocks() {
		return new TreeSet<>(this.holds.values().stream().map(HoldingLock.Hold::name).toList());
	}

	private void onConnectionStateChange(ConnectionState state) {
		Set<String> names = heldLocks();
		if (names.isEmpty()) {
			return;
		}
		switch (state) {
			case SUSPENDED -> {
				log.warn("The ZooKeeper connection is suspended. These held locks may be lost: {}", names);
				publish(new HeldLocksInDoubt(HeldLocksInDoubt.State.SUSPENDED, names));
			}
			case LOST -> {
				log.error("The ZooKeeper session is lost. These locks are lost: {}", names);
				publish(new HeldLocksInDoubt(HeldLocksInDoubt.State.LOST, names));
			}
			case RECONNECTED -> log.info("The ZooKeeper connection is back; held locks: {}", names);
			default -> {
			}
		}
	}

	private void publish(HeldLocksInDoubt event) {
		this.listenerThread.execute(() -> {
			try {
				this.eventPublisher.accept(event);
			}
			catch (RuntimeException | Error ex) {
				log.error("A listener for the loss of lock {} failed", String.join(", ", event.locks()), ex);
			}
		});
	}

	/**
	 * Stops listening for connection state changes and destroys the registry. The client
	 * stays open.
	 */
	@Override
	public void destroy() {
		this.client.getConnectionStateListenable().removeListener(this.listener);
		super.destroy();
	}

	/**
	 * Maps a lock name to the same znode that the lock service uses for it. Rejects an
	 * invalid root path and empty names.
	 */
	private record QueuePath(String root) implements KeyToPathStrategy {

		private QueuePath {
			if (!root.startsWith("/") || root.length() == 1 || root.endsWith("/")) {
				throw new IllegalArgumentException(
						"roster.locks.root must be a path such as /locks, without a trailing slash, not '" + root
								+ "'");
			}
		}

		@Override
		public String pathFor(String key) {
			if (key.isEmpty()) {
				throw new IllegalArgumentException("the name of a lock must have at least one character");
			}
			return PathUtils.validatePath(this.root + "/" + LockNames.stored(key));
		}

		/**
		 * Returns {@code false}, because {@code expireUnusedOlderThan} fails otherwise.
		 */
		@Override
		public boolean bounded() {
			return false;
		}

	}

}
