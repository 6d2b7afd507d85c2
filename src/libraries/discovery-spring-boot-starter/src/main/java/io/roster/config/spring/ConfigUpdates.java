package io.roster.config.spring;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.config.spring.beans.BeanUses;
import io.roster.config.spring.beans.BoundNames;
import io.roster.config.spring.beans.RebindableBeans;
import io.roster.config.spring.beans.Rebinder;
import io.roster.config.spring.report.MissedValues;
import io.roster.config.spring.report.ReportPublisher;
import io.roster.config.spring.report.UsageReport;
import io.roster.config.spring.snapshot.ValuesFile;
import io.roster.config.spring.snapshot.ValuesSaver;
import io.roster.config.spring.startup.StartCheck;
import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.trial.LogLevels;
import io.roster.config.spring.values.ImportedValues;
import io.roster.config.spring.values.PropertyChange;
import io.roster.config.spring.values.PropertyReader;
import io.roster.config.spring.values.StoredValues;
import io.roster.coordination.thread.DaemonThreads;
import org.apache.curator.framework.recipes.cache.TreeCacheEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration.RefreshProperties;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.cloud.endpoint.event.RefreshEvent;
import org.springframework.cloud.endpoint.event.RefreshEventListener;
import org.springframework.cloud.logging.LoggingRebinder;
import org.springframework.cloud.util.PropertyUtils;
import org.springframework.cloud.zookeeper.config.ConfigWatcher;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Applies configuration changes in ZooKeeper to a running application, one update at a
 * time.
 */
final class ConfigUpdates implements BeanPostProcessor, ApplicationListener<ApplicationEvent> {

	private static final Logger log = LoggerFactory.getLogger(ConfigUpdates.class);

	private final ConfigurableApplicationContext context;

	private final ConfigState config;

	private final ConfigMirrors mirrors;

	private final StartCheck check;

	private final BeanUses uses;

	private final RebindableBeans rebindable;

	private final ReportPublisher report;

	private final MissedValues missed = new MissedValues();

	private final @Nullable ValuesSaver saver;

	private final ThreadPoolExecutor executor = new ThreadPoolExecutor(1, 1, 10, TimeUnit.SECONDS,
			new ArrayBlockingQueue<>(1), new DaemonThreads("roster-config-refresh"),
			new ThreadPoolExecutor.DiscardPolicy());

	/** The latest change that has not been published as a {@link RefreshEvent} yet. */
	private final AtomicReference<@Nullable TreeCacheEvent> pendingChange = new AtomicReference<>();

	/**
	 * The source of the {@link RefreshEvent}s. The watcher is not given the imports,
	 * because it would read each znode again, with two requests.
	 */
	private volatile @Nullable ConfigWatcher watcher;

	/**
	 * Whether changes are applied automatically, which requires a {@link ConfigWatcher}
	 * and a {@link ContextRefresher}, in the context or in one of its parents.
	 */
	private volatile boolean autoRefresh;

	private volatile boolean ready;

	private StoredValues lastRead;

	private long lastReadSession;

	/**
	 * Creates an instance, and registers its post-processors, listeners and singletons
	 * with a context that has not been refreshed yet. Also adds the property source that
	 * records lookups, enables the logging of refusals, and subscribes to the mirrors so
	 * that each change schedules an update.
	 */
	ConfigUpdates(ConfigurableApplicationContext context, ConfigState config, ConfigMirrors mirrors, StartCheck check,
			@Nullable ValuesFile file) {
		DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
		config.useEnvironment(context.getEnvironment());
		this.context = context;
		this.config = config;
		this.mirrors = mirrors;
		this.check = check;
		BoundNames boundNames = new BoundNames();
		Rebinder rebinder = new Rebinder(beans, config, boundNames);
		this.rebindable = new RebindableBeans(rebinder);
		this.uses = new BeanUses(beans, config, this.rebindable, boundNames, this::checkNewReaders);
		this.report = new ReportPublisher(context, mirrors.coordination().client());
		this.lastRead = config.stored();
		config.enableLogging();
		this.executor.allowCoreThreadTimeOut(true);
		beans.registerSingleton("rosterRebinder", rebinder);
		beans.addBeanPostProcessors(List.of(this.uses, this));
		context.addApplicationListener(this);
		context.getEnvironment().getPropertySources().addFirst(this.uses.lookups());
		context.addBeanFactoryPostProcessor((_) -> this.uses.recordConditionLookups());
		beans.registerSingleton("rosterImportedConfig", new ImportedConfig(config));
		beans.registerSingleton(ReportPublisher.BEAN_NAME, this.report);
		beans.registerSingleton("rosterConfigMirrors", mirrors);
		beans.registerDisposableBean("rosterConfigMirrors", mirrors.coordination()::close);
		beans.registerSingleton("rosterStepCheck",
				(BeanFactoryInitializer<DefaultListableBeanFactory>) (_) -> checkBeansInAdvance());
		this.saver = (file != null) ? new ValuesSaver(file, Clock.systemUTC()) : null;
		if (this.saver != null) {
			beans.registerDisposableBean("rosterConfigSnapshot", this.saver::close);
		}
		mirrors.onChange((change) -> {
			change.ifPresent(this.pendingChange::set);
			schedule();
		});
	}

	/**
	 * Without this check, a bean could be created with values of a transaction that a
	 * later bean refuses.
	 */
	private void checkBeansInAdvance() {
		if (this.check.mayHaveMultiValueTransactions()) {
			this.uses.checkEagerBeans();
		}
	}

	/**
	 * Skips a bean that is created during an update, because the update itself is testing
	 * the new values.
	 */
	private void checkNewReaders(List<PropertyReader> readers) {
		if (Thread.holdsLock(this)) {
			return;
		}
		for (PropertyReader reader : readers) {
			List<PropertyChange> reverted = this.check.check(reader);
			if (!reverted.isEmpty()) {
				apply(reverted);
				schedule();
			}
		}
	}

	/**
	 * Redirects the events of Spring Cloud's {@link ConfigWatcher}, and replaces Spring
	 * Cloud's refresh and logging listeners (but not their subclasses) with ones that
	 * ignore the events of {@link #refresh}. Spring Cloud would otherwise refresh the
	 * whole application for each change. The application's own listeners still receive
	 * these events.
	 */
	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof ConfigWatcher found) {
			this.watcher = found;
			found.setApplicationEventPublisher(this::onWatcherEvent);
		}
		else if (bean instanceof RefreshProperties properties && hasBootstrapContext()) {
			retainImports(properties);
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
			return LogLevels.rebinderThatIgnoresPushes(this.config.environment());
		}
		return bean;
	}

	/**
	 * The {@link BootstrapLocator} may have read a znode that is not imported. Only a
	 * refresh by Spring Cloud reads that znode again.
	 */
	private void onWatcherEvent(Object event) {
		if (event instanceof RefreshEvent refresh && refresh.getEvent() instanceof TreeCacheEvent change
				&& !isImported(change.getData().getPath())) {
			this.context.publishEvent(new RefreshEvent(this, change, refresh.getEventDesc()));
		}
	}

	private boolean isImported(String path) {
		return this.config.values()
			.contexts()
			.stream()
			.anyMatch((imported) -> imported.equals("/") || (path + "/").startsWith(imported + "/"));
	}

	private boolean hasBootstrapContext() {
		return PropertyUtils.bootstrapEnabled(this.config.environment());
	}

	/**
	 * With a bootstrap context, Spring Cloud's refresh would replace the imports with
	 * unchecked copies that never change.
	 */
	private void retainImports(RefreshProperties properties) {
		List<String> retained = new ArrayList<>(
				Objects.requireNonNullElse(properties.getAdditionalPropertySourcesToRetain(), List.of()));
		this.config.environment()
			.getPropertySources()
			.stream()
			.filter(ImportedValues::isImport)
			.forEach((source) -> retained.add(source.getName()));
		properties.setAdditionalPropertySourcesToRetain(retained);
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		switch (event) {
			case ApplicationReadyEvent started when this.context.equals(started.getApplicationContext()) -> {
				this.check.markStarted();
				// This lookup also creates the watcher if the application uses lazy
				// initialization.
				this.autoRefresh = !BeanFactoryUtils.beansOfTypeIncludingAncestors(this.context, ConfigWatcher.class)
					.isEmpty()
						&& BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.context,
								ContextRefresher.class).length > 0;
				runSafely(() -> this.uses.inspectAll((bean) -> !bean.isSingleton()));
				this.ready = true;
				schedule();
			}
			case ApplicationStartedEvent started when this.context.equals(started.getApplicationContext()) -> {
				// A job may end before its first report.
				saveValues();
			}
			case RefreshScopeRefreshedEvent _ ->
				this.uses.scheduledBeanNames().forEach((name) -> runSafely(() -> this.context.getBean(name)));
			case EnvironmentChangeEvent _ when this.context.equals(event.getSource()) -> {
				// With a bootstrap context, Spring Cloud's refresh does not run the
				// import.
				if (this.ready && !this.autoRefresh && hasBootstrapContext()) {
					runSafely(this::refresh);
				}
			}
			case ContextClosedEvent _ when this.context.equals(event.getSource()) -> this.report.withdraw();
			default -> this.uses.gateway().onEvent(event, this::schedule);
		}
	}

	private void schedule() {
		if (this.ready) {
			this.executor.execute(() -> {
				Runnable task = this.autoRefresh ? this::refresh : this::reportWithoutRefresh;
				runSafely(task);
			});
		}
	}

	private void runSafely(Runnable task) {
		try {
			if (!this.context.isClosed()) {
				task.run();
			}
		}
		catch (RuntimeException ex) {
			if (!this.context.isClosed()) {
				log.error("The changed configuration could not be applied", ex);
			}
		}
	}

	private void refresh() {
		TreeCacheEvent latest = this.pendingChange.getAndSet(null);
		List<PropertyChange> changes = update();
		Set<String> keys = changes.stream()
			.map((change) -> change.key().property())
			.collect(Collectors.toCollection(TreeSet::new));
		if (!keys.isEmpty()) {
			// If the context were the event's source, Spring Cloud would rebind all
			// beans.
			runSafely(() -> this.context.publishEvent(new EnvironmentChangeEvent(this.config.environment(), keys)));
			runSafely(() -> this.context.getBeanProvider(RefreshScope.class).ifAvailable(RefreshScope::refreshAll));
			this.uses.gateway().awaitRefresh();
			if (changes.stream().anyMatch(this.rebindable::hasFailedToRebind)) {
				log.warn("A bean has failed. Restart the application to be sure of the changes of {}", keys);
			}
			else {
				logEffect(changes);
			}
		}
		ConfigWatcher source = this.watcher;
		if (latest != null && source != null) {
			runSafely(() -> this.context.publishEvent(new RefreshEvent(source, latest, source.getEventDesc(latest))));
		}
		publishReport();
	}

	private synchronized void logEffect(List<PropertyChange> changes) {
		UsageReport usage = new UsageReport(this.config, this.uses, this.lastRead, this.autoRefresh);
		Set<String> taken = new TreeSet<>();
		Set<String> lacking = new TreeSet<>();
		for (PropertyChange change : changes) {
			Set<String> group = usage.needsRestart(change) ? lacking : taken;
			group.add(change.key().property());
		}
		taken.removeAll(lacking);
		if (!taken.isEmpty()) {
			log.info("The application has taken the changes of {}", taken);
		}
		if (!lacking.isEmpty()) {
			log.info("The application needs a restart for the changes of {}", lacking);
		}
	}

	/**
	 * Updates the values on the calling thread, logging any failure, and then
	 * {@linkplain #schedule schedules} a refresh or a usage report. Called when Spring
	 * Cloud refreshes the application, for example for {@code /actuator/refresh}.
	 */
	void onSpringCloudRefresh() {
		runSafely(this::update);
		schedule();
	}

	private synchronized List<PropertyChange> update() {
		if (this.mirrors.coordination().sessionId().isEmpty()) {
			return List.of();
		}
		StoredValues before = this.config.stored();
		StoredValues read = read(before);
		if (read.equals(before)) {
			return List.of();
		}
		if (!before.lost().containsAll(read.lost())) {
			log.warn(
					"ZooKeeper has lost its data. The application keeps {} values until they are restored, or until it stops",
					read.lost().size());
		}
		List<PropertyReader> readers = Stream.concat(this.config.bootstrapReaders().stream(), this.uses.allReaders())
			.toList();
		List<PropertyChange> accepted = this.config.update(read, this.mirrors::deletionZxid, readers,
				this.context::isClosed);
		apply(accepted);
		this.uses.gateway().expectRefresh(accepted);
		return accepted;
	}

	private StoredValues read(StoredValues before) {
		long session = this.report.session();
		boolean isFirstRead = !this.lastRead.isFromZooKeeper();
		this.lastRead = this.mirrors.read(before, (denied, reason) -> log.debug("{} was not read. {}", denied, reason));
		this.lastReadSession = session;
		if (isFirstRead) {
			this.missed.record(this.config, this.lastRead);
		}
		return this.lastRead;
	}

	private void apply(List<PropertyChange> accepted) {
		this.rebindable.rebind(accepted);
		runSafely(() -> LogLevels.apply(accepted, this.context));
	}

	private synchronized void reportWithoutRefresh() {
		if (this.mirrors.coordination().sessionId().isPresent()) {
			read(this.lastRead);
		}
		publishReport();
	}

	private synchronized void publishReport() {
		saveValues();
		this.report.publish(new UsageReport(this.config, this.uses, this.lastRead, this.autoRefresh), this.missed,
				this.lastReadSession);
	}

	/** A start without ZooKeeper must neither empty the file, nor make it look newer. */
	private void saveValues() {
		if (this.saver != null && this.config.stored().isFromZooKeeper()) {
			this.saver.save(this.config.usedAsStored());
		}
	}

}
