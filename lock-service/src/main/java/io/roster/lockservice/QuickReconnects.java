package io.roster.lockservice;

import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

import io.roster.coordination.handle.HandleFactory;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.HostProviderFactory;
import org.jspecify.annotations.Nullable;

/**
 * {@link HostProvider} that lets the ZooKeeper client reconnect as soon as a leader
 * election is over.
 * <p>
 * By default, the client pauses for up to a second before each attempt, and for another
 * second after it has tried all servers, so that thousands of applications do not
 * reconnect at once. A lock service has only a few replicas, and grants no locks while it
 * is disconnected. These pauses are therefore skipped for the first few seconds.
 * <p>
 * This class sets one private field of the client, which only controls whether the client
 * sleeps before it connects. That cannot affect safety: sessions, their timeouts and the
 * order of events are unchanged. If the field is missing, the client keeps its pause.
 * <p>
 * Called by the client's {@code SendThread}.
 */
@Slf4j
@RequiredArgsConstructor
final class QuickReconnects implements HostProvider {

	/**
	 * The period after a disconnect in which the pauses are skipped. The lost connection
	 * must also have lasted at least this long.
	 */
	static final Duration QUICK_PERIOD = Duration.ofSeconds(3);

	private static final Duration RETRY_DELAY = Duration.ofMillis(20);

	private final HostProvider delegate;

	private final LongSupplier ticker;

	/**
	 * The ticker value when the client connected, or {@code null} while it is trying to
	 * connect.
	 */
	private @Nullable Long connectedAt;

	/**
	 * The ticker value until which the pauses are skipped, or {@code null} while the
	 * client pauses as usual.
	 */
	private @Nullable Long quickUntil;

	/**
	 * Returns a factory with which Curator creates ZooKeeper clients that use this host
	 * provider.
	 * @param ticker a monotonic clock, in nanoseconds
	 */
	static HandleFactory createClientFactory(LongSupplier ticker) {
		return new HandleFactory((connectString, config) -> new QuickReconnects(
				HostProviderFactory.create(new ConnectStringParser(connectString), config), ticker));
	}

	/**
	 * Returns the next server to try. For {@link #QUICK_PERIOD} after the loss of a
	 * connection that lasted at least as long, sleeps only briefly and disables the
	 * client's own pauses. The first attempt after that period enables them again.
	 */
	@Override
	public InetSocketAddress next(long spinDelay) {
		long now = this.ticker.getAsLong();
		boolean lostStableConnection = this.connectedAt != null && now - this.connectedAt >= QUICK_PERIOD.toNanos();
		if (lostStableConnection) {
			this.quickUntil = now + QUICK_PERIOD.toNanos();
		}
		this.connectedAt = null;
		if (this.quickUntil != null && now - this.quickUntil < 0) {
			setPausing(false);
			LockSupport.parkNanos(RETRY_DELAY.toNanos());
			return this.delegate.next(0);
		}
		if (this.quickUntil != null) {
			this.quickUntil = null;
			setPausing(true);
		}
		return this.delegate.next(spinDelay);
	}

	/**
	 * There is no setting for the pause before a connection attempt. The calling
	 * {@code SendThread} uses its {@code isFirstConnect} field only to skip that pause.
	 */
	private static void setPausing(boolean pausing) {
		Thread sender = Thread.currentThread();
		try {
			Field firstConnectField = sender.getClass().getDeclaredField("isFirstConnect");
			firstConnectField.setAccessible(true);
			firstConnectField.setBoolean(sender, !pausing);
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			log.debug("This version of ZooKeeper's client keeps its pause before each try", ex);
		}
	}

	@Override
	public void onConnected() {
		this.connectedAt = this.ticker.getAsLong();
		this.delegate.onConnected();
	}

	@Override
	public int size() {
		return this.delegate.size();
	}

	@Override
	public boolean updateServerList(Collection<InetSocketAddress> addresses, InetSocketAddress current) {
		return this.delegate.updateServerList(addresses, current);
	}

	@Override
	public void close() {
		this.delegate.close();
	}

}
