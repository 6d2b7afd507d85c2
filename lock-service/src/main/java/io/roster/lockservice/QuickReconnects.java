package io.roster.lockservice;

import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

import io.roster.coordination.handle.HandleFactory;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.HostProviderFactory;
import org.jspecify.annotations.Nullable;

/**
 * Lets ZooKeeper's client come back as soon as an election is over. By itself it pauses
 * for up to a second before each try, and for another after each round, so that thousands
 * of applications do not come at once. A lock service has few replicas, and no lock is
 * granted meanwhile. So it leaves these pauses out for the first seconds.
 * <p>
 * This class sets one private field of the client, which decides only whether the client
 * sleeps before it connects. It cannot affect safety: sessions, their timeouts and the
 * order of events stay as they are. If the field is missing, the client keeps its pause.
 * <p>
 * Called by the client's {@code SendThread}.
 */
@Slf4j
@RequiredArgsConstructor(access = AccessLevel.PRIVATE)
final class QuickReconnects implements HostProvider {

	/** How long tries are quick, and how long the connection before must have lasted. */
	static final Duration QUICK = Duration.ofSeconds(3);

	private static final Duration BETWEEN_TRIES = Duration.ofMillis(20);

	private final HostProvider hosts;

	private final LongSupplier ticker;

	/** {@code null} from the first try until it has succeeded. */
	private @Nullable Long connectedAt;

	/** {@code null} while the client makes its own pauses. */
	private @Nullable Long quickUntil;

	/**
	 * For Curator.
	 * @param ticker nanoseconds of a monotonic clock
	 */
	static HandleFactory clients(LongSupplier ticker) {
		return new HandleFactory((connectString, config) -> new QuickReconnects(
				HostProviderFactory.create(new ConnectStringParser(connectString), config), ticker));
	}

	@Override
	public InetSocketAddress next(long spinDelay) {
		long now = this.ticker.getAsLong();
		if (this.connectedAt != null && now - this.connectedAt >= QUICK.toNanos()) {
			this.quickUntil = now + QUICK.toNanos();
		}
		this.connectedAt = null;
		if (this.quickUntil != null && now - this.quickUntil < 0) {
			setPausing(false);
			LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
			return this.hosts.next(0);
		}
		if (this.quickUntil != null) {
			this.quickUntil = null;
			setPausing(true);
		}
		return this.hosts.next(spinDelay);
	}

	/**
	 * The pause before a try has no setting. The client leaves it out until it was
	 * connected once, and uses this field for nothing else.
	 */
	private static void setPausing(boolean pausing) {
		Thread sender = Thread.currentThread();
		try {
			Field first = sender.getClass().getDeclaredField("isFirstConnect");
			first.setAccessible(true);
			first.setBoolean(sender, !pausing);
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			log.debug("This version of ZooKeeper's client keeps its pause before each try", ex);
		}
	}

	@Override
	public void onConnected() {
		this.connectedAt = this.ticker.getAsLong();
		this.hosts.onConnected();
	}

	@Override
	public int size() {
		return this.hosts.size();
	}

	@Override
	public boolean updateServerList(Collection<InetSocketAddress> addresses, InetSocketAddress current) {
		return this.hosts.updateServerList(addresses, current);
	}

	@Override
	public void close() {
		this.hosts.close();
	}

}
