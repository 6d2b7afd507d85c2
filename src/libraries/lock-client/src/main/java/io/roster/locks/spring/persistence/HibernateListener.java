package io.roster.locks.spring.persistence;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;

import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.AutoFlushEvent;
import org.hibernate.event.spi.AutoFlushEventListener;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.InitializeCollectionEvent;
import org.hibernate.event.spi.InitializeCollectionEventListener;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.event.spi.LoadEventListener;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.PostLoadEventListener;

/**
 * Reports the loads of a locked call to its {@link SessionCheck}. It runs after
 * Hibernate's own listeners, and does nothing outside of a locked call.
 */
final class HibernateListener
		implements LoadEventListener, PostLoadEventListener, InitializeCollectionEventListener, AutoFlushEventListener {

	private static final Set<SessionFactoryImplementor> FACTORIES = Collections.newSetFromMap(new WeakHashMap<>());

	/** Adds the listener to a session factory, unless the factory already has it. */
	static synchronized void registerWith(SessionFactoryImplementor factory) {
		if (FACTORIES.add(factory)) {
			HibernateListener listener = new HibernateListener();
			EventListenerRegistry registry = factory.getEventListenerRegistry();
			registry.appendListeners(EventType.LOAD, listener);
			registry.appendListeners(EventType.POST_LOAD, listener);
			registry.appendListeners(EventType.INIT_COLLECTION, listener);
			registry.appendListeners(EventType.AUTO_FLUSH, listener);
		}
	}

	/** Checks the result of {@code find} and of {@code getReference}. */
	@Override
	public void onLoad(LoadEvent event, LoadType type) {
		SessionCheck check = LoadedEntities.checkOf(event.getSession());
		Object entity = event.getResult();
		if (check == null || entity == null) {
			return;
		}
		if (GET.equals(type)) {
			event.setResult(check.checkFound(entity));
		}
		else if (LOAD.equals(type)) {
			check.check(List.of(entity));
		}
	}

	@Override
	public void onPostLoad(PostLoadEvent event) {
		SessionCheck check = LoadedEntities.checkOf(event.getSession());
		if (check != null) {
			check.recordRead(event.getEntity());
		}
	}

	@Override
	public void onInitializeCollection(InitializeCollectionEvent event) {
		SessionCheck check = LoadedEntities.checkOf(event.getSession());
		if (check != null) {
			check.inspect(EntityCandidates.in(event.getCollection()));
		}
	}

	/** Records a query. In a transaction, this event precedes each query. */
	@Override
	public void onAutoFlush(AutoFlushEvent event) {
		SessionCheck check = LoadedEntities.checkOf(event.getSession());
		if (check != null && !LoadedEntities.isInRepositoryCall()) {
			check.recordQuery(event.getQuerySpaces());
		}
	}

}
