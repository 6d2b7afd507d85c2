package io.roster.discovery.balance;

/**
 * Is told when an instance is ejected, and when it takes part again. Called on a thread
 * that began or ended a request, outside of all locks; it must neither block nor throw.
 *
 * @param <T> what stands for an instance
 */
@FunctionalInterface
public interface EjectionListener<T> {

	/**
	 * An instance begins a pause. Told once for each pause, not for each request that
	 * fails meanwhile.
	 * @param instance the instance
	 * @param ejection why, and for how long
	 */
	void ejected(T instance, Ejection ejection);

	/**
	 * An ejected instance takes part again.
	 * @param instance the instance
	 * @param reason why, for people
	 */
	default void readmitted(T instance, String reason) {
	}

}
