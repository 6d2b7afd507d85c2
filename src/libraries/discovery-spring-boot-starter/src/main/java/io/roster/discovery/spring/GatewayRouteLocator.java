package io.roster.discovery.spring;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.gateway.discovery.DiscoveryClientRouteDefinitionLocator;
import org.springframework.cloud.gateway.discovery.DiscoveryLocatorProperties;
import org.springframework.cloud.gateway.discovery.GatewayDiscoveryClientAutoConfiguration.ReactiveDiscoveryClientRouteDefinitionLocatorConfiguration;
import org.springframework.cloud.gateway.filter.FilterDefinition;
import org.springframework.cloud.gateway.filter.factory.RewritePathGatewayFilterFactory;
import org.springframework.cloud.gateway.handler.predicate.PredicateDefinition;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.cloud.gateway.support.NameUtils;
import org.springframework.expression.Expression;
import org.springframework.web.util.pattern.PathPatternParser;

/**
 * A discovery locator for Spring Cloud Gateway that leaves out a service whose name makes
 * its route invalid. Spring's locator inserts the name into a URI, a path pattern and a
 * regular expression, and one invalid route prevents all routes from being built.
 * <p>
 * The routes of plain names are not checked, so a mistake in the locator's own properties
 * still fails the start or the refresh.
 */
final class GatewayRouteLocator extends DiscoveryClientRouteDefinitionLocator {

	private static final Logger logger = LoggerFactory.getLogger(GatewayRouteLocator.class);

	private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9.-]+");

	private final Set<String> reportedServices = ConcurrentHashMap.newKeySet();

	private GatewayRouteLocator(ReactiveDiscoveryClient client, DiscoveryLocatorProperties properties) {
		super(client, properties);
	}

	@Override
	public Flux<RouteDefinition> getRouteDefinitions() {
		return super.getRouteDefinitions()
			.mapNotNull((route) -> (route instanceof Draft draft) ? completeIfValid(draft) : route);
	}

	@Override
	protected RouteDefinition buildRouteDefinition(Expression url, ServiceInstance instance) {
		String service = instance.getServiceId();
		if (service == null || PLAIN_NAME.matcher(service).matches()) {
			return super.buildRouteDefinition(url, instance);
		}
		return new Draft(service, () -> super.buildRouteDefinition(url, instance));
	}

	private @Nullable RouteDefinition completeIfValid(Draft draft) {
		try {
			RouteDefinition route = draft.base.get();
			route.setPredicates(draft.getPredicates());
			route.setFilters(draft.getFilters());
			validate(route);
			this.reportedServices.remove(draft.service);
			return route;
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			if (this.reportedServices.add(draft.service)) {
				logger.warn(
						"The discovery locator makes no route to '{}', because the route would be invalid. "
								+ "Give the service a name of letters, digits and hyphens. Cause: {}",
						draft.service, String.valueOf(ex.getMessage()).lines().findFirst().orElse(""));
			}
			return null;
		}
	}

	private static void validate(RouteDefinition route) {
		// The builder rejects a URI that the gateway cannot use.
		Route.async(route);
		for (PredicateDefinition predicate : route.getPredicates()) {
			if ("Path".equals(predicate.getName())) {
				for (String pattern : predicate.getArgs().values()) {
					if (isLiteral(pattern)) {
						PathPatternParser.defaultInstance.parse(pattern);
					}
				}
			}
		}
		for (FilterDefinition filter : route.getFilters()) {
			if ("RewritePath".equals(filter.getName())) {
				Map<String, String> args = filter.getArgs();
				String firstShortcutArg = args.get(NameUtils.generateName(0));
				String regexp = args.getOrDefault(RewritePathGatewayFilterFactory.REGEXP_KEY, firstShortcutArg);
				if (regexp != null && isLiteral(regexp)) {
					var _ = Pattern.compile(regexp);
				}
			}
		}
	}

	/** The gateway evaluates any other argument later, as an expression. */
	private static boolean isLiteral(String argument) {
		return !argument.trim().startsWith("#{");
	}

	/**
	 * Collects the predicates and filters that the superclass adds, and defers the rest
	 * of the route, which can fail.
	 */
	private static final class Draft extends RouteDefinition {

		private final String service;

		private final Supplier<RouteDefinition> base;

		Draft(String service, Supplier<RouteDefinition> base) {
			this.service = service;
			this.base = base;
		}

	}

	/**
	 * Replaces the locator that the gateway's auto-configuration declares. An
	 * application's own locator is kept.
	 */
	static final class Replacement implements BeanPostProcessor {

		private final ConfigurableListableBeanFactory beans;

		Replacement(ConfigurableListableBeanFactory beans) {
			this.beans = beans;
		}

		@Override
		public Object postProcessBeforeInitialization(Object bean, String name) {
			if (bean.getClass() != DiscoveryClientRouteDefinitionLocator.class || !isAutoConfigured(name)) {
				return bean;
			}
			ReactiveDiscoveryClient client = this.beans.getBeanProvider(ReactiveDiscoveryClient.class).getIfUnique();
			DiscoveryLocatorProperties properties = this.beans.getBeanProvider(DiscoveryLocatorProperties.class)
				.getIfUnique();
			if (client == null || properties == null) {
				return bean;
			}
			return new GatewayRouteLocator(client, properties);
		}

		private boolean isAutoConfigured(String name) {
			String configuration = ReactiveDiscoveryClientRouteDefinitionLocatorConfiguration.class.getName();
			return this.beans.containsBeanDefinition(name)
					&& configuration.equals(this.beans.getBeanDefinition(name).getFactoryBeanName());
		}

	}

}
