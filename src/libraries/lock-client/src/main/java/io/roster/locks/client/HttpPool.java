package io.roster.locks.client;

import java.net.http.HttpClient;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The pooled HTTP connections of a lock client. A firewall that has forgotten one
 * connection has usually forgotten the idle ones too, and each of them would cost a call
 * its whole timeout. The JDK's client cannot empty its pool, so the client is replaced.
 * <p>
 * A replaced client completes its calls, and keeps a thread until it is garbage
 * collected. So a client is replaced only after a response, and not again and again
 * during an outage.
 */
final class HttpPool {

	private final Supplier<HttpClient> clientFactory;

	private @Nullable HttpClient client;

	private long responses;

	private long responsesAtLastDiscard;

	HttpPool(Supplier<HttpClient> clientFactory) {
		this.clientFactory = clientFactory;
		this.client = clientFactory.get();
	}

	synchronized HttpClient client() {
		if (this.client == null) {
			this.client = this.clientFactory.get();
		}
		return this.client;
	}

	synchronized void countResponse() {
		this.responses++;
	}

	synchronized long responses() {
		return this.responses;
	}

	/**
	 * Makes later calls use new connections.
	 */
	synchronized void discard() {
		if (this.responses != this.responsesAtLastDiscard) {
			this.responsesAtLastDiscard = this.responses;
			this.client = null;
		}
	}

	/**
	 * Discards the connections, unless a response has arrived in the meantime.
	 * @param responsesBefore an earlier result of {@link #responses()}
	 */
	synchronized void discardIfSilentSince(long responsesBefore) {
		if (this.responses == responsesBefore) {
			discard();
		}
	}

}
