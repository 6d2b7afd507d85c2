package io.roster.discovery.spring.loadbalancer;

import java.util.Set;
import java.util.TreeSet;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.service.registry.HttpServiceProxyRegistry;

/**
 * Names the remedy if an unknown service may be the outside API of an HTTP interface
 * client. Spring Cloud balances each group without the property {@code base-url}. It
 * looks up the group's name, or the host in {@code @HttpExchange}.
 */
final class HttpServiceGroupWarning {

	private static final Logger logger = LoggerFactory.getLogger(HttpServiceGroupWarning.class);

	private HttpServiceGroupWarning() {
	}

	/**
	 * Logs the warning if the application has a group without that property.
	 * @param serviceContext the child context that Spring Cloud has for the service
	 */
	static void log(String service, ApplicationContext serviceContext) {
		if (!(serviceContext.getParent() instanceof ConfigurableApplicationContext application)) {
			return;
		}
		Set<String> groups = groupsOf(application.getBeanFactory());
		groups.removeIf((group) -> hasBaseUrl(group, application));
		if (!groups.isEmpty()) {
			logger.warn("If '{}' is the outside API of an HTTP interface client, set "
					+ "spring.http.serviceclient.GROUP.base-url: a URL in code or in @HttpExchange is not enough. "
					+ "Groups without this property: {}", service, groups);
		}
	}

	/** A warning must not create a lazy bean. */
	private static Set<String> groupsOf(ConfigurableListableBeanFactory beans) {
		Set<String> groups = new TreeSet<>();
		for (String name : beans.getBeanNamesForType(HttpServiceProxyRegistry.class, false, false)) {
			if (beans.containsSingleton(name)) {
				groups.addAll(beans.getBean(name, HttpServiceProxyRegistry.class).getGroupNames());
			}
		}
		return groups;
	}

	private static boolean hasBaseUrl(String group, ApplicationContext application) {
		ConfigurationPropertyName name = ConfigurationPropertyName
			.adapt("spring.http.serviceclient." + group + ".base-url", '.');
		return Binder.get(application.getEnvironment()).bind(name, Bindable.of(String.class)).isBound();
	}

}
