package io.roster.discovery.spring.loadbalancer;

import java.util.function.Consumer;

import io.roster.discovery.balance.Ejection;
import io.roster.discovery.balance.EjectionListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Logs once when an instance is ejected, which pauses its requests after failures, and
 * once when it is readmitted. Forwards every event to the application's
 * {@link EjectionListener} beans.
 */
record EjectionLog(
		ObjectProvider<EjectionListener<ServiceInstance>> listeners) implements EjectionListener<ServiceInstance> {

	private static final Logger log = LoggerFactory.getLogger(EjectionLog.class);

	@Override
	public void ejected(ServiceInstance instance, Ejection ejection) {
		if (ejection.pauses() == 1) {
			// A dead instance needs no warning: it causes no failed request, and soon
			// leaves the list.
			Level level = (ejection.cause() == Ejection.Cause.FAILURES) ? Level.WARN : Level.INFO;
			log.atLevel(level)
				.log("{} of {} is ejected, and gets no requests until it answers again: {}", Addresses.idOf(instance),
						instance.getServiceId(), ejection.reason());
		}
		notifyListeners((listener) -> listener.ejected(instance, ejection));
	}

	@Override
	public void readmitted(ServiceInstance instance, String reason) {
		log.info("{} of {} gets requests again: {}", Addresses.idOf(instance), instance.getServiceId(), reason);
		notifyListeners((listener) -> listener.readmitted(instance, reason));
	}

	/** A listener's exception must not fail the request that triggered the event. */
	private void notifyListeners(Consumer<EjectionListener<ServiceInstance>> call) {
		this.listeners.orderedStream().forEachOrdered((listener) -> {
			try {
				call.accept(listener);
			}
			catch (RuntimeException ex) {
				log.warn("{} failed", listener, ex);
			}
		});
	}

}
