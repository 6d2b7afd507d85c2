package io.roster.discovery.spring.registration;

import jakarta.servlet.ServletContext;
import org.apache.catalina.Container;
import org.apache.catalina.Globals;
import org.apache.catalina.Lifecycle;
import org.apache.catalina.LifecycleEvent;
import org.apache.catalina.LifecycleListener;
import org.apache.catalina.Service;
import org.apache.catalina.WebResourceRoot;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;

/**
 * Deregisters a WAR when its Tomcat begins to stop, and delays the shutdown for the grace
 * period. Tomcat pauses its connectors before it stops the applications, so deregistering
 * when the application context closes would be too late: callers would still send
 * requests, which would fail.
 */
final class TomcatStop implements LifecycleListener, InitializingBean, DisposableBean {

	/**
	 * The Tomcat service that owns the connectors, or {@code null} in another servlet
	 * container.
	 */
	private final @Nullable Service service;

	private final GracefulDeregistration deregistration;

	/**
	 * Looks up the Tomcat service through the servlet context. In another servlet
	 * container, the bean has no effect.
	 */
	TomcatStop(ServletContext servletContext, GracefulDeregistration deregistration) {
		if (servletContext.getAttribute(Globals.RESOURCES_ATTR) instanceof WebResourceRoot resources) {
			this.service = Container.getService(resources.getContext());
		}
		else {
			this.service = null;
		}
		this.deregistration = deregistration;
	}

	@Override
	public void afterPropertiesSet() {
		if (this.service != null) {
			this.service.addLifecycleListener(this);
		}
	}

	@Override
	public void lifecycleEvent(LifecycleEvent event) {
		if (Lifecycle.BEFORE_STOP_EVENT.equals(event.getType())) {
			this.deregistration.deregisterAndWait();
		}
	}

	/**
	 * Removes this listener from Tomcat, which outlives an undeployed application.
	 */
	@Override
	public void destroy() {
		if (this.service != null) {
			this.service.removeLifecycleListener(this);
		}
	}

}
