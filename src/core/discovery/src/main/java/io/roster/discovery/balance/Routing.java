package io.roster.discovery.balance;

/**
 * The reason why an attempt is sent to a particular instance, which determines how a
 * failure is interpreted.
 */
public enum Routing {

	/**
	 * The first attempt of a request that could have been sent to any instance.
	 */
	BALANCED,

	/** A sticky session has bound the request to the instance. */
	STICKY,

	/**
	 * A retry after an earlier attempt of the request has failed.
	 */
	REPEATED

}
