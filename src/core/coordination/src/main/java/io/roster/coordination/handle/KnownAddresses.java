package io.roster.coordination.handle;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
	 * How long an address is used while its lookups fail. Another host may get it.
	 */
	static final Duration MAX_AGE = Duration.ofMinutes(5);

	/** Lookups that take longer show that DNS is in trouble. */
	private static final Duration SLOW = Duration.ofSeconds(1);

	/**
	 * Java repeats a failure from its cache for 10 s, so the trouble counts for longer.
	 */
	private static final Duration TROUBLE = Duration.ofSeconds(30);

	private static final Logger logger = LoggerFactory.getLogger(KnownAddresses.class);

	private final Map<String, Answer> answersByHost = new ConcurrentHashMap<>();

	private final Resolver dns;

	private final LongSupplier ticker;

	private volatile Set<String> missingHosts = Set.of();

	private volatile long troubleEndsAt;

	KnownAddresses(Resolver dns, LongSupplier ticker) {
		this.dns = dns;
		this.ticker = ticker;
		this.troubleEndsAt = ticker.getAsLong();
	}

	@Override
	public InetAddress[] getAllByName(String host) throws UnknownHostException {
		if (this.missingHosts.contains(host)) {
			throw new UnknownHostException(host);
		}
		Answer known = this.answersByHost.get(host);
		if (known != null && this.ticker.getAsLong() - known.receivedAt() < MAX_AGE.toNanos()) {
			return known.addresses().toArray(InetAddress[]::new);
		}
		return lookUp(host);
	}

	/**
	 * Looks up the given hosts, which blocks until the system's resolver returns. A host
	 * whose lookup fails keeps its known addresses if DNS is in trouble. Otherwise its
	 * name is gone, and an attempt at its old address would only time out.
	 * <p>
	 * A refused query fails as quickly as one for an unknown name, and some hosts may be
	 * in {@code /etc/hosts}. So DNS counts as working only while a majority of the hosts
	 * has a name. Such a majority includes a member of every quorum.
	 */
	void refresh(List<String> hosts) {
		long start = this.ticker.getAsLong();
		Set<String> failed = new HashSet<>();
		for (String host : hosts) {
			try {
				lookUp(host);
			}
			catch (UnknownHostException ex) {
				logger.debug("The address of {} was not refreshed", host, ex);
				failed.add(host);
			}
		}
		long now = this.ticker.getAsLong();
		long resolved = hosts.stream().filter((host) -> !failed.contains(host)).count();
		boolean majorityResolved = 2 * resolved > hosts.size();
		if (!majorityResolved || now - start > SLOW.toNanos()) {
			this.troubleEndsAt = now + TROUBLE.toNanos();
		}
		boolean isInTrouble = now - this.troubleEndsAt < 0;
		this.missingHosts = isInTrouble ? Set.of() : failed;
	}

	private InetAddress[] lookUp(String host) throws UnknownHostException {
		InetAddress[] addresses = this.dns.getAllByName(host);
		this.answersByHost.put(host, new Answer(List.of(addresses), this.ticker.getAsLong()));
		return addresses;
	}

	private record Answer(List<InetAddress> addresses, long receivedAt) {
	}

}
