package io.roster.discovery.balance;

/**
 * Callback for the ejection and readmission of instances. Called outside of all locks, on
 * a thread that began or ended a request. Implementations must neither block nor throw
 * exceptions.
 *
 * @param <T> the type of an instance
 */
@FunctionalInterface
public interface EjectionListener<T> {

	/**
	 * Called when an instance is ejected for a period of time. Called once per pause, not
	 * for each request that fails during the pause.
	 * @param instance the ejected instance
	 * @param ejection the cause and duration of the ejection
	 */
	void ejected(T instance, Ejection ejection);

	/**
	 * Called when an ejected instance returns to load balancing.
	 * @param instance the readmitted instance
	 * @param reason a human-readable reason
	 */
	default void readmitted(T instance, String reason) {
	}

}
