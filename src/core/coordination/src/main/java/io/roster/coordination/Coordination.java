package io.roster.coordination;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.coordination.connection.ConnectionCheck;
import io.roster.coordination.connection.ConnectionLog;
import io.roster.coordination.connection.Elections;
import io.roster.coordination.connection.LoginCheck;
import io.roster.coordination.thread.DaemonThreads;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.imps.CuratorFrameworkState;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.framework.state.ConnectionStateListener;
import org.apache.curator.retry.BoundedExponentialBackoffRetry;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process's connection to its ensemble: one per process. Opens mirrors, and logs once
 * when the ensemble is lost and once when it is back.
 * <p>
 * Safe for use by many threads. It has one daemon thread of its own, which asks for the
 * client's handle and sends the heartbeats of its mirrors.
 */
public final class Coordination implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Coordination.class);

	private static final int TICKS_PER_HEARTBEAT = 4;

	/** ZooKeeper's client gives up a silent server long before. */
	static final Duration BLOCKED = Duration.ofMinutes(2);

	private final CuratorFramework client;

	private final boolean ownsClient;

	private final CoordinationOptions options;

	private final Set<SubtreeMirror> mirrors = ConcurrentHashMap.newKeySet();

	private final ConnectionLog log;

	private final Chroot chroot;

	private final ConnectionCheck problems;

	private final LoginCheck login = new LoginCheck();

	private final Elections elections = new Elections();

	private final Heartbeat heartbeat = new Heartbeat();

	private final AtomicLong announcements = new AtomicLong();

	private final ConnectionStateListener connectionListener = this::connectionChanged;

	private final ScheduledThreadPoolExecutor thread;

	private final AtomicBoolean blocked = new AtomicBoolean();

	private volatile boolean closed;

	private Coordination(CuratorFramework client, boolean ownsClient, CoordinationOptions options) {
		this.client = client;
		this.ownsClient = ownsClient;
		this.options = options;
		this.log = new ConnectionLog(options.ticker(), () -> client.getZookeeperClient().getCurrentConnectionString());
		this.chroot = new Chroot(this);
		this.problems = new ConnectionCheck(options.ticker(),
				() -> ConnectionProblem.find(client.getZookeeperClient().getCurrentConnectionString(), options.tls()));
		this.thread = new ScheduledThreadPoolExecutor(1, new DaemonThreads("roster-coordination"));
	}

	/**
	 * As {@link #over(CuratorFramework, CoordinationOptions)}, by the JVM's clock.
	 * @param client a started client
	 * @return the connection
	 */
	public static Coordination over(CuratorFramework client) {
		return over(client, CoordinationOptions.defaults());
	}

	/**
	 * Wraps a client that somebody else has started and closes.
	 * @param client a started client
	 * @param options how time is measured, and who the client is, which is not changed
	 * here
	 * @return the connection; closing it closes its mirrors and leaves the client alone
	 */
	public static Coordination over(CuratorFramework client, CoordinationOptions options) {
		Coordination coordination = new Coordination(client, false, options);
		coordination.start();
		return coordination;
	}

	/**
	 * As {@link #connect(String, Duration, CoordinationOptions)}, by the JVM's clock.
	 * @param connectString {@code host:port} pairs, separated by commas
	 * @param sessionTimeout the session timeout asked for
	 * @return the connection
	 */
	public static Coordination connect(String connectString, Duration sessionTimeout) {
		return connect(connectString, sessionTimeout, CoordinationOptions.defaults());
	}

	/**
	 * Creates and starts a client of its own. Returns at once, connected or not.
	 * @param connectString {@code host:port} pairs, separated by commas, with an optional
	 * chroot
	 * @param sessionTimeout the session timeout asked for; the server bounds it to 2 to
	 * 20 of its ticks
	 * @param options how time is measured, and who this process is
	 * @return the connection; closing it closes its mirrors and the client
	 */
	public static Coordination connect(String connectString, Duration sessionTimeout, CoordinationOptions options) {
		CuratorFramework client = ownClient(connectString, sessionTimeout, options.access(), options.tls());
		Coordination coordination = new Coordination(client, true, options);
		client.start();
		coordination.start();
		return coordination;
	}

	/** The client of a process that brings none, not started yet. */
	static CuratorFramework ownClient(String connectString, Duration sessionTimeout, ZnodeAccess access,
			@Nullable ClientTls tls) {
		CuratorFrameworkFactory.Builder builder = CuratorFrameworkFactory.builder()
			.connectString(connectString)
			.sessionTimeoutMs(Math.toIntExact(sessionTimeout.toMillis()))
			.connectionTimeoutMs(Math.toIntExact(sessionTimeout.toMillis()))
			.retryPolicy(new BoundedExponentialBackoffRetry(100, 2_000, 10))
			// The members' own idea of their addresses need not be reachable from here.
			.ensembleTracker(false)
			.dontUseContainerParents();
		access.applyTo(builder);
		if (tls != null) {
			tls.applyTo(builder);
		}
		return builder.build();
	}

	private void start() {
		this.client.getConnectionStateListenable().addListener(this.connectionListener);
		boolean connected = this.client.getZookeeperClient().isConnected();
		this.log.started(connected);
		this.problems.changed(connected);
		if (connected) {
			this.chroot.ensure();
		}
		long tick = Math.max(1, this.options.heartbeat().toNanos() / TICKS_PER_HEARTBEAT);
		ScheduledFuture<?> unused = this.thread.scheduleWithFixedDelay(this::tick, tick, tick, TimeUnit.NANOSECONDS);
	}

	/**
	 * The client underneath. Never keep the handle that it gives across a connection
	 * event.
	 * @return the client
	 */
	public CuratorFramework client() {
		return this.client;
	}

	/**
	 * Who this process is to the ensemble: what all must use that create znodes with the
	 * client's handle.
	 * @return the access
	 */
	public ZnodeAccess access() {
		return this.options.access();
	}

	/**
	 * How the connections are encrypted: what further clients of this process must use.
	 * @return the settings; {@code null} for plain connections
	 */
	public @Nullable ClientTls tls() {
		return this.options.tls();
	}

	/**
	 * Why there is no connection although servers listen, if TLS, a certificate or a JAAS
	 * login is the cause. Known some seconds after the loss of the connection.
	 * @return a sentence for a person, without a full stop; {@code null} if there is a
	 * connection or no such cause
	 */
	public @Nullable String connectionProblem() {
		String refusal = this.login.found();
		return (refusal != null) ? refusal : this.problems.found();
	}

	/**
	 * Opens a mirror of a subtree, which starts to read at once. The root need not exist.
	 * @param root an absolute path; the client's namespace, if it has one, is not put in
	 * front of it
	 * @param options what it keeps
	 * @return the mirror; close it, or this connection, when it is no longer needed
	 * @throws IllegalArgumentException if the root is no valid path
	 * @throws IllegalStateException if this connection is closed
	 */
	public Mirror mirror(String root, MirrorOptions options) {
		PathUtils.validatePath(root);
		SubtreeMirror mirror = new SubtreeMirror(this, root, options, this.options);
		this.mirrors.add(mirror);
		if (this.closed) {
			mirror.close();
			throw new IllegalStateException("The connection is closed, so " + root + " cannot be mirrored");
		}
		attachSoon(mirror);
		return mirror;
	}

	/**
	 * Waits for the connection.
	 * @param bound the longest wait
	 * @return whether the connection is there
	 * @throws InterruptedException if the thread is interrupted
	 */
	public boolean awaitConnected(Duration bound) throws InterruptedException {
		return this.client.blockUntilConnected(Math.toIntExact(bound.toMillis()), TimeUnit.MILLISECONDS);
	}

	/**
	 * The session of this process: what its ephemeral nodes have as their owner. Does not
	 * wait for a connection. A session that is here now may be gone when its answer is
	 * used.
	 * @return the id, or empty while there is no connection
	 */
	public OptionalLong sessionId() {
		ZooKeeper handle = currentHandle();
		return (handle != null && handle.getState().isConnected()) ? OptionalLong.of(handle.getSessionId())
				: OptionalLong.empty();
	}

	/**
	 * How the connection stands. Asks nobody.
	 * @return the state, and counts since the start
	 */
	public Status status() {
		ConnectionLog.Summary now = this.log.summary();
		return new Status(now.connected(), now.since(), now.reconnects(), now.sessionsLost(), this.elections.count(),
				this.elections.epoch());
	}

	/**
	 * Checks whether ZooKeeper's event thread runs. If a listener blocks this thread, all
	 * mirrors stand still although the connection is there, and only a restart of the
	 * process helps. A lost connection, or an ensemble that refuses this process, is no
	 * such case. Logs once where the thread is blocked.
	 * @return {@code false} if the thread has been blocked for two minutes
	 */
	public boolean checkEventThread() {
		boolean now = this.mirrors.stream()
			.filter((mirror) -> mirror.handle() != null)
			.map(Mirror::age)
			.min(Comparator.naturalOrder())
			.filter((age) -> age.compareTo(BLOCKED) > 0)
			.isPresent();
		if (!this.blocked.getAndSet(now) && now) {
			logger.error("ZooKeeper's event thread is blocked. Restart this process. The thread is at {}",
					stackOfEventThread());
		}
		return !now;
	}

	private static String stackOfEventThread() {
		return Thread.getAllStackTraces()
			.values()
			.stream()
			.filter((stack) -> Stream.of(stack).anyMatch((frame) -> frame.getMethodName().equals("processEvent")))
			.flatMap(Stream::of)
			.map(StackTraceElement::toString)
			.collect(Collectors.joining("\n\tat "));
	}

	/** Counts the calls of {@link Mirror#announceOwnNodes()}. */
	AtomicLong announcements() {
		return this.announcements;
	}

	Elections elections() {
		return this.elections;
	}

	/**
	 * Makes sure that a node is there: creates it and its parents, persistent, empty and
	 * {@link ZnodeGrant#SHARED}, where they are missing, and leaves those alone that
	 * exist. Does not block; tries again while the connection is lost for as long as the
	 * client's retry policy says.
	 * @param path an absolute path; the client's namespace is not put in front of it
	 * @return completes when the node is there, exceptionally when it could not be
	 * created; on a thread of the client, which must not be blocked
	 */
	public CompletableFuture<Void> ensurePath(String path) {
		CompletableFuture<Void> done = new CompletableFuture<>();
		try {
			this.client.usingNamespace(null)
				.create()
				.creatingParentsIfNeeded()
				.withMode(CreateMode.PERSISTENT)
				.withACL(access().acl(ZnodeGrant.SHARED), true)
				.inBackground((client, event) -> {
					Code code = Code.get(event.getResultCode());
					if (code == Code.OK || code == Code.NODEEXISTS) {
						done.complete(null);
					}
					else {
						done.completeExceptionally(KeeperException.create(code, path));
					}
				})
				.forPath(path, new byte[0]);
		}
		catch (Exception ex) {
			done.completeExceptionally(ex);
		}
		return done;
	}

	/**
	 * Closes the mirrors, and the client if it was made here. Closing twice does nothing.
	 */
	@Override
	public void close() {
		if (this.closed) {
			return;
		}
		this.closed = true;
		this.client.getConnectionStateListenable().removeListener(this.connectionListener);
		this.mirrors.forEach(SubtreeMirror::close);
		// This also ends the ticks.
		this.thread.shutdown();
		if (this.ownsClient) {
			this.client.close();
		}
	}

	private void connectionChanged(CuratorFramework source, ConnectionState state) {
		this.log.changed(state);
		this.problems.changed(state.isConnected());
		if (state.isConnected()) {
			this.chroot.ensure();
			this.mirrors.forEach(this::attachSoon);
		}
	}

	void attachSoon(SubtreeMirror mirror) {
		try {
			this.thread.execute(() -> attach(mirror));
		}
		catch (RejectedExecutionException ex) {
			logger.debug("No need to read {}: the connection is closed", mirror.root(), ex);
		}
	}

	void forget(SubtreeMirror mirror) {
		this.mirrors.remove(mirror);
	}

	/** Whether no open mirror, and nobody else with this client, may watch a path. */
	boolean hasNoOtherWatchOf(String root) {
		return this.ownsClient && this.mirrors.stream().noneMatch((mirror) -> mirror.root().equals(root));
	}

	private void attach(SubtreeMirror mirror) {
		ZooKeeper handle = currentHandle();
		if (handle != null) {
			mirror.attach(handle);
		}
	}

	private void tick() {
		this.problems.tick();
		ZooKeeper handle = currentHandle();
		this.login.look(handle);
		this.mirrors.forEach((mirror) -> {
			try {
				attach(mirror);
			}
			catch (RuntimeException | Error ex) {
				// One that fails must not end the ticks of the others.
				logger.error("The mirror of {} could not be kept", mirror.root(), ex);
			}
		});
		try {
			if (handle != null) {
				this.heartbeat.tick(List.copyOf(this.mirrors), handle);
			}
		}
		catch (RuntimeException | Error ex) {
			logger.error("The heartbeat could not be sent", ex);
		}
	}

	String chroot() {
		return this.chroot.path();
	}

	/** The client's current handle, asked for each time. */
	public @Nullable ZooKeeper currentHandle() {
		if (this.client.getState() != CuratorFrameworkState.STARTED) {
			return null;
		}
		try {
			return this.client.getZookeeperClient().getZooKeeper();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return null;
		}
		catch (Exception ex) {
			// Such as an address that cannot be resolved now; the next tick asks again.
			logger.debug("The client has no handle now", ex);
			return null;
		}
	}

	/**
	 * How the connection to the ensemble stands, and what it has been through.
	 *
	 * @param connected whether there is a connection. A server that went silent is still
	 * connected until two thirds of the session timeout have passed; what that means for
	 * the data is said by {@link Mirror#stale()}
	 * @param since for how long that has been so, on this machine's monotonic clock;
	 * before the first connection it counts from the start
	 * @param reconnects how often a lost connection came back, with the same session or
	 * with a new one
	 * @param sessionsLost how many sessions have ended without being closed: with each of
	 * them all ephemeral nodes of this process
	 * @param elections how many changes of leader were noticed. ZooKeeper tells clients
	 * of none: a change shows with the next transaction, so it may be noticed late, and
	 * two that nothing was written between are noticed as one
	 * @param epoch the epoch of the newest zxid that was seen; {@code -1} before the
	 * first
	 */
	public record Status(boolean connected, Duration since, long reconnects, long sessionsLost, long elections,
			long epoch) {
	}

}
