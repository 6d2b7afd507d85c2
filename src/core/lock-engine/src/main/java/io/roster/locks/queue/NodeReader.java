package io.roster.locks.queue;

import java.util.Collection;
import java.util.function.Consumer;

/**
 * Reads from the ensemble what the queues do not know. What is read goes into the
 * {@link Queues}.
 */
@FunctionalInterface
public interface NodeReader {

	/**
	 * Reads nodes, and what locks were declared as.
	 * @param nodes the nodes
	 * @param locks the names of the locks
	 * @param then takes whether the ensemble answered, in the serial executor
	 */
	void read(Collection<QueueNode> nodes, Collection<String> locks, Consumer<Boolean> then);

}
