package io.roster.locks.spring.withlock;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Tracks whether the application has a {@code @WithLock} method. The class of a bean may
 * be unknown until the bean is created, so the first such method can be found at any
 * time. This class is thread-safe.
 */
public final class WithLockUsage {

	private static final Logger log = LoggerFactory.getLogger(WithLockUsage.class);

	private final ConfigurableListableBeanFactory beans;

	private final List<Runnable> pendingActions = new ArrayList<>();

	private boolean found;

	public WithLockUsage(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	public synchronized boolean isFound() {
		return this.found;
	}

	/**
	 * Runs the action when the first locked method is found, or immediately if one has
	 * already been found.
	 */
	public synchronized void whenFound(Runnable action) {
		if (this.found) {
			action.run();
		}
		else {
			this.pendingActions.add(action);
		}
	}

	/**
	 * Records that a locked method has been found, and runs the pending actions. Does the
	 * same in the parent context, whose transactions the method may use.
	 */
	void markFound() {
		BeanFactory parent = this.beans.getParentBeanFactory();
		if (parent != null) {
			parent.getBeanProvider(WithLockUsage.class).ifAvailable(WithLockUsage::markFound);
		}
		synchronized (this) {
			this.found = true;
			this.pendingActions.forEach(Runnable::run);
			this.pendingActions.clear();
		}
	}

	/**
	 * Searches the types of all beans that have no singleton instance yet, such as lazy
	 * and scoped beans, and calls {@link #markFound()} if one of them has a locked
	 * method. Waiting for their creation could be too late, because they may be created
	 * inside a transaction.
	 */
	void searchUncreatedBeans(Predicate<Class<?>> hasLockedMethod) {
		for (String name : this.beans.getBeanNamesForType(Object.class, true, false)) {
			if (!isFound() && !this.beans.containsSingleton(name) && typeMatches(name, hasLockedMethod)) {
				markFound();
			}
		}
	}

	private boolean typeMatches(String name, Predicate<Class<?>> condition) {
		try {
			Class<?> type = this.beans.getType(name, false);
			return type != null && condition.test(type);
		}
		catch (RuntimeException | LinkageError ex) {
			log.debug("Bean {} cannot be searched for locked methods before it is created", name, ex);
			return false;
		}
	}

}
