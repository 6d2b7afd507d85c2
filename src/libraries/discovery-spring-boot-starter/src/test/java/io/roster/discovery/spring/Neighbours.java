package io.roster.discovery.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Leaves out the auto-configurations of libraries that would change all calls of all
 * tests. An application with one of these properties has the library, with its defaults.
 */
public final class Neighbours implements AutoConfigurationImportFilter, EnvironmentAware {

	/** Spring Cloud CircuitBreaker on Resilience4j, blocking and reactive. */
	public static final String RESILIENCE4J = "neighbours.resilience4j=true";

	/** Micrometer Tracing on OpenTelemetry. It exports nothing. */
	public static final String TRACING = "neighbours.tracing=true";

	/** The discovery starter of Nacos, without its registration, which would connect. */
	public static final String NACOS = "neighbours.nacos=true";

	/** With {@link #NACOS}, for a test that keeps the registration from connecting. */
	public static final String NACOS_REGISTRATION = "neighbours.nacos-registration=true";

	/**
	 * For a test that starts dozens of applications, which neither call nor serve. They
	 * have no HTTP, JSON or metrics.
	 */
	public static final String FEW = "neighbours.few=true";

	private static final List<String> FOR_REQUESTS = List.of(".boot.http.", ".boot.restclient.", ".boot.webclient.",
			".boot.webmvc.", ".boot.webflux.", ".boot.servlet.", ".boot.tomcat.", ".boot.reactor.", ".boot.jackson.",
			".boot.micrometer.", ".cloud.gateway.", ".cloud.openfeign.");

	private static final Map<String, List<String>> PARTS_OF_NAMES = Map.of("neighbours.resilience4j",
			List.of(".resilience4j.", "Resilience4J"), "neighbours.tracing", List.of(".tracing.", ".opentelemetry."),
			"neighbours.nacos", List.of("com.alibaba."), "neighbours.nacos-registration", List.of(".nacos.registry."));

	private List<String> off = List.of();

	@Override
	public void setEnvironment(Environment environment) {
		this.off = PARTS_OF_NAMES.entrySet()
			.stream()
			.filter((library) -> !environment.getProperty(library.getKey(), Boolean.class, false))
			.flatMap((library) -> library.getValue().stream())
			.collect(Collectors.toCollection(ArrayList::new));
		if (environment.getProperty("neighbours.few", Boolean.class, false)) {
			this.off.addAll(FOR_REQUESTS);
		}
	}

	@Override
	public boolean[] match(@Nullable String[] names, AutoConfigurationMetadata metadata) {
		boolean[] matches = new boolean[names.length];
		for (int i = 0; i < names.length; i++) {
			String name = names[i];
			matches[i] = name == null || this.off.stream().noneMatch(name::contains);
		}
		return matches;
	}

}
