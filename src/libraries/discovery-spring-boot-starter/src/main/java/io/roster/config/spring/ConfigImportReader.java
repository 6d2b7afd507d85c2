package io.roster.config.spring;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.roster.config.spring.ConfigImportLoader.PendingImport;
import io.roster.config.spring.report.PeerReports;
import io.roster.config.spring.snapshot.ValuesFile;
import io.roster.config.spring.startup.FallbackRule;
import io.roster.config.spring.startup.StartCheck;
import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.values.ImportedValues;
import io.roster.config.spring.values.StoredValues;
import io.roster.config.spring.values.ValueHistory;
import io.roster.coordination.ClientTls;
import io.roster.coordination.ConnectionProblem;
import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.ZnodeAccess;
import org.apache.commons.logging.Log;
import org.apache.curator.ensemble.EnsembleProvider;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.cloud.bootstrap.BootstrapImportSelectorConfiguration;
import org.springframework.cloud.zookeeper.CuratorFactory;
import org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer;
import org.springframework.cloud.zookeeper.ZookeeperProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/**
 * Reads the configuration for {@code spring.config.import=zookeeper:}. This happens after
 * all configuration files have been read. So any of these files may contain the address
 * and the credentials of ZooKeeper. The connection becomes the {@link CuratorFramework}
 * bean of the application.
 * <p>
 * If ZooKeeper does not answer, the start waits once, for the connection timeout. Then
 * the application starts with its {@link ValuesFile}, and reads the imported values as
 * soon as ZooKeeper answers. Without that file, only an application with
 * {@code optional:zookeeper:} starts.
 * <p>
 * In a test, an optional import does not wait if the connection is refused. A test slice
 * skips an optional import, unless the test has its own address or import. The bootstrap
 * context of a test skips what the application would skip: see {@link BootstrapOfTest}.
 */
@Order(ConfigDataEnvironmentPostProcessor.ORDER + 1)
public final class ConfigImportReader implements EnvironmentPostProcessor {

	private static final String CONNECT_STRING = "spring.cloud.zookeeper.connect-string";

	/**
	 * The bean name that Spring Cloud ZooKeeper uses for the client.
	 */
	private static final String CLIENT_BEAN = "configDataCuratorFramework";

	/**
	 * The property from which Spring Cloud ZooKeeper reads the paths to watch.
	 */
	private static final String WATCHED_PATHS_PROPERTY = "spring.cloud.zookeeper.config.property-source-contexts";

	private final ConfigurableBootstrapContext bootstrap;

	private final Log log;

	ConfigImportReader(ConfigurableBootstrapContext bootstrap, DeferredLogFactory logs) {
		this.bootstrap = bootstrap;
		this.log = logs.getLog(ConfigImportReader.class);
	}

	/**
	 * Connects to ZooKeeper, and replaces each {@link PendingImport} with the source of
	 * its values. Does nothing if there are no imports. When called again for a Spring
	 * Cloud refresh, updates the values and reuses the existing connection and sources.
	 * <p>
	 * Removes the imports without connecting if they are disabled, if a test slice skips
	 * them, or during ahead-of-time processing.
	 */
	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		MutablePropertySources sources = environment.getPropertySources();
		List<PendingImport> imports = sources.stream()
			.filter(PendingImport.class::isInstance)
			.map(PendingImport.class::cast)
			.toList();
		if (imports.isEmpty()) {
			return;
		}
		if (this.bootstrap.isRegistered(ConfigState.class)) {
			Objects.requireNonNull(this.bootstrap.get(ConfigUpdates.class)).onSpringCloudRefresh();
			replaceSources(imports, sources, Objects.requireNonNull(this.bootstrap.get(ConfigState.class)));
		}
		else if (!ZnodeConfigResource.isEnabled(Binder.get(environment))) {
			remove(imports, sources);
		}
		else if (isBootstrap(application) && isSkippedByTest(environment, imports)) {
			this.bootstrap.addCloseListener((event) -> BootstrapOfTest.skipImport(event.getApplicationContext()));
			remove(imports, sources);
		}
		else if (!isBootstrap(application) && (BootstrapOfTest.hasSkippedImport(application)
				|| isSkippedBySlice(new TestEnvironment(environment), imports))) {
			this.log.info("This test slice skips the optional configuration in ZooKeeper. To read it, set "
					+ CONNECT_STRING + " in the properties of the test");
			remove(imports, sources);
		}
		else if (Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)) {
			skipDuringAotProcessing(imports, sources);
		}
		else {
			connectAndImport(environment, application, imports);
		}
	}

	private static boolean isBootstrap(SpringApplication application) {
		return application.getAllSources().contains(BootstrapImportSelectorConfiguration.class);
	}

	/** Decides for a bootstrap context what the application would decide without it. */
	private static boolean isSkippedByTest(ConfigurableEnvironment bootstrap, List<PendingImport> imports) {
		TestEnvironment test = new TestEnvironment(bootstrap);
		if (!test.isTest() || test.hasEmbeddedRoster()) {
			return false;
		}
		ConfigurableEnvironment application = BootstrapOfTest.previewApplication(bootstrap);
		if (!ZnodeConfigResource.isZooKeeperEnabled(Binder.get(application))) {
			return true;
		}
		boolean hasOwnBootstrapFile = test.overrides("spring.cloud.bootstrap.name")
				|| test.overrides("spring.cloud.bootstrap.location");
		return !hasOwnBootstrapFile && isSkippedBySlice(test, imports)
				&& isSkippedBySlice(new TestEnvironment(application), imports);
	}

	private static boolean isSkippedBySlice(TestEnvironment test, List<PendingImport> imports) {
		return test.isSlice() && imports.stream().allMatch((pending) -> pending.resource.optional)
				&& !test.overrides(CONNECT_STRING) && !test.overrides("spring.config.import");
	}

	/** The build has no ensemble, but other beans depend on the client. */
	private void skipDuringAotProcessing(List<PendingImport> imports, MutablePropertySources sources) {
		exposeToContext(CuratorFrameworkFactory.newClient("unused", new RetryOneTime(1)), imports);
		remove(imports, sources);
	}

	private static void remove(List<PendingImport> imports, MutablePropertySources sources) {
		imports.forEach((pending) -> sources.remove(pending.getName()));
	}

	/**
	 * Checks encrypted values and log levels here, because both are needed before any
	 * bean exists.
	 */
	private void connectAndImport(ConfigurableEnvironment environment, SpringApplication application,
			List<PendingImport> imports) {
		ZookeeperProperties properties = Binder.get(environment)
			.bindOrCreate(ZookeeperProperties.PREFIX, ZookeeperProperties.class);
		for (PendingImport pending : imports) {
			String address = pending.resource.address;
			if (address != null) {
				properties.setConnectString(address);
				break;
			}
		}
		CuratorFramework client = this.bootstrap.getOrElse(CuratorFramework.class, null);
		if (client == null) {
			client = newClient(properties);
			this.bootstrap.register(CuratorFramework.class, InstanceSupplier.of(client));
		}
		ConfigState config = new ConfigState(imports.stream().map(PendingImport::getName).toList(), environment,
				(text) -> decrypt(text, application));
		this.bootstrap.register(ConfigState.class, InstanceSupplier.of(config));
		replaceSources(imports, environment.getPropertySources(), config);
		ZnodeAccess access = Objects.requireNonNullElseGet(this.bootstrap.getOrElse(ZnodeAccess.class, null),
				ZnodeAccess::open);
		ClientTls tls = this.bootstrap.getOrElse(ClientTls.class, null);
		CoordinationOptions options = CoordinationOptions.defaults().withAccess(access).withTls(tls);
		ConfigMirrors mirrors = new ConfigMirrors(Coordination.over(client, options), config.values().contexts());
		ValuesFile file = ValuesFile.of(environment, config.values().contexts());
		config.start(read(mirrors, imports, properties, config, file));
		boolean isBootstrap = isBootstrap(application);
		StartCheck check;
		try {
			// The bootstrap context cannot use its own TextEncryptor yet, so only the
			// application's import decides whether the start fails.
			FallbackRule rule = isBootstrap ? null : new FallbackRule(config, new PeerReports(client));
			check = new StartCheck(config, new ValueHistory(client), rule);
			config.bootstrapReaders().forEach(check::check);
		}
		catch (RuntimeException ex) {
			mirrors.coordination().close();
			client.close();
			throw ex;
		}
		if (isBootstrap) {
			mirrors.coordination().close();
			prepareBootstrapContext(environment.getPropertySources(), imports, config, client);
			return;
		}
		exposeToContext(client, imports);
		this.bootstrap.addCloseListener((event) -> {
			ConfigUpdates updates = new ConfigUpdates(event.getApplicationContext(), config, mirrors, check, file);
			this.bootstrap.register(ConfigUpdates.class, InstanceSupplier.of(updates));
		});
	}

	/**
	 * Spring Cloud's bootstrap context gets only a copy of the values. The application
	 * inherits {@code spring.config.import} from it, and follows and reports the changes.
	 */
	private void prepareBootstrapContext(MutablePropertySources sources, List<PendingImport> imports,
			ConfigState config, CuratorFramework client) {
		imports
			.forEach((pending) -> sources.replace(pending.getName(), config.values().copyOfSource(pending.getName())));
		this.bootstrap.addCloseListener((event) -> {
			registerClientBean(event.getApplicationContext(), client);
			ConfigurableListableBeanFactory beans = event.getApplicationContext().getBeanFactory();
			beans.addBeanPostProcessor(new BootstrapLocator.Replacement(beans, client));
			beans.registerSingleton("rosterBootstrapBeans", new BootstrapBeans(beans));
		});
	}

	private static void replaceSources(List<PendingImport> imports, MutablePropertySources sources,
			ConfigState config) {
		imports.forEach((pending) -> sources.replace(pending.getName(), config.values().source(pending.getName())));
	}

	/**
	 * Spring Cloud's own decryption is not used, because its first result would override
	 * all later versions of the value.
	 */
	private String decrypt(String text, SpringApplication application) {
		try {
			return Objects.requireNonNull(this.bootstrap.get(TextEncryptor.class)).decrypt(text);
		}
		catch (RuntimeException ex) {
			// Second, because a custom encryptor may accept a text that is not its own.
			TextEncryptor inherited = BootstrapBeans.find(application, TextEncryptor.class);
			if (inherited == null) {
				throw ex;
			}
			return inherited.decrypt(text);
		}
	}

	private StoredValues read(ConfigMirrors mirrors, List<PendingImport> imports, ZookeeperProperties properties,
			ConfigState config, @Nullable ValuesFile file) {
		boolean inTest = new TestEnvironment(config.environment()).isTest();
		CuratorFramework client = mirrors.coordination().client();
		List<String> requiredContexts = imports.stream()
			.filter((pending) -> !pending.resource.optional)
			.map((pending) -> ImportedValues.toContextPath(pending.getName()))
			.toList();
		try {
			boolean skipsWait = inTest && requiredContexts.isEmpty()
					&& ConnectString.isRefused(client.getZookeeperClient().getCurrentConnectionString());
			if (!skipsWait && awaitConnection(client, properties)) {
				try {
					return readFromZooKeeper(mirrors, requiredContexts, config);
				}
				catch (IllegalStateException ex) {
					// The file also helps if the connection is lost during the read.
					if (file == null || client.getZookeeperClient().isConnected()) {
						throw ex;
					}
				}
			}
			String address = properties.getConnectString();
			String problem = Objects.requireNonNullElse(ConnectionProblem.find(address, mirrors.coordination().tls()),
					"No ZooKeeper ensemble answers at " + address);
			String message = "The configuration in ZooKeeper was not read. " + problem + " (" + CONNECT_STRING + ")";
			if (skipsWait) {
				// Most tests are meant to run without stored values.
				this.log.warn(message);
				return StoredValues.NONE;
			}
			this.log.error(message);
			String remedy = "Set roster.config.snapshot-file for a start with the last values.";
			if (file != null) {
				try {
					return readSnapshot(file);
				}
				catch (IOException ex) {
					// A failed start prints only its exception, and not this log.
					remedy = "The snapshot %s is not used: %s.".formatted(file.path(), ex.getMessage());
					this.log.warn(remedy);
				}
			}
			if (!requiredContexts.isEmpty()) {
				throw new InvalidConfigurationPropertyValueException(CONNECT_STRING, address,
						problem + ", and spring.config.import=zookeeper: needs one. "
								+ "Write optional:zookeeper: for an application that may start without it. " + remedy);
			}
		}
		catch (RuntimeException ex) {
			if (!requiredContexts.isEmpty()) {
				mirrors.coordination().close();
				client.close();
				throw ex;
			}
			this.log.error("The configuration in ZooKeeper was not read", ex);
		}
		return StoredValues.NONE;
	}

	private StoredValues readFromZooKeeper(ConfigMirrors mirrors, List<String> requiredContexts, ConfigState config) {
		return mirrors.read(StoredValues.NONE, (context, denial) -> {
			if (requiredContexts.contains(context)) {
				throw new IllegalStateException(denial);
			}
			this.log.error("The configuration in znode " + context + " was not read. " + denial);
			config.markIncomplete(context);
		});
	}

	private StoredValues readSnapshot(ValuesFile file) throws IOException {
		ValuesFile.Content content = file.read();
		long minutes = Math.max(0, Duration.between(content.savedAt(), Instant.now()).toMinutes());
		this.log.warn("The application starts with the values in %s, which were saved %d h %d min ago"
			.formatted(file.path(), minutes / 60, minutes % 60));
		return content.values();
	}

	private CuratorFramework newClient(ZookeeperProperties properties) {
		ConnectString.requireValid(properties.getConnectString());
		CuratorFrameworkCustomizer customizer = this.bootstrap.getOrElse(CuratorFrameworkCustomizer.class, null);
		try {
			return CuratorFactory.curatorFramework(properties, CuratorFactory.retryPolicy(properties),
					() -> Stream.of((builder) -> builder.ensembleTracker(false), customizer).filter(Objects::nonNull),
					() -> this.bootstrap.getOrElse(EnsembleProvider.class, null), () -> null);
		}
		catch (Exception ex) {
			throw new IllegalStateException("Failed to create the ZooKeeper client", ex);
		}
	}

	private void exposeToContext(CuratorFramework client, List<PendingImport> imports) {
		List<String> paths = imports.stream().map(PendingImport::getName).toList();
		this.bootstrap.addCloseListener((event) -> {
			event.getApplicationContext()
				.getEnvironment()
				.getPropertySources()
				.addFirst(new MapPropertySource("zookeeperConfigData", Map.of(WATCHED_PATHS_PROPERTY, paths)));
			registerClientBean(event.getApplicationContext(), client);
		});
	}

	/**
	 * Registers a client that was created during bootstrap as the
	 * {@link CuratorFramework} bean, unless that bean is already registered. In either
	 * case, the client is closed after all other beans. Does nothing if the bean factory
	 * is not a {@link DefaultSingletonBeanRegistry}.
	 * @param context the application context, which has not been refreshed yet
	 * @param client the client to register
	 */
	public static void registerClientBean(ConfigurableApplicationContext context, CuratorFramework client) {
		if (context.getBeanFactory() instanceof DefaultSingletonBeanRegistry beans) {
			if (!beans.containsSingleton(CLIENT_BEAN)) {
				beans.registerSingleton(CLIENT_BEAN, client);
			}
			// The bean that is registered first is destroyed last.
			beans.registerDisposableBean(CLIENT_BEAN, client::close);
		}
	}

	private static boolean awaitConnection(CuratorFramework client, ZookeeperProperties properties) {
		try {
			return client.blockUntilConnected((int) properties.getConnectionTimeout().toMillis(),
					TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

}
