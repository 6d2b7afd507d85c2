package io.roster.discovery.spring.loadbalancer;

import org.springframework.http.HttpMethod;

/**
 * Whether a request that failed is sent to another instance. All clients ask it.
 *
 * @param maxAttempts how many instances one request is sent to at most
 */
record FailoverPolicy(int maxAttempts) {

	/**
	 * Decides about the next attempt. The caller must know whether the request's body can
	 * be sent again.
	 * @param attempts how often the request has been sent
	 * @param method the method of the request
	 * @param failure how the exchange with the last instance failed
	 */
	boolean allowsAnother(int attempts, HttpMethod method, ConnectionFailure failure) {
		return attempts < this.maxAttempts && failure.allowsAnother(method);
	}

	/** Whether an attempt is the last one of several. */
	boolean isLast(int attempt) {
		return attempt > 1 && attempt == this.maxAttempts;
	}

}
