package io.roster.fencing.spring;

import java.util.List;

import jakarta.persistence.EntityManager;

import org.springframework.dao.support.DataAccessUtils;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Lets a statement be the last write of a JPA transaction that Spring manages. */
public final class JpaTransactions {

	private JpaTransactions() {
	}

	/**
	 * Runs an action before the commit, when JPA has written its entities. Does nothing
	 * outside of such a transaction. Needs {@code spring-orm} on the class path.
	 * @param action prevents the commit if it fails
	 */
	public static void afterLastFlush(Runnable action) {
		if (!TransactionSynchronizationManager.isActualTransactionActive()
				|| !TransactionSynchronizationManager.isSynchronizationActive()) {
			return;
		}
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void beforeCommit(boolean readOnly) {
				if (!readOnly && flushAll()) {
					action.run();
				}
			}

		});
	}

	private static boolean flushAll() {
		boolean flushed = false;
		for (Object resource : List.copyOf(TransactionSynchronizationManager.getResourceMap().values())) {
			if (resource instanceof EntityManagerHolder holder && holder.getEntityManager().isJoinedToTransaction()) {
				flush(holder.getEntityManager());
				flushed = true;
			}
		}
		return flushed;
	}

	/** Fails with the exceptions with which the commit would fail. */
	private static void flush(EntityManager entities) {
		try {
			entities.flush();
		}
		catch (RuntimeException ex) {
			if (entities.getEntityManagerFactory() instanceof EntityManagerFactoryInfo info
					&& info.getJpaDialect() != null) {
				throw DataAccessUtils.translateIfNecessary(ex, info.getJpaDialect());
			}
			throw ex;
		}
	}

}
