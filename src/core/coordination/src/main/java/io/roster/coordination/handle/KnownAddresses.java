package io.roster.coordination.handle;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

import org.apache.zookeeper.client.StaticHostProvider.Resolver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@link Resolver} that returns the last known addresses of a server without waiting for
 * DNS. Only a server without known addresses is looked up on the caller's thread. This
 * class is thread-safe.
 */
final class KnownAddresses implements Resolver {

	/**
	 * How long an address is used while its lookups fail. Java cannot distinguish a
	 * deleted name from a failure of DNS, and another host may get the address.
	 */
	static final Duration MAX_AGE = Duration.ofMinutes(5);

	private static final Logger logger = LoggerFactory.getLogger(KnownAddresses.class);

	private final Map<String, Answer> answersByHost = new ConcurrentHashMap<>();

	private final Resolver dns;

	private final LongSupplier ticker;

	KnownAddresses(Resolver dns, LongSupplier ticker) {
		this.dns = dns;
		this.ticker = ticker;
	}

	@Override
	public InetAddress[] getAllByName(String host) throws UnknownHostException {
		Answer known = this.answersByHost.get(host);
		if (known != null && this.ticker.getAsLong() - known.receivedAt() < MAX_AGE.toNanos()) {
			return known.addresses().toArray(InetAddress[]::new);
		}
		return lookUp(host);
	}

	/**
	 * Looks up the given host, and keeps its known addresses if that fails. Blocks until
	 * the system's resolver returns.
	 */
	void refresh(String host) {
		try {
			lookUp(host);
		}
		catch (UnknownHostException ex) {
			logger.debug("The address of {} was not refreshed", host, ex);
		}
	}

	private InetAddress[] lookUp(String host) throws UnknownHostException {
		InetAddress[] addresses = this.dns.getAllByName(host);
		this.answersByHost.put(host, new Answer(List.of(addresses), this.ticker.getAsLong()));
		return addresses;
	}

	private record Answer(List<InetAddress> addresses, long receivedAt) {
	}

}
