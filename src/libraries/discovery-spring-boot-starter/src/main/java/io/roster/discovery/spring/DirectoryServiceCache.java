package io.roster.discovery.spring;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

import io.roster.coordination.Subscription;
import io.roster.coordination.thread.DaemonThreads;
import org.apache.curator.framework.listen.StandardListenerManager;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceCacheBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.details.ServiceCacheListener;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;

/**
 * Implementation of Curator's {@link ServiceCache} that is backed by Roster's in-memory
 * instance list of one service.
 * <p>
 * Listeners are invoked on the cache's executor and may block. They are notified of
 * instance changes, but not of connection state changes.
 */
public final class DirectoryServiceCache implements ServiceCache<ZookeeperInstance> {

	private final String service;

	private final ServiceLookup lookup;

	private final ExecutorService executor;

	private final boolean ownsExecutor;

	private final StandardListenerManager<ServiceCacheListener> listeners = StandardListenerManager.standard();

	private @Nullable Subscription subscription;

	private DirectoryServiceCache(Builder builder) {
		this.service = builder.name;
		this.lookup = builder.lookup;
		this.ownsExecutor = builder.executor == null;
		if (builder.executor != null) {
			this.executor = builder.executor;
		}
		else {
			this.executor = Executors.newSingleThreadExecutor(builder.threads);
		}
	}

	/**
	 * Returns the current instances that have a host, of any status, even if the cache is
	 * not started. May block while the service is first read.
	 */
	@Override
	public List<ServiceInstance<ZookeeperInstance>> getInstances() {
		return RosterServiceInstance.toCurator(this.lookup.all(this.service));
	}

	/**
	 * Subscribes to the service, so that later changes notify the listeners. Does not
	 * wait for the instances.
	 */
	@Override
	public void start() {
		this.subscription = this.lookup.subscribe(this.service,
				() -> this.executor.execute(() -> this.listeners.forEach(ServiceCacheListener::cacheChanged)));
	}

	/**
	 * Starts the cache without waiting for the instances.
	 * @return a latch that is already open
	 */
	@Override
	public CountDownLatch startImmediate() {
		start();
		return new CountDownLatch(0);
	}

	@Override
	public void addListener(ServiceCacheListener listener) {
		this.listeners.addListener(listener);
	}

	@Override
	public void addListener(ServiceCacheListener listener, Executor executor) {
		this.listeners.addListener(listener, executor);
	}

	@Override
	public void removeListener(ServiceCacheListener listener) {
		this.listeners.removeListener(listener);
	}

	@Override
	public void close() {
		if (this.subscription != null) {
			this.subscription.close();
		}
		this.listeners.clear();
		if (this.ownsExecutor) {
			this.executor.shutdown();
		}
	}

	/**
	 * Builder for a {@link DirectoryServiceCache}. Unless an executor is supplied, the
	 * cache uses a single daemon thread.
	 */
	public static final class Builder implements ServiceCacheBuilder<ZookeeperInstance> {

		private final ServiceLookup lookup;

		private String name = "";

		private ThreadFactory threads = new DaemonThreads("roster-service-cache");

		private @Nullable ExecutorService executor;

		public Builder(ServiceLookup lookup) {
			this.lookup = lookup;
		}

		@Override
		public ServiceCacheBuilder<ZookeeperInstance> name(String name) {
			this.name = name;
			return this;
		}

		/**
		 * Sets the factory for the cache's own thread. Ignored if an executor is
		 * supplied.
		 */
		@Override
		public ServiceCacheBuilder<ZookeeperInstance> threadFactory(ThreadFactory threads) {
			this.threads = threads;
			return this;
		}

		@Override
		public ServiceCacheBuilder<ZookeeperInstance> executorService(ExecutorService executor) {
			this.executor = executor;
			return this;
		}

		@Override
		public ServiceCache<ZookeeperInstance> build() {
			return new DirectoryServiceCache(this);
		}

	}

}
