package io.roster.discovery.spring.registration;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.roster.discovery.spring.support.Warnings;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperRegistration;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Logs an error if the application changes the metadata of its registration bean, and
 * does not publish the change. Compares the map once a second while the context is
 * active. A map that reported its changes would break programs that serialize or cast it.
 */
final class LateMetadataWarning {

	private static final Logger logger = LoggerFactory.getLogger(ApplicationRegistration.class);

	private static final Executor IN_ONE_SECOND = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

	private final ConfigurableApplicationContext context;

	private final ZookeeperRegistration bean;

	private @Nullable Map<String, String> seen;

	private boolean changed;

	LateMetadataWarning(ConfigurableApplicationContext context, ZookeeperRegistration bean) {
		this.context = context;
		this.bean = bean;
	}

	void watch() {
		if (this.context.isActive()) {
			Warnings.check(this::compare);
			IN_ONE_SECOND.execute(this::watch);
		}
	}

	/** Leaves the application at least one second to publish a change. */
	private void compare() {
		Map<String, String> metadata = ApplicationRegistration.metadataOf(this.bean.getServiceInstance());
		if (this.seen == null || !this.seen.equals(metadata)) {
			this.changed = this.seen != null;
			this.seen = new HashMap<>(metadata);
		}
		else if (this.changed && this.context.isRunning()) {
			this.changed = false;
			// The report takes locks, which the JDK's timer thread must not wait for.
			CompletableFuture<Void> unused = CompletableFuture.runAsync(() -> Warnings.check(this::report));
		}
	}

	private void report() {
		if (this.context.getBean(ApplicationRegistration.class)
			.hasUnpublishedMetadata(this.bean.getServiceInstance())) {
			logger.error("The metadata of {} was changed after its registration, so callers do not see the change. "
					+ "Change it before the application is ready, or call ServiceRegistry.register(registration) "
					+ "after the change", this.bean.getServiceId());
		}
	}

}
