package io.roster.discovery.spring;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.boot.context.properties.bind.BindableRuntimeHintsRegistrar;
import org.springframework.boot.web.server.Ssl;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.cloud.zookeeper.ZookeeperProperties;
import org.springframework.util.ClassUtils;

/**
 * Registers the reflection and proxy hints that the starter needs in a native image and
 * that Spring cannot infer from the beans.
 */
final class DiscoveryRuntimeHints implements RuntimeHintsRegistrar {

	/** The classes that are looked up by name to detect optional libraries. */
	private static final List<String> OPTIONAL_TYPES = List.of(
			"org.springframework.cloud.config.client.ConfigServerInstanceProvider",
			"org.springframework.cloud.zookeeper.config.ZookeeperConfigDataLocationResolver",
			"org.springframework.cloud.gateway.handler.FilteringWebHandler",
			"org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange",
			"org.springframework.web.servlet.function.ServerResponse");

	private static final String SERVER_REQUEST = "org.springframework.web.servlet.function.ServerRequest";

	/** The detail of the health indicator that is written as a JSON object. */
	private static final String HEALTH_DETAIL = "io.roster.discovery.spring.actuate.OwnRegistration";

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		for (String type : OPTIONAL_TYPES) {
			hints.reflection().registerTypeIfPresent(classLoader, type);
		}
		// The starter binds these properties itself.
		BindableRuntimeHintsRegistrar
			.forTypes(RosterDiscoveryProperties.class, ZookeeperProperties.class, InetUtilsProperties.class, Ssl.class)
			.registerHints(hints);
		new BindingReflectionHintsRegistrar().registerReflectionHints(hints.reflection(),
				ClassUtils.resolveClassName(HEALTH_DETAIL, classLoader));
		if (ClassUtils.isPresent(SERVER_REQUEST, classLoader)) {
			// FailoverProxyExchange wraps the requests of a gateway.
			TypeReference request = TypeReference.of(SERVER_REQUEST);
			hints.proxies().registerJdkProxy(request);
			hints.reflection().registerType(request, MemberCategory.INVOKE_PUBLIC_METHODS);
		}
	}

}
