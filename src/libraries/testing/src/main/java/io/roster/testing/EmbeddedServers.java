package io.roster.testing;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The root znode and the lock service of one application context. Each is created when
 * its address is first read.
 */
final class EmbeddedServers {

	private @Nullable String connectString;

	private @Nullable EmbeddedLockService lockService;

	synchronized String connectString() {
		if (this.connectString == null) {
			this.connectString = EmbeddedEnsemble.createRoot();
		}
		return this.connectString;
	}

	synchronized String lockServiceUrl() {
		if (this.lockService == null) {
			this.lockService = new EmbeddedLockService(connectString());
		}
		return this.lockService.url();
	}

	/**
	 * Stops the lock service when a context closes, after its beans have released their
	 * locks.
	 * @param context a context that has not been refreshed yet
	 */
	void stopWith(ConfigurableApplicationContext context) {
		if (context.getBeanFactory() instanceof DefaultSingletonBeanRegistry beans) {
			// The bean that is registered first is destroyed last.
			beans.registerDisposableBean("rosterEmbeddedServers", this::stop);
		}
	}

	private synchronized void stop() {
		if (this.lockService != null) {
			this.lockService.close();
		}
	}

}
