package io.roster.coordination.spring;

import java.util.Objects;

import io.roster.coordination.ClientTls;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.handle.ClientJars;

import org.springframework.boot.bootstrap.BootstrapContext;
import org.springframework.boot.bootstrap.BootstrapRegistry;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.BootstrapRegistryInitializer;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer;
import org.springframework.util.ClassUtils;

/**
 * Applies the properties {@code roster.zookeeper.*} to the client that
 * {@code spring.config.import=zookeeper:} creates before any beans exist. That client
 * remains the only one in the process.
 * <p>
 * The settings are read from the sources available before the import: the environment and
 * the application's own files. A customizer registered by the application replaces this
 * one.
 */
final class ZookeeperAccessBootstrap implements BootstrapRegistryInitializer {

	private static final String CUSTOMIZER = "org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer";

	@Override
	public void initialize(BootstrapRegistry registry) {
		if (ClassUtils.isPresent(CUSTOMIZER, getClass().getClassLoader())) {
			Customizer.register(registry);
		}
	}

	/**
	 * Registers the Curator customizer. A separate class, so that applications without
	 * Spring Cloud ZooKeeper do not load it.
	 */
	private static final class Customizer {

		/**
		 * Registers a lazily created customizer, unless the registry already has one.
		 */
		static void register(BootstrapRegistry registry) {
			registry.registerIfAbsent(CuratorFrameworkCustomizer.class, (context) -> create(context, registry));
		}

		private static CuratorFrameworkCustomizer create(BootstrapContext context, BootstrapRegistry registry) {
			ClientJars.requireUsable();
			Binder binder = Objects.requireNonNull(context.get(Binder.class));
			ZnodeAccess access = binder.bindOrCreate("roster.zookeeper", ZookeeperAccessProperties.class).toAccess();
			registry.registerIfAbsent(ZnodeAccess.class, InstanceSupplier.of(access));
			String bundle = binder.bind(BundleTls.PROPERTY, String.class).orElse("");
			ClientTls tls = bundle.isBlank() ? null : Tls.create(bundle, binder, registry);
			ZookeeperAddressProperties addresses = binder.bindOrCreate("roster.zookeeper",
					ZookeeperAddressProperties.class);
			return (builder) -> {
				access.applyTo(builder);
				addresses.applyTo(builder);
				if (tls != null) {
					tls.applyTo(builder);
				}
			};
		}

	}

	/**
	 * Creates the TLS settings. A separate class, so that applications without TLS do not
	 * load it.
	 */
	private static final class Tls {

		/**
		 * Creates the TLS settings for the named bundle and adds them to the registry.
		 * The bundle becomes a bean when the bootstrap context closes.
		 */
		static ClientTls create(String bundle, Binder binder, BootstrapRegistry registry) {
			BundleTls tls = BundleTls.of(bundle, binder);
			// The auto-configuration subscribes this bean to certificate updates.
			registry.addCloseListener((
					event) -> event.getApplicationContext().getBeanFactory().registerSingleton("rosterBundleTls", tls));
			ClientTls settings = tls.toClientTls();
			registry.register(ClientTls.class, InstanceSupplier.of(settings));
			return settings;
		}

	}

}
