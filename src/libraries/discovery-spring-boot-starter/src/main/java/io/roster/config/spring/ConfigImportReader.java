package io.roster.config.spring;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.roster.config.spring.ConfigImportLoader.PendingImport;
import io.roster.config.spring.report.PeerReports;
import io.roster.config.spring.snapshot.ValuesFile;
import io.roster.config.spring.startup.FallbackRule;
import io.roster.config.spring.startup.StartCheck;
import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.values.ValueHistory;
import io.roster.coordination.ClientTls;
import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.ZnodeAccess;
import org.apache.commons.logging.Log;
import org.apache.curator.ensemble.EnsembleProvider;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.cloud.bootstrap.BootstrapImportSelectorConfiguration;
import org.springframework.cloud.zookeeper.CuratorFactory;
import org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer;
import org.springframework.cloud.zookeeper.ZookeeperProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/**
 * Reads the configuration for {@code spring.config.import=zookeeper:}. This happens after
 * all configuration files have been read. So any of these files may contain the address
 * and the credentials of ZooKeeper. The connection becomes the {@link CuratorFramework}
 * bean of the application.
 * <p>
 * {@link FirstRead} decides what happens if ZooKeeper does not answer. An application
 * that starts nevertheless reads the imported values as soon as ZooKeeper answers.
 * <p>
 * A test slice skips the import, unless the test has its own address or import. The
 * bootstrap context of a test skips what the application would skip: see
 * {@link BootstrapOfTest}.
 */
@Order(ConfigDataEnvironmentPostProcessor.ORDER + 1)
public final class ConfigImportReader implements EnvironmentPostProcessor {

	/**
	 * The bean name that Spring Cloud ZooKeeper uses for the client.
	 */
	private static final String CLIENT_BEAN = "configDataCuratorFramework";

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
		else if (isBootstrap(application) && isSkippedByTest(environment)) {
			this.bootstrap.addCloseListener((event) -> BootstrapOfTest.skipImport(event.getApplicationContext()));
			remove(imports, sources);
		}
		else if (!isBootstrap(application) && (BootstrapOfTest.hasSkippedImport(application)
				|| isSkippedBySlice(new TestEnvironment(environment)))) {
			this.log.info("This test slice skips the configuration in ZooKeeper. To read it, set "
					+ ConnectString.PROPERTY + " in the properties of the test");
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
	private static boolean isSkippedByTest(ConfigurableEnvironment bootstrap) {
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
		return !hasOwnBootstrapFile && isSkippedBySlice(test) && isSkippedBySlice(new TestEnvironment(application));
	}

	private static boolean isSkippedBySlice(TestEnvironment test) {
		return test.isSlice() && !test.overrides(ConnectString.PROPERTY) && !test.overrides("spring.config.import");
	}

	/** The build has no ensemble, but other beans depend on the client. */
	private void skipDuringAotProcessing(List<PendingImport> imports, MutablePropertySources sources) {
		exposeToContext(CuratorFrameworkFactory.newClient("unused", new RetryOneTime(1)));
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
		// A test must neither get the values of another run, nor replace those of a real
		// instance.
		ValuesFile file = new TestEnvironment(environment).isTest() ? null
				: ValuesFile.of(environment, properties.getConnectString(), config.values().contexts());
		boolean isBootstrap = isBootstrap(application);
		StartCheck check;
		try {
			config.start(new FirstRead(config, mirrors, requiredImports(imports), properties, file, this.log).read());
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
		exposeToContext(client);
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

	private static List<ZnodeConfigResource> requiredImports(List<PendingImport> imports) {
		return imports.stream().map((pending) -> pending.resource).filter((resource) -> !resource.optional).toList();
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

	private void exposeToContext(CuratorFramework client) {
		this.bootstrap.addCloseListener((event) -> registerClientBean(event.getApplicationContext(), client));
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

}
