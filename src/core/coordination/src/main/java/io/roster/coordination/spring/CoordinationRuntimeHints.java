package io.roster.coordination.spring;

import java.util.List;

import io.roster.coordination.SuppliedContext;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.BindableRuntimeHintsRegistrar;
import org.springframework.util.ClassUtils;

/**
 * Registers the reflection that the connection to ZooKeeper needs in a native image.
 */
final class CoordinationRuntimeHints implements RuntimeHintsRegistrar {

	/** The classes that ZooKeeper's client instantiates by name. */
	private static final List<String> INSTANTIATED_TYPES = List.of("org.apache.zookeeper.ClientCnxnSocketNIO",
			"org.apache.zookeeper.ClientCnxnSocketNetty", SuppliedContext.class.getName());

	private static final String CUSTOMIZER = "org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer";

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		ReflectionHints reflection = hints.reflection();
		for (String type : INSTANTIATED_TYPES) {
			reflection.registerType(TypeReference.of(type), MemberCategory.INVOKE_DECLARED_CONSTRUCTORS);
		}
		// Elections reads this field.
		reflection.registerType(ZooKeeper.class, (type) -> type.withField("cnxn"));
		if (ClassUtils.isPresent(CUSTOMIZER, classLoader)) {
			// ZookeeperAccessBootstrap binds these properties before there are beans.
			reflection.registerType(TypeReference.of(CUSTOMIZER));
			BindableRuntimeHintsRegistrar
				.forTypes(ZookeeperAccessProperties.class, ZookeeperAddressProperties.class, SslProperties.class)
				.registerHints(hints);
		}
	}

}
