package io.roster.locks.queue;

/**
 * The key that identifies a node across all queues.
 *
 * @param lock the name of the lock
 * @param name the name of the node
 */
public record NodeKey(String lock, QueueNodeName name) {
}
