package io.roster.coordination.connection;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.apache.curator.framework.state.ConnectionState;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs once when the connection to the ensemble is lost and once when it is restored.
 * Also counts reconnects and lost sessions. A server that is too old closes every
 * connection, so that cause is logged once instead.
 */
public final class ConnectionLog {

	/**
	 * The logger name for this whole package, so that users can set the level through the
	 * name of the public class.
	 */
	public static final String LOGGER_NAME = "io.roster.coordination.Coordination";

	private static final Logger logger = LoggerFactory.getLogger(LOGGER_NAME);

	private final LongSupplier ticker;

	private final Supplier<String> ensemble;

	private boolean connected;

	private long since;

	private long reconnects;

	private long sessionsLost;

	private volatile @Nullable String versionProblem;

	public ConnectionLog(LongSupplier ticker, Supplier<String> ensemble) {
		this.ensemble = ensemble;
		this.ticker = ticker;
		this.since = ticker.getAsLong();
	}

	/**
	 * Records the initial state without logging, and without resetting the time of the
	 * last change. Does not override a connection that has already been reported.
	 */
	public synchronized void recordInitialState(boolean connected) {
		this.connected = this.connected || connected;
	}

	/**
	 * Records that the server does not implement a request that ZooKeeper has had since
	 * 3.6, such as {@code addWatch}. Logs an error unless this is already known.
	 */
	public synchronized void recordOldServer() {
		if (this.versionProblem == null) {
			this.versionProblem = "ZooKeeper at " + this.ensemble.get() + " is too old: 3.5 and older have no "
					+ "persistent watches. Upgrade all members to 3.8 or newer";
			logger.error("{}", this.versionProblem);
		}
	}

	/**
	 * Records that the server has answered all requests of a mirror.
	 */
	public synchronized void recordSupportedServer() {
		if (this.versionProblem != null) {
			this.versionProblem = null;
			logger.info("Connected to a member that has persistent watches ({})", this.ensemble.get());
		}
	}

	/**
	 * Returns a description of a server that is too old, or {@code null} if there is
	 * none.
	 */
	public @Nullable String versionProblem() {
		return this.versionProblem;
	}

	public synchronized Summary summary() {
		return new Summary(this.connected, Duration.ofNanos(this.ticker.getAsLong() - this.since), this.reconnects,
				this.sessionsLost);
	}

	/**
	 * Records a new connection state, and logs if the client has become connected or
	 * disconnected. Counts every {@code LOST} as a lost session, and every restored
	 * connection, but not the first connection, as a reconnect.
	 */
	public synchronized void onStateChanged(ConnectionState state) {
		if (state == ConnectionState.LOST) {
			this.sessionsLost++;
		}
		boolean lost = this.connected && !state.isConnected();
		boolean established = !this.connected && state.isConnected();
		if (!lost && !established) {
			return;
		}
		this.connected = state.isConnected();
		long now = this.ticker.getAsLong();
		if (established && state != ConnectionState.CONNECTED) {
			this.reconnects++;
		}
		if (this.versionProblem != null) {
			logger.debug("The connection to the old server is {}", state);
		}
		else if (lost) {
			logger.warn("Ensemble lost ({})", this.ensemble.get());
		}
		else if (state == ConnectionState.CONNECTED) {
			logger.info("Connected to the ensemble ({})", this.ensemble.get());
		}
		else {
			logger.info("Ensemble back after {} s", TimeUnit.NANOSECONDS.toSeconds(now - this.since));
		}
		this.since = now;
	}

	/**
	 * The connection state, the time since it last changed, and the counters since
	 * startup.
	 */
	public record Summary(boolean connected, Duration since, long reconnects, long sessionsLost) {
	}

}
