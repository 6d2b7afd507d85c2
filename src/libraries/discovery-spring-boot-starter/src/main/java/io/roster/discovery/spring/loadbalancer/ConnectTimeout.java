package io.roster.discovery.spring.loadbalancer;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The connect timeout of a load-balanced request, if the application sets none.
 */
final class ConnectTimeout {

	/**
	 * TCP sends a lost SYN again after 1 s, and once more after 3 s (RFC 6298). So one
	 * lost packet does not fail the request.
	 */
	static final Duration DEFAULT = Duration.ofSeconds(2);

	private ConnectTimeout() {
	}

	/**
	 * For a client whose read timeout also runs while it connects. The connect timeout
	 * must expire first, or a silent host looks like a slow answer.
	 */
	static Duration within(@Nullable Duration readTimeout) {
		Duration most = (readTimeout != null) ? readTimeout.multipliedBy(3).dividedBy(4) : DEFAULT;
		return (most.toMillis() > 0 && most.compareTo(DEFAULT) < 0) ? most : DEFAULT;
	}

}
