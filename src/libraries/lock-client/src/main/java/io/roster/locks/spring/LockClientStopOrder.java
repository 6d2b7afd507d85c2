package io.roster.locks.spring;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.roster.locks.client.LockClient;
import io.roster.locks.spring.withlock.RunningCalls;
import io.roster.locks.spring.withlock.WithLockUsage;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Adjusts the destruction order of beans so that the lock client stays open until all
 * executors have been destroyed. An executor may wait for its tasks during destruction,
 * and those tasks need their locks.
 * <p>
 * Spring destroys beans in reverse order of creation, except that the dependents of a
 * bean are destroyed first. If only the executors were registered as dependents, they
 * would be destroyed before beans whose destroy methods still submit tasks. Therefore the
 * first executor and all beans created after it are registered as dependents, in the
 * order in which Spring would destroy them.
 * <p>
 * Other executors interrupt or abandon their tasks. So the last lifecycle phase waits for
 * running {@link WithLock} methods, while the beans that they use still exist. A
 * scheduled task may take until Spring's shutdown timeout has passed since the start of
 * the shutdown.
 */
final class LockClientStopOrder implements SmartLifecycle {

	/**
	 * The beans that depend on the client even if the application never acquires a lock.
	 */
	private static final List<String> PASSIVE_BEANS = List.of("lockClientHealthIndicator", "rosterLeaderElections",
			"rosterLockRegistry");

	private static final String CALLS_BEAN = "rosterWithLockCalls";

	private static final String TIMEOUT_PROPERTY = "spring.lifecycle.timeout-per-shutdown-phase";

	/** Spring Boot's default for {@link #TIMEOUT_PROPERTY}. */
	private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

	private final ConfigurableApplicationContext context;

	private final ConfigurableListableBeanFactory beans;

	private final WithLockUsage usage;

	private volatile @Nullable RunningCalls callsToAwait;

	private volatile long closingSinceNanos;

	LockClientStopOrder(ConfigurableApplicationContext context, WithLockUsage usage) {
		this.context = context;
		this.beans = context.getBeanFactory();
		this.usage = usage;
	}

	/**
	 * Adds the listener for the closing of the context. The listener must not be a bean:
	 * after a failed start, a child context such as Feign's publishes the same event, and
	 * Spring would try to create the bean while it destroys the others.
	 */
	void listen() {
		this.context.addApplicationListener(new CloseListener());
	}

	/**
	 * Registers the first executor and all later singletons as dependents of the
	 * {@code rosterWithLockCalls} bean, which is created now if necessary and is closed
	 * before the client. Leaves out that bean's own dependencies. Does nothing if another
	 * context is closing or the application uses no locks.
	 */
	private void adjustOrder(ContextClosedEvent event) {
		if (!event.getApplicationContext().equals(this.context) || !usesLocks()) {
			return;
		}
		this.closingSinceNanos = System.nanoTime();
		// Create the bean now: a queued task may make the first locked call at a time
		// when Spring no longer creates beans.
		this.callsToAwait = this.beans.getBean(CALLS_BEAN, RunningCalls.class);
		Set<String> neededByClient = new HashSet<>();
		addWithDependencies(CALLS_BEAN, neededByClient);
		for (String name : singletonsBackToFirstExecutor()) {
			if (!neededByClient.contains(name)) {
				this.beans.registerDependentBean(CALLS_BEAN, name);
			}
		}
	}

	@Override
	public void start() {
		// Runs only once the context is closing, so that a pause does not wait.
	}

	@Override
	public boolean isRunning() {
		return this.callsToAwait != null;
	}

	@Override
	public void stop() {
		RunningCalls calls = this.callsToAwait;
		this.callsToAwait = null;
		if (calls != null) {
			calls.awaitTasks(shutdownTimeout().minusNanos(System.nanoTime() - this.closingSinceNanos));
			calls.awaitBeforeDestruction();
		}
	}

	private Duration shutdownTimeout() {
		return Binder.get(this.context.getEnvironment()).bind(TIMEOUT_PROPERTY, Duration.class).orElse(DEFAULT_TIMEOUT);
	}

	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

	private boolean usesLocks() {
		LockClient client = this.beans.getBeanProvider(LockClient.class).getIfUnique();
		if (client == null) {
			return false;
		}
		if (this.usage.isFound() || !client.heldLocks().isEmpty() || isInjected("rosterLockRegistry")) {
			return true;
		}
		String[] clientNames = this.beans.getBeanNamesForType(LockClient.class, false, false);
		return Stream.of(clientNames).anyMatch(this::isInjected);
	}

	private boolean isInjected(String name) {
		return !PASSIVE_BEANS.containsAll(List.of(this.beans.getDependentBeans(name)));
	}

	private void addWithDependencies(String name, Set<String> names) {
		if (names.add(name)) {
			for (String dependency : this.beans.getDependenciesForBean(name)) {
				addWithDependencies(dependency, names);
			}
		}
	}

	private Deque<String> singletonsBackToFirstExecutor() {
		List<String> executors = List.of(this.beans.getBeanNamesForType(Executor.class, false, false));
		Deque<String> names = new ArrayDeque<>();
		for (String name : this.beans.getSingletonNames()) {
			if (!names.isEmpty() || executors.contains(name)) {
				names.addFirst(name);
			}
		}
		return names;
	}

	private final class CloseListener implements ApplicationListener<ContextClosedEvent> {

		@Override
		public void onApplicationEvent(ContextClosedEvent event) {
			adjustOrder(event);
		}

		/**
		 * Returns {@code false}, because the order must be adjusted before the beans are
		 * destroyed.
		 */
		@Override
		public boolean supportsAsyncExecution() {
			return false;
		}

	}

}
