package io.roster.locks.spring.withlock;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Whether an application has a {@code @WithLock} method. The class of a bean may be
 * unknown until the bean is created, so the first method can appear at any time.
 * Thread-safe.
 */
public final class WithLockUsage {

	private static final Logger log = LoggerFactory.getLogger(WithLockUsage.class);

	private final ConfigurableListableBeanFactory beans;

	private final List<Runnable> pending = new ArrayList<>();

	private boolean found;

	public WithLockUsage(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	public synchronized boolean isFound() {
		return this.found;
	}

	/** Runs an action when the first locked method is found, or now if one is known. */
	public synchronized void whenFound(Runnable action) {
		if (this.found) {
			action.run();
		}
		else {
			this.pending.add(action);
		}
	}

	/** Also marks the parent context, whose transactions the method may use. */
	void markFound() {
		BeanFactory parent = this.beans.getParentBeanFactory();
		if (parent != null) {
			parent.getBeanProvider(WithLockUsage.class).ifAvailable(WithLockUsage::markFound);
		}
		synchronized (this) {
			this.found = true;
			this.pending.forEach(Runnable::run);
			this.pending.clear();
		}
	}

	/** Searches lazy and scoped beans, which may be created inside of a transaction. */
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
