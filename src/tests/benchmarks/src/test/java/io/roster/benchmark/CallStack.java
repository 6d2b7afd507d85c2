package io.roster.benchmark;

import java.util.List;

/**
 * The kinds of application in the part "call". Clients that share most of their code also
 * share a JVM, which shortens the warm-up.
 */
enum CallStack {

	SERVLET, REACTIVE;

	/** Returns the beginnings of the names of the jars that the application lacks. */
	List<String> without() {
		return switch (this) {
			case SERVLET ->
				List.of("spring-cloud-gateway-server-webflux", "reactor-netty", "spring-boot-reactor", "spring-webflux",
						"spring-boot-webflux", "spring-boot-webclient", "grpc-", "spring-grpc", "spring-boot-grpc");
			case REACTIVE ->
				List.of("spring-cloud-gateway-server-webmvc", "tomcat-embed-core", "tomcat-embed-websocket",
						"spring-boot-tomcat", "spring-boot-servlet", "spring-webmvc", "spring-boot-webmvc",
						"spring-boot-restclient", "httpclient5", "httpcore5", "spring-cloud-openfeign", "feign-");
		};
	}

	Class<?> configuration() {
		return (this == SERVLET) ? ServletCalls.class : ReactiveCalls.class;
	}

	/** Returns the properties of a gateway route from {@code /<host>} to the host. */
	List<String> route(int index, String scheme, String host) {
		String route = routePrefix(index);
		return List.of(route + "id=route" + index, route + "uri=" + scheme + "://" + host,
				route + "predicates[0]=Path=/" + host);
	}

	/**
	 * Returns the properties of a route's Retry filter. The gateways ignore the load
	 * balancer's retry settings.
	 */
	List<String> retryFilter(int index) {
		String filter = routePrefix(index) + "filters[0]";
		if (this == REACTIVE) {
			return List.of(filter + "=Retry=2");
		}
		// This filter does not look for an IOException among the causes. Its variant on
		// spring-retry is deprecated.
		return List.of(filter + ".name=Retry", filter + ".args.retries=2",
				filter + ".args.exceptions=java.lang.RuntimeException",
				"spring.cloud.gateway.server.webmvc.use-framework-retry-filter=true");
	}

	private String routePrefix(int index) {
		String gateway = (this == SERVLET) ? "webmvc" : "webflux";
		return "spring.cloud.gateway.server." + gateway + ".routes[" + index + "].";
	}

}
