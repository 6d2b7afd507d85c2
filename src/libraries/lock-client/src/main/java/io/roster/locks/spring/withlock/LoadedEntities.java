package io.roster.locks.spring.withlock;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.hibernate.FlushMode;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.entity.EntityPersister;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Brings the entities up to date that Hibernate has loaded before a lock. Clearing the
 * session would be cheaper, but would drop the caller's later changes and break lazy
 * loading. JPA cannot list a session's entities, so this class uses Hibernate's SPI.
 */
final class LoadedEntities {

	private LoadedEntities() {
	}

	static void refresh(LockedMethod method) {
		for (Object resource : List.copyOf(TransactionSynchronizationManager.getResourceMap().values())) {
			if (resource instanceof EntityManagerHolder holder
					&& holder.getEntityManager().getDelegate() instanceof SessionImplementor session) {
				refresh(session, method);
			}
		}
	}

	private static void refresh(SessionImplementor session, LockedMethod method) {
		boolean mayFlush = session.isTransactionInProgress() && session.getHibernateFlushMode() != FlushMode.MANUAL;
		// A refresh cascades, and discards all changes that are not flushed.
		boolean mayRefresh = mayFlush || !session.isDirty();
		List<Object> outdated = new ArrayList<>();
		for (Map.Entry<Object, EntityEntry> managed : session.getPersistenceContext().reentrantSafeEntityEntries()) {
			Object entity = managed.getKey();
			EntityEntry entry = managed.getValue();
			if (!entry.isExistsInDatabase() || !session.contains(entity)) {
				continue;
			}
			EntityPersister type = entry.getPersister();
			Object[] values = type.getValues(entity);
			Object[] loaded = (entry.getLoadedState() != null) ? entry.getLoadedState() : values;
			Object[] row = type.getDatabaseSnapshot(entry.getId(), session);
			boolean isStale = row == null || type.findModified(row, loaded, entity, session) != null;
			if (isStale && (!mayRefresh || type.findDirty(values, loaded, entity, session) != null)) {
				throw new ConcurrencyFailureException(("%s does not run: %s %s is older than the lock, and the caller "
						+ "has unsaved changes. Change entities only under the lock")
					.formatted(method, type.getEntityName(), entry.getId()));
			}
			if (row == null) {
				session.detach(entity);
			}
			else if (isStale || (mayRefresh && type.hasCollections())) {
				outdated.add(entity);
			}
		}
		if (mayFlush && !outdated.isEmpty()) {
			session.flush();
		}
		outdated.stream().filter(session::contains).forEach(session::refresh);
	}

}
