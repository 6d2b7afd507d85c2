package io.roster.config.spring;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.coordination.thread.DaemonThreads;
import io.roster.discovery.ReportNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.cloud.endpoint.event.RefreshEvent;
import org.springframework.cloud.endpoint.event.RefreshEventListener;
import org.springframework.cloud.logging.LoggingRebinder;
import org.springframework.cloud.zookeeper.config.ConfigWatcher;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/** Brings the changes in ZooKeeper into a running application, one read at a time. */
final class ConfigUpdates implements BeanPostProcessor, ApplicationListener<ApplicationEvent> {

	private static final Logger log = LoggerFactory.getLogger(ConfigUpdates.class);

	private final ConfigurableApplicationContext context;

	private final ImportedConfig config;

	private final ConfigMirrors mirrors;

	private final StartCheck check;

	private final BeanUses uses;

	private final ReportNode node;

	/** One task runs, one waits, and all others are dropped. */
	private final ThreadPoolExecutor thread = new ThreadPoolExecutor(1, 1, 10, TimeUnit.SECONDS,
			new ArrayBlockingQueue<>(1), new DaemonThreads("roster-config-refresh"),
			new ThreadPoolExecutor.DiscardPolicy());

	/** The newest event of the watcher that the application has not got yet. */
	private final AtomicReference<@Nullable Object> pushed = new AtomicReference<>();

	private volatile boolean watches;

	private volatile boolean ready;

	/** The session of the last read. */
	private long readIn;

	/** Begins to follow the beans of a context that is not refreshed yet. */
	ConfigUpdates(ConfigurableApplicationContext context, ImportedConfig config, ConfigMirrors mirrors,
			StartCheck check) {
		DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
		config.environment = context.getEnvironment();
		this.context = context;
		this.config = config;
		this.mirrors = mirrors;
		this.check = check;
		Rebinder rebinder = new Rebinder(beans, config);
		this.uses = new BeanUses(beans, config, rebinder, this::checkFirst);
		// An older registry-server has no buckets, and reads only this parent.
		this.node = new ReportNode(mirrors.coordination().client(), "/roster/refusals");
		config.beginToLog();
		this.thread.allowCoreThreadTimeOut(true);
		beans.registerSingleton("rosterRebinder", rebinder);
		beans.addBeanPostProcessors(List.of(this.uses, this));
		context.addApplicationListener(this);
		context.getEnvironment().getPropertySources().addFirst(this.uses.lookups);
		context.addBeanFactoryPostProcessor((defined) -> this.uses.learnConditions());
		beans.registerSingleton("rosterImportedConfig", config);
		beans.registerSingleton("rosterConfigMirrors", mirrors);
		beans.registerDisposableBean("rosterConfigMirrors", mirrors.coordination()::close);
		beans.registerSingleton("rosterStepCheck",
				(BeanFactoryInitializer<DefaultListableBeanFactory>) (all) -> checkSteps());
		mirrors.onChange(this::schedule);
	}

	/** One bean must not be made with a step that a later one refuses. */
	private void checkSteps() {
		if (this.check.hasSteps()) {
			this.uses.checkAhead();
		}
	}

	/** A bean that an update needs belongs to the trial of that update. */
	private void checkFirst(List<PropertyReader> first) {
		for (PropertyReader reader : first) {
			List<Change> back = Thread.holdsLock(this) ? List.of() : this.check.check(reader);
			if (!back.isEmpty()) {
				apply(back);
				schedule();
			}
		}
	}

	/**
	 * Spring Cloud would refresh the whole application, for each znode. The application's
	 * own listeners still get the watcher's event, after the update.
	 */
	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof ConfigWatcher watcher) {
			watcher.setApplicationEventPublisher((event) -> {
				this.pushed.set(event);
				schedule();
			});
		}
		else if (bean.getClass() == RefreshEventListener.class) {
			return new RefreshEventListener(this.context.getBean(ContextRefresher.class)) {
				@Override
				public void handle(RefreshEvent event) {
					if (!(event.getSource() instanceof ConfigWatcher)) {
						super.handle(event);
					}
				}
			};
		}
		else if (bean.getClass() == LoggingRebinder.class) {
			return LogLevels.rebinderThatIgnoresPushes(this.config.environment);
		}
		return bean;
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof ApplicationReadyEvent started && this.context.equals(started.getApplicationContext())) {
			// With lazy initialization, nobody else asks for the watcher.
			this.watches = !this.context.getBeansOfType(ConfigWatcher.class).isEmpty()
					&& this.context.getBeanNamesForType(ContextRefresher.class).length > 0;
			attempt(() -> this.uses.learnAll((bean) -> !bean.isSingleton()));
			this.ready = true;
			schedule();
		}
		else if (event instanceof RefreshScopeRefreshedEvent) {
			this.uses.scheduled().forEach((name) -> attempt(() -> this.context.getBean(name)));
		}
	}

	private void schedule() {
		if (this.ready) {
			this.thread.execute(() -> attempt(this.watches ? this::refresh : this::report));
		}
	}

	private void attempt(Runnable step) {
		try {
			if (!this.context.isClosed()) {
				step.run();
			}
		}
		catch (RuntimeException ex) {
			if (!this.context.isClosed()) {
				log.error("The changed configuration could not be applied", ex);
			}
		}
	}

	private void refresh() {
		Object event = this.pushed.getAndSet(null);
		List<Change> changes = update();
		Set<String> keys = changes.stream()
			.map((change) -> change.key().property())
			.collect(Collectors.toCollection(TreeSet::new));
		if (!keys.isEmpty()) {
			// With the context as the source, Spring Cloud would bind all beans anew.
			attempt(() -> this.context.publishEvent(new EnvironmentChangeEvent(this.config.environment, keys)));
			attempt(() -> this.context.getBeanProvider(RefreshScope.class).ifAvailable(RefreshScope::refreshAll));
			if (changes.stream().anyMatch(this.uses::hasMissed)) {
				log.warn("A bean has failed. Restart the application to be sure of the changes of {}", keys);
			}
			else {
				log.info("The application has taken the changes of {}", keys);
			}
		}
		if (event != null) {
			attempt(() -> this.context.publishEvent(event));
		}
		report();
	}

	/** Spring Cloud refreshes the application, as for {@code /actuator/refresh}. */
	void onForeignRefresh() {
		attempt(this::update);
		schedule();
	}

	private synchronized List<Change> update() {
		if (this.mirrors.coordination().sessionId().isEmpty()) {
			return List.of();
		}
		long session = this.node.session();
		StoredValues before = this.config.stored();
		StoredValues read = this.mirrors.read(before, (denied, why) -> log.debug("{} was not read. {}", denied, why));
		this.readIn = session;
		if (read.equals(before)) {
			return List.of();
		}
		if (!before.lost().containsAll(read.lost())) {
			log.warn(
					"ZooKeeper has lost its data. The application keeps {} values until they are restored, or until it stops",
					read.lost().size());
		}
		List<PropertyReader> all = Stream.concat(this.config.withoutBeans().stream(), this.uses.all()).toList();
		List<Change> taken = this.config.update(read, this.mirrors::deletion, all, this.context::isClosed);
		apply(taken);
		return taken;
	}

	private void apply(List<Change> taken) {
		this.uses.rebind(taken);
		attempt(() -> LogLevels.apply(taken, this.context));
	}

	private synchronized void report() {
		String json = new UsageReport(this.config, this.uses).toJson();
		this.node.publish(json, () -> json, this.watches ? this.readIn : this.node.session());
	}

}
