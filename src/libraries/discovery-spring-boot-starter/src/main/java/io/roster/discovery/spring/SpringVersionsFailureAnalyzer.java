package io.roster.discovery.spring;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Says which Spring Cloud to import, if the one that is there does not fit the
 * application's Spring Boot. Spring Cloud's own analysis advises to change Spring Boot.
 *
 * <p>
 * Spring Boot 3 loads this class, too, so it uses only what Spring Boot 3 has.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class SpringVersionsFailureAnalyzer implements FailureAnalyzer {

	/** Thrown by the verifier of Spring Cloud. The class is not public. */
	private static final String INCOMPATIBLE = "org.springframework.cloud.configuration.CompatibilityNotMetException";

	/** The releases of Spring Cloud, by the minor versions of Spring Boot. */
	private static final Map<String, String> CLOUDS = Map.of("4.0", "2025.1.5", "4.1", "2025.1.5", "4.2", "2026.0.0");

	private final String boot;

	SpringVersionsFailureAnalyzer() {
		this(SpringBootVersion.getVersion());
	}

	SpringVersionsFailureAnalyzer(String boot) {
		this.boot = boot;
	}

	@Override
	public @Nullable FailureAnalysis analyze(Throwable failure) {
		boolean tooOld = UnsupportedBootWarning.isTooOld(this.boot);
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (tooOld && cause instanceof LinkageError) {
				return new FailureAnalysis(UnsupportedBootWarning.requirement(this.boot), UnsupportedBootWarning.ADVICE,
						cause);
			}
			if (!tooOld && cause.getClass().getName().equals(INCOMPATIBLE)) {
				return new FailureAnalysis("Spring Boot " + this.boot + " needs another release of Spring Cloud.",
						"Import " + cloud() + " into the dependency management of the application, before roster-bom.",
						cause);
			}
		}
		return null;
	}

	private String cloud() {
		String dependencies = "org.springframework.cloud:spring-cloud-dependencies";
		String release = CLOUDS.get(this.boot.replaceAll("^(\\d+\\.\\d+).*", "$1"));
		return (release != null) ? dependencies + ":" + release
				: "the " + dependencies + " that https://spring.io/projects/spring-cloud names for this Spring Boot";
	}

}
