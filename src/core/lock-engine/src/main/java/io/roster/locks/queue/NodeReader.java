package io.roster.locks.queue;

import java.util.Collection;
import java.util.function.Consumer;

/**
 * Loads missing or outdated data from the ensemble into the {@link Queues}.
 */
@FunctionalInterface
public interface NodeReader {

	/**
	 * Reads the data of nodes and the configurations of locks asynchronously.
	 * @param nodes the nodes to read
	 * @param locks the names of the locks whose configurations to read
	 * @param callback receives whether the ensemble replied. Is called in the serial
	 * executor
	 */
	void read(Collection<QueueNode> nodes, Collection<String> locks, Consumer<Boolean> callback);

}
