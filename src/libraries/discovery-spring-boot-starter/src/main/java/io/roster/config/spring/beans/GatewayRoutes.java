package io.roster.config.spring.beans;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.cloud.gateway.config.PropertiesRouteDefinitionLocator;
import org.springframework.cloud.gateway.filter.factory.GatewayFilterFactory;
import org.springframework.cloud.gateway.handler.predicate.RoutePredicateFactory;
import org.springframework.cloud.gateway.handler.predicate.WeightRoutePredicateFactory;
import org.springframework.cloud.gateway.route.RouteDefinitionRouteLocator;
import org.springframework.cloud.gateway.support.ConfigurationService;
import org.springframework.core.convert.ConversionService;
import org.springframework.validation.Validator;

/**
 * Recognizes and checks the route properties of Spring Cloud Gateway, which rebuilds its
 * routes after each change.
 */
final class GatewayRoutes {

	/**
	 * The name of the refresh-scoped bean that binds and builds the routes of the WebMVC
	 * gateway.
	 */
	static final String WEBMVC_BEAN = "scopedTarget.gatewayRouterFunctionHolder";

	private static final Pattern ROUTE_PROPERTIES = Pattern
		.compile("spring\\.cloud\\.gateway\\.server\\.\\w+\\.(routes|default-?filters).*");

	private GatewayRoutes() {
	}

	/**
	 * Returns whether the application is a gateway, and the property defines its routes
	 * or default filters.
	 */
	static boolean areBuiltFrom(ConfigurationPropertyName name, ListableBeanFactory beans) {
		return ROUTE_PROPERTIES.matcher(name.toString()).matches()
				&& (beans.containsBean(WEBMVC_BEAN) || beans.containsBean("routeRefreshListener"));
	}

	/**
	 * Builds the routes of a copy of the WebFlux gateway's properties, and throws if a
	 * route is invalid. Does nothing for copies of other beans.
	 */
	static void check(Object copy, ListableBeanFactory beans) {
		if (copy.getClass().getName().equals("org.springframework.cloud.gateway.config.GatewayProperties")) {
			WebFlux.build(copy, beans);
		}
	}

	/**
	 * Inner class that avoids a hard dependency on the WebFlux gateway.
	 */
	private static final class WebFlux {

		/**
		 * Builds all routes and discards them. Sets {@code failOnRouteDefinitionError} on
		 * the copy, so that an invalid route causes an exception. Publishes no events for
		 * the routes' arguments, because these would change the weights and rate limits
		 * in use.
		 */
		@SuppressWarnings("rawtypes")
		static void build(Object copy, ListableBeanFactory beans) {
			GatewayProperties properties = (GatewayProperties) copy;
			properties.setFailOnRouteDefinitionError(true);
			List<RoutePredicateFactory> predicates = beans.getBeanProvider(RoutePredicateFactory.class)
				.orderedStream()
				.<RoutePredicateFactory>map(WebFlux::withoutEventPublisher)
				.toList();
			ConfigurationService arguments = new ConfigurationService(beans,
					() -> beans.getBean("webFluxConversionService", ConversionService.class),
					() -> beans.getBean(Validator.class));
			List<GatewayFilterFactory> filters = beans.getBeanProvider(GatewayFilterFactory.class)
				.orderedStream()
				.toList();
			RouteDefinitionRouteLocator locator = new RouteDefinitionRouteLocator(
					new PropertiesRouteDefinitionLocator(properties), predicates, filters, properties, arguments);
			locator.getRoutes().blockLast(Duration.ofSeconds(10));
		}

		private static RoutePredicateFactory<?> withoutEventPublisher(RoutePredicateFactory<?> factory) {
			if (factory.getClass() == WeightRoutePredicateFactory.class) {
				return new WeightRoutePredicateFactory();
			}
			return factory;
		}

	}

}
