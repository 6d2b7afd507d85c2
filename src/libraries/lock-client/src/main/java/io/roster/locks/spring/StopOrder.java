package io.roster.locks.spring;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.roster.locks.client.LockClient;
import io.roster.locks.spring.withlock.WithLockUsage;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Keeps the lock client open until the executors are destroyed. An executor may await its
 * tasks then, and the tasks need their locks.
 * <p>
 * Spring destroys beans in the reverse order of their creation, but the dependents of a
 * bean first. If only the executors were dependents, they would end before beans whose
 * destroy methods still submit tasks. So all beans since the first executor become
 * dependents, in the order in which Spring would destroy them.
 */
final class StopOrder implements ApplicationListener<ContextClosedEvent> {

	/** These beans have the client also in an application that takes no lock. */
	private static final List<String> PASSIVE_BEANS = List.of("lockClientHealthIndicator", "rosterLeaderElections",
			"rosterLockRegistry");

	private final ConfigurableApplicationContext context;

	private final ConfigurableListableBeanFactory beans;

	private final WithLockUsage usage;

	StopOrder(ConfigurableApplicationContext context, WithLockUsage usage) {
		this.context = context;
		this.beans = context.getBeanFactory();
		this.usage = usage;
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		if (!event.getApplicationContext().equals(this.context) || !usesLocks()) {
			return;
		}
		// A queued task may make the first call, when Spring creates no more beans.
		String calls = definitionName("rosterWithLockCalls");
		this.beans.getBean(calls);
		Set<String> neededByClient = new HashSet<>();
		addWithDependencies(calls, neededByClient);
		for (String name : singletonsBackToFirstExecutor()) {
			if (!neededByClient.contains(name)) {
				this.beans.registerDependentBean(calls, name);
			}
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	private boolean usesLocks() {
		LockClient client = this.beans.getBeanProvider(LockClient.class).getIfUnique();
		if (client == null) {
			return false;
		}
		return this.usage.isFound() || !client.heldLocks().isEmpty() || isInjected("rosterLockRegistry")
				|| Stream.of(this.beans.getBeanNamesForType(LockClient.class, false, false)).anyMatch(this::isInjected);
	}

	private boolean isInjected(String name) {
		List<String> passive = PASSIVE_BEANS.stream().map(this::definitionName).toList();
		return !passive.containsAll(List.of(this.beans.getDependentBeans(definitionName(name))));
	}

	/** Resolves an alias. Spring lists the original name first among its aliases. */
	private String definitionName(String name) {
		String[] aliases = this.beans.getAliases(name);
		boolean isAlias = aliases.length > 0 && !this.beans.containsBeanDefinition(name);
		return isAlias ? aliases[0] : name;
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

}
