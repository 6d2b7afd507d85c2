package io.roster.discovery.balance;

/** Why an attempt goes to its instance. This decides what its failure proves. */
public enum Routing {

	/** The first attempt of a request that any instance could have got. */
	BALANCED,

	/** A sticky session has bound the request to the instance. */
	STICKY,

	/** An earlier attempt of the request has failed. */
	REPEATED

}
