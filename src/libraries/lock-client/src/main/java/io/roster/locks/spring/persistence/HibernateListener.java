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
 * A Hibernate event listener that reports the loads and queries of a locked call to the
 * call's {@link SessionCheck}. The listener runs after Hibernate's own listeners, and
 * does nothing outside a locked call.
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

	/**
	 * Refreshes the entity returned by {@code find} or {@code getReference} if it is
	 * outdated and a refresh is safe, and fails if it has conflicting changes. Makes
	 * {@code find} return {@code null} if the row has been deleted. Follows the
	 * associations of a proxy that is being initialized.
	 */
	@Override
	public void onLoad(LoadEvent event, LoadType type) {
		LoadedEntities.withSessionCheck(() -> event.getSession(), (check) -> checkLoaded(check, event, type));
	}

	private static void checkLoaded(SessionCheck check, LoadEvent event, LoadType type) {
		Object entity = event.getResult();
		if (entity == null) {
			return;
		}
		if (GET.equals(type)) {
			event.setResult(check.checkFound(entity));
		}
		else if (LOAD.equals(type)) {
			check.check(List.of(entity));
		}
		else if (IMMEDIATE_LOAD.equals(type)) {
			check.inspect(List.of(entity));
		}
	}

	/**
	 * Records that the entity has just been read from the database and is therefore up to
	 * date.
	 */
	@Override
	public void onPostLoad(PostLoadEvent event) {
		LoadedEntities.withSessionCheck(() -> event.getSession(), (check) -> check.recordRead(event.getEntity()));
	}

	/**
	 * Looks for outdated entities in a newly loaded collection.
	 */
	@Override
	public void onInitializeCollection(InitializeCollectionEvent event) {
		LoadedEntities.withSessionCheck(() -> event.getSession(),
				(check) -> check.checkElements(event.getCollection()));
	}

	/**
	 * Records the tables of a query that runs outside a repository. Within a transaction,
	 * Hibernate fires this event before each query.
	 */
	@Override
	public void onAutoFlush(AutoFlushEvent event) {
		if (!LoadedEntities.isInRepositoryCall()) {
			LoadedEntities.withSessionCheck(() -> event.getSession(),
					(check) -> check.recordQuery(event.getQuerySpaces()));
		}
	}

}
