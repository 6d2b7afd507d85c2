package io.roster.shapes;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A way to build or to start the application. It is an executable jar, except for
 * {@link #UNPACKED} and {@link #WAR}: only then does the application have a class loader
 * of its own.
 */
enum Shape {

	UNPACKED, JAR, WAR, BOOTSTRAP_STARTER, PARENT_CONTEXT, LAZY_INITIALIZATION, AHEAD_OF_TIME, MANAGEMENT_PORT,
	VIRTUAL_THREADS, ONE_PROCESSOR;

	/**
	 * Returns the shapes that the property {@code shapes} names, or all for {@code all}.
	 * The default is the shape that each change must pass.
	 */
	static List<Shape> selected() {
		String names = System.getProperty("shapes", "");
		if (names.equals("all")) {
			return List.of(values());
		}
		if (!names.isEmpty()) {
			return Stream.of(names.split(",")).map(Shape::valueOf).toList();
		}
		return List.of(JAR);
	}

	/** With few processors, Java has other defaults than on most servers. */
	int processors() {
		return (this == ONE_PROCESSOR) ? 1 : 4;
	}

	Map<String, String> properties(String service) {
		return switch (this) {
			case LAZY_INITIALIZATION -> Map.of("spring.main.lazy-initialization", "true");
			case MANAGEMENT_PORT -> Map.of("management.server.port", "0", "management.server.address", "127.0.0.1");
			case VIRTUAL_THREADS -> Map.of("spring.threads.virtual.enabled", "true");
			// Spring Cloud LoadBalancer must know the services at build time.
			case AHEAD_OF_TIME -> Map.of("spring.cloud.loadbalancer.eager-load.clients", service);
			default -> Map.of();
		};
	}

}
