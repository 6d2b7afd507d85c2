package io.roster.locks.spring.persistence;

import java.util.ArrayList;
import java.util.List;

import jakarta.persistence.OptimisticLockException;
import org.hibernate.Session;
import org.hibernate.SessionEventListener;

/**
 * A session listener that fails a flush if the application has modified an object that is
 * no longer part of its entity. The flush would otherwise miss that modification. Each
 * modified value fails only one flush.
 */
record ReplacedValuesListener(String entity, List<Property> properties) implements SessionEventListener {

	static void watch(Session session, ManagedEntity entity, List<Property> replaced) {
		if (!replaced.isEmpty()) {
			session.addEventListeners(new ReplacedValuesListener(entity.toString(), new ArrayList<>(replaced)));
		}
	}

	@Override
	public void flushStart() {
		if (this.properties.removeIf(Property::isChanged)) {
			throw new OptimisticLockException(this.entity + " was refreshed under a lock, and a value from before "
					+ "the refresh was changed. After the locked call, get the value from its entity again");
		}
	}

}
