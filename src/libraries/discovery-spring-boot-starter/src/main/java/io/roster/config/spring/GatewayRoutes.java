package io.roster.config.spring;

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

/** Spring Cloud Gateway builds its routes anew after each change. */
final class GatewayRoutes {

	/** On WebMVC, this bean of the refresh scope binds and builds the routes. */
	static final String WEBMVC_BEAN = "scopedTarget.gatewayRouterFunctionHolder";

	private static final Pattern NAMES = Pattern
		.compile("spring\\.cloud\\.gateway\\.server\\.\\w+\\.(routes|default-?filters).*");

	private GatewayRoutes() {
	}

	static boolean areBuiltFrom(ConfigurationPropertyName name, ListableBeanFactory beans) {
		return NAMES.matcher(name.toString()).matches()
				&& (beans.containsBean(WEBMVC_BEAN) || beans.containsBean("routeRefreshListener"));
	}

	/** Fails if the copy of a bean has a route that cannot be built. */
	static void check(Object copy, ListableBeanFactory beans) {
		if (copy.getClass().getName().equals("org.springframework.cloud.gateway.config.GatewayProperties")) {
			WebFlux.build(copy, beans);
		}
	}

	/** Is loaded only if the gateway is there. */
	private static final class WebFlux {

		/** Publishes no arguments: they would change the weights and limits in use. */
		@SuppressWarnings("rawtypes")
		static void build(Object copy, ListableBeanFactory beans) {
			GatewayProperties properties = (GatewayProperties) copy;
			properties.setFailOnRouteDefinitionError(true);
			List<RoutePredicateFactory> predicates = beans.getBeanProvider(RoutePredicateFactory.class)
				.orderedStream()
				.<RoutePredicateFactory>map((each) -> (each.getClass() == WeightRoutePredicateFactory.class)
						? new WeightRoutePredicateFactory() : each)
				.toList();
			ConfigurationService arguments = new ConfigurationService(beans,
					() -> beans.getBean("webFluxConversionService", ConversionService.class),
					() -> beans.getBean(Validator.class));
			new RouteDefinitionRouteLocator(new PropertiesRouteDefinitionLocator(properties), predicates,
					beans.getBeanProvider(GatewayFilterFactory.class).orderedStream().toList(), properties, arguments)
				.getRoutes()
				.blockLast();
		}

	}

}
