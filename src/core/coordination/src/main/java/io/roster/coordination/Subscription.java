package io.roster.coordination;

/**
 * The registration of a listener. Closing the subscription removes the listener, and
 * closing it again has no effect.
 */
@FunctionalInterface
public interface Subscription extends AutoCloseable {

	@Override
	void close();

}
