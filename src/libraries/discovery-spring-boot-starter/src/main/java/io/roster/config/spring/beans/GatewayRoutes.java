package io.roster.config.spring.beans;

import java.util.regex.Pattern;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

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
			GatewayTrial.buildRoutes(copy, beans);
		}
	}

}
