package io.roster.acceptance.siege;

import java.io.IOException;
import java.util.Random;

/**
 * One thing that an attacker does again and again.
 */
interface Attack extends AutoCloseable {

	/**
	 * Does it once.
	 * @param random makes all choices, so that the seed of a run repeats them
	 * @throws IOException if the service has refused or broken the connection, which it
	 * may
	 */
	void strike(Random random) throws IOException;

	/** Gives back what is still held. */
	@Override
	default void close() throws IOException {
		// Most hold nothing.
	}

}
