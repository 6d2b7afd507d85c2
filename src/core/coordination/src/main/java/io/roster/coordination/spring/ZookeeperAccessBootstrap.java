package io.roster.coordination.spring;

import java.util.Objects;

import io.roster.coordination.ClientTls;
import io.roster.coordination.ZnodeAccess;

import org.springframework.boot.bootstrap.BootstrapContext;
import org.springframework.boot.bootstrap.BootstrapRegistry;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.BootstrapRegistryInitializer;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer;
import org.springframework.util.ClassUtils;

/**
 * Gives its credentials and its TLS settings to the client that
 * {@code spring.config.import=zookeeper:} makes before there are beans, and that stays
 * the only one of the process. They are read from what is there before the import: the
 * environment and the application's own files. A customizer that the application
 * registers itself takes the place of this one.
 */
final class ZookeeperAccessBootstrap implements BootstrapRegistryInitializer {

	private static final String CUSTOMIZER = "org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer";

	@Override
	public void initialize(BootstrapRegistry registry) {
		if (ClassUtils.isPresent(CUSTOMIZER, getClass().getClassLoader())) {
			Customizer.register(registry);
		}
	}

	/** Apart, for applications without Spring Cloud ZooKeeper. */
	private static final class Customizer {

		static void register(BootstrapRegistry registry) {
			registry.registerIfAbsent(CuratorFrameworkCustomizer.class, (context) -> create(context, registry));
		}

		private static CuratorFrameworkCustomizer create(BootstrapContext context, BootstrapRegistry registry) {
			Binder binder = Objects.requireNonNull(context.get(Binder.class));
			ZnodeAccess access = binder.bindOrCreate("roster.zookeeper", ZookeeperAccessProperties.class).toAccess();
			registry.registerIfAbsent(ZnodeAccess.class, InstanceSupplier.of(access));
			String bundle = binder.bind(BundleTls.PROPERTY, String.class).orElse("");
			if (bundle.isBlank()) {
				return access::applyTo;
			}
			ClientTls tls = Tls.create(bundle, binder, registry);
			return (builder) -> {
				access.applyTo(builder);
				tls.applyTo(builder);
			};
		}

	}

	/** Apart, for applications without TLS. */
	private static final class Tls {

		static ClientTls create(String bundle, Binder binder, BootstrapRegistry registry) {
			BundleTls tls = BundleTls.of(bundle, binder);
			// The beans tell it of new certificates.
			registry.addCloseListener((
					event) -> event.getApplicationContext().getBeanFactory().registerSingleton("rosterBundleTls", tls));
			ClientTls settings = tls.toClientTls();
			registry.register(ClientTls.class, InstanceSupplier.of(settings));
			return settings;
		}

	}

}
