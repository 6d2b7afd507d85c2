package io.roster.locks.spring.withlock.fence;

import org.jspecify.annotations.Nullable;

/**
 * The transaction in which {@link JdbcFence} checks a token. It also knows the other open
 * transactions of its thread.
 */
public interface FencedTransaction {

	/** Returns whether a JTA transaction manager has begun this transaction. */
	boolean isJta();

	/**
	 * Returns whether a connection belongs to a read-only transaction around this one,
	 * and neither to this transaction itself nor to one that the method has joined.
	 */
	boolean isReadOnlyAround(Object connectionHolder);

	/**
	 * Returns whether a read-only connection may belong to the running method's
	 * transaction. That is this transaction, unless a {@code @Transactional} method
	 * inside it has joined another.
	 */
	boolean isOfRunningMethod(Object connectionHolder);

	/**
	 * Prevents the commit of the transaction that owns a connection, after the database
	 * has rolled it back. A caller that catches the failure would otherwise commit only
	 * its later writes.
	 */
	void preventCommit(@Nullable Object connectionHolder, Throwable cause);

	/** Runs a check before the commit of the transaction that owns a connection. */
	void checkBeforeCommit(Object connectionHolder, Runnable check);

}
