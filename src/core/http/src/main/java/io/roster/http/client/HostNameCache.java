package io.roster.http.client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Resolves host names that may move. Java keeps an address for 30 seconds by default, so
 * a health check would call the old address of an instance. After {@link #limit()}, an
 * old address only bridges a failure of the DNS server. This class is thread-safe.
 */
public final class HostNameCache {

	private static final Duration MAX_AGE = Duration.ofSeconds(30);

	/** The oldest answer comes first. */
	private final Map<String, Answer> answersByHost = new LinkedHashMap<>();

	private final LongSupplier ticker;

	/**
	 * Creates an empty cache.
	 * @param ticker the source of monotonic time, in nanoseconds
	 */
	public HostNameCache(LongSupplier ticker) {
		this.ticker = ticker;
	}

	/**
	 * Limits Java's own cache to one second, unless the operator has set a limit. The JDK
	 * reads the property once, so call this method at the beginning of {@code main}.
	 */
	public static void limit() {
		System.getProperties().putIfAbsent("sun.net.inetaddr.ttl", "1");
	}

	/**
	 * Looks up a host, and blocks meanwhile.
	 * @param host a name or an address
	 * @return the current address or, if the lookup fails, that of the last 30 seconds
	 * @throws UnknownHostException if there is neither
	 */
	public InetAddress resolve(String host) throws UnknownHostException {
		InetAddress recent = recentAddress(host);
		try {
			InetAddress current = InetAddress.getByName(host);
			remember(host, current);
			return current;
		}
		catch (UnknownHostException ex) {
			if (recent == null) {
				throw ex;
			}
			return recent;
		}
	}

	private synchronized @Nullable InetAddress recentAddress(String host) {
		long now = this.ticker.getAsLong();
		Iterator<Answer> oldestFirst = this.answersByHost.values().iterator();
		while (oldestFirst.hasNext() && now - oldestFirst.next().time() >= MAX_AGE.toNanos()) {
			oldestFirst.remove();
		}
		Answer answer = this.answersByHost.get(host);
		return (answer != null) ? answer.address() : null;
	}

	private synchronized void remember(String host, InetAddress address) {
		this.answersByHost.remove(host);
		this.answersByHost.put(host, new Answer(address, this.ticker.getAsLong()));
	}

	private record Answer(InetAddress address, long time) {
	}

}
