package io.roster.locks.spring.persistence;

import org.mybatis.spring.SqlSessionHolder;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The local caches of the MyBatis sessions that are bound to the current thread. */
public final class MyBatisCaches {

	private MyBatisCaches() {
	}

	/**
	 * Clears the cached query results, as MyBatis does on every update. Objects that the
	 * application has already received are not changed, and pending batches are not
	 * executed.
	 */
	public static void clear() {
		for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
			if (resource instanceof SqlSessionHolder holder) {
				holder.getSqlSession().clearCache();
			}
		}
	}

}
