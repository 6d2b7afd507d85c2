package io.roster.discovery.balance;

/**
 * An instance of the current list, with its state.
 *
 * @param <T> the type of an instance
 */
record Entry<T>(T instance, InstanceLoad load, Candidate candidate, boolean inOwnZone) {
}
