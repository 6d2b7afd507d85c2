package io.roster.discovery.spring;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Logs a warning if the application runs on Spring Boot 3. With a matching Spring Cloud
 * release such an application starts, but Spring Boot 3 does not load all parts of
 * Roster.
 */
final class UnsupportedBootWarning implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	static final String ADVICE = "Raise the version of Spring Boot. An application that stays on Spring Boot 3 uses "
			+ "spring-cloud-starter-netflix-eureka-client instead of Roster's starter, with the URL of registry-server: "
			+ "eureka.client.service-url.defaultZone=http://localhost:8760/eureka/";

	private static final Logger log = LoggerFactory.getLogger(UnsupportedBootWarning.class);

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		String bootVersion = SpringBootVersion.getVersion();
		if (isTooOld(bootVersion)) {
			log.warn("{} {}", describeRequirement(bootVersion), ADVICE);
		}
	}

	/**
	 * Returns whether the major version is exactly 3.
	 */
	static boolean isTooOld(String bootVersion) {
		return bootVersion.startsWith("3.");
	}

	/**
	 * Returns a message that states the required Spring Boot version (4.0 or newer) and
	 * the actual one.
	 */
	static String describeRequirement(String bootVersion) {
		return "roster-discovery-spring-boot-starter needs Spring Boot 4.0 or newer, and this application has "
				+ bootVersion + ".";
	}

}
