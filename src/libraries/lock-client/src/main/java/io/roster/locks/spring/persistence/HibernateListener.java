package io.roster.locks.spring.persistence;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;

import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.AbstractCollectionEvent;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.FlushEntityEvent;
import org.hibernate.event.spi.FlushEntityEventListener;
import org.hibernate.event.spi.InitializeCollectionEvent;
import org.hibernate.event.spi.InitializeCollectionEventListener;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.event.spi.LoadEventListener;
import org.hibernate.event.spi.MergeContext;
import org.hibernate.event.spi.MergeEvent;
import org.hibernate.event.spi.MergeEventListener;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.PostLoadEventListener;
import org.hibernate.event.spi.PreCollectionRemoveEvent;
import org.hibernate.event.spi.PreCollectionRemoveEventListener;
import org.hibernate.event.spi.PreCollectionUpdateEvent;
import org.hibernate.event.spi.PreCollectionUpdateEventListener;
import org.hibernate.event.spi.PreInsertEvent;
import org.hibernate.event.spi.PreInsertEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.jspecify.annotations.Nullable;

/**
 * A Hibernate event listener that reports loads to the {@link SessionCheck} of a locked
 * call, and reads and writes to the {@link FlushCheck}. The listener runs after
 * Hibernate's own listeners, and does nothing in a session that no locked call has met.
 */
final class HibernateListener implements LoadEventListener, PostLoadEventListener, InitializeCollectionEventListener,
		MergeEventListener, FlushEntityEventListener, PreInsertEventListener, PreUpdateEventListener,
		PreCollectionUpdateEventListener, PreCollectionRemoveEventListener {

	private static final Set<SessionFactoryImplementor> FACTORIES = Collections.newSetFromMap(new WeakHashMap<>());

	/** Adds the listener to a session factory, unless the factory already has it. */
	static synchronized void registerWith(SessionFactoryImplementor factory) {
		if (FACTORIES.add(factory)) {
			HibernateListener listener = new HibernateListener();
			EventListenerRegistry registry = factory.getEventListenerRegistry();
			registry.appendListeners(EventType.LOAD, listener);
			registry.appendListeners(EventType.POST_LOAD, listener);
			registry.appendListeners(EventType.INIT_COLLECTION, listener);
			registry.appendListeners(EventType.MERGE, listener);
			registry.appendListeners(EventType.FLUSH_ENTITY, listener);
			registry.appendListeners(EventType.PRE_INSERT, listener);
			registry.appendListeners(EventType.PRE_UPDATE, listener);
			registry.appendListeners(EventType.PRE_COLLECTION_UPDATE, listener);
			registry.appendListeners(EventType.PRE_COLLECTION_REMOVE, listener);
		}
	}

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
	}

	@Override
	public void onPostLoad(PostLoadEvent event) {
		FlushCheck.ifActive(() -> event.getSession(), (check) -> check.current().add(event.getEntity()));
		LoadedEntities.ifInCall((call) -> call.recordLoad(event.getSession(), event.getPersister(), event.getEntity()));
	}

	@Override
	public void onInitializeCollection(InitializeCollectionEvent event) {
		LoadedEntities.withSessionCheck(() -> event.getSession(),
				(check) -> check.checkElements(event.getCollection()));
		FlushCheck.ifActive(() -> event.getSession(), (check) -> check.current().add(event.getCollection()));
	}

	@Override
	public void onMerge(MergeEvent event) {
		checkMerge(event);
		LoadedEntities.ifInCall(LoadedEntities::endMerge);
	}

	@Override
	public void onMerge(MergeEvent event, MergeContext copiedAlready) {
		checkMerge(event);
	}

	private static void checkMerge(MergeEvent event) {
		LoadedEntities.ifInCall((call) -> call.checkMerge(event.getSession(), event.getOriginal(), event.getResult()));
	}

	@Override
	public void onFlushEntity(FlushEntityEvent event) {
		FlushCheck.ifActive(() -> event.getSession(), (check) -> check.recordDirtyCheck(event.getEntity(),
				event.getEntityEntry(), event.hasDirtyProperties()));
	}

	@Override
	public boolean onPreInsert(PreInsertEvent event) {
		LoadedEntities.ifInCall((call) -> call.forgetReceived(event.getEntity()));
		FlushCheck.ifActive(() -> event.getSession(), (check) -> check.recordInsert(event.getEntity()));
		return false;
	}

	@Override
	public boolean onPreUpdate(PreUpdateEvent event) {
		FlushCheck.ifActive(() -> event.getSession(), FlushCheck::checkUpdates);
		return false;
	}

	@Override
	public void onPreUpdateCollection(PreCollectionUpdateEvent event) {
		FlushCheck.ifActive(() -> sessionOf(event), FlushCheck::checkUpdates);
	}

	@Override
	public void onPreRemoveCollection(PreCollectionRemoveEvent event) {
		FlushCheck.ifActive(() -> sessionOf(event), FlushCheck::checkUpdates);
	}

	/** The event of a stateless session has no session, and throws if asked for it. */
	private static @Nullable Object sessionOf(AbstractCollectionEvent event) {
		PersistentCollection<?> collection = event.getCollection();
		return (collection != null) ? collection.getSession() : null;
	}

}
