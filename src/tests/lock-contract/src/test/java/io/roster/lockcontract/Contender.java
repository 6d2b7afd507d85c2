package io.roster.lockcontract;

/** A client that requests a lock once, and then works until the test ends the work. */
interface Contender {

	/** Returns whether the work has begun and has not ended. */
	boolean isWorking();

	/** Returns whether the work is running, and the client reports the lock as held. */
	default boolean reportsHeld() {
		return isWorking();
	}

	/** Lets the work end normally. The client keeps running. */
	void finish();

	/** Cancels the request or the work, as a caller does after a timeout. */
	void cancel();

	/** Stops the client without finishing the work. May block until the work ends. */
	void stop();

}
