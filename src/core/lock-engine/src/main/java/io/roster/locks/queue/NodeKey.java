package io.roster.locks.queue;

/**
 * Where a node stands.
 *
 * @param lock the name of the lock
 * @param name the name of the node
 */
public record NodeKey(String lock, NodeName name) {
}
