package io.roster.locks.spring;

import java.util.ArrayList;
import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Publishes application events about locks to all listeners. Spring's own publisher stops
 * at the first listener that throws an exception. Then other listeners would not learn
 * that their lock is lost.
 */
final class LockEvents {

	private static final Logger log = LoggerFactory.getLogger(LockEvents.class);

	private final ApplicationContext context;

	LockEvents(ApplicationContext context) {
		this.context = context;
	}

	/**
	 * Calls all listeners of the application. If the application stops meanwhile, its
	 * listeners may be gone.
	 * @param event the event
	 * @throws IllegalStateException if a listener throws an exception, after all were
	 * called. The first exception is the cause, the others are suppressed
	 */
	void publish(Object event) {
		try {
			callAll(event);
		}
		catch (RuntimeException ex) {
			if (((ConfigurableApplicationContext) this.context).isActive()) {
				throw ex;
			}
			log.debug("The application has stopped, and not all its listeners were told of {}", event, ex);
		}
	}

	private void callAll(Object event) {
		List<Throwable> failures = new ArrayList<>();
		for (ApplicationContext each = this.context; each != null; each = each.getParent()) {
			SimpleApplicationEventMulticaster listeners = new SimpleApplicationEventMulticaster(
					each.getAutowireCapableBeanFactory());
			listeners.setErrorHandler(failures::add);
			if (each instanceof AbstractApplicationContext known) {
				known.getApplicationListeners().forEach(listeners::addApplicationListener);
			}
			for (String listener : each.getBeanNamesForType(ApplicationListener.class, true, false)) {
				listeners.addApplicationListenerBean(listener);
			}
			listeners.multicastEvent(new PayloadApplicationEvent<>(this.context, event));
		}
		if (!failures.isEmpty()) {
			IllegalStateException failure = new IllegalStateException(
					"a listener of " + event.getClass().getSimpleName() + " failed", failures.get(0));
			failures.stream().skip(1).forEach(failure::addSuppressed);
			throw failure;
		}
	}

}
