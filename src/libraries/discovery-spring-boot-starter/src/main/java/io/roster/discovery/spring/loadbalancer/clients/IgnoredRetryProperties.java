package io.roster.discovery.spring.loadbalancer.clients;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

/** Warns about the retry properties of Spring Cloud that the failover ignores. */
final class IgnoredRetryProperties {

	private static final Logger logger = LoggerFactory.getLogger(IgnoredRetryProperties.class);

	/**
	 * A regular expression for the prefix of a global or per-client retry property, with
	 * dashes removed.
	 */
	private static final String PREFIX = "spring\\.cloud\\.loadbalancer\\.(clients\\..+\\.)?retry\\.";

	private static final String STATUS_CODES = "retryablestatuscodes";

	private static final String MAX_RETRIES = "maxretriesonnextserviceinstance";

	/**
	 * The property values that match the behaviour of the failover and need no warning.
	 */
	private static final Map<String, String> MATCHING_VALUES = Map.of("avoidpreviousinstance", "true",
			"retryonalloperations", "false", "retryonallexceptions", "false", "maxretriesonsameserviceinstance", "0",
			"backoffenabled", "false");

	private IgnoredRetryProperties() {
	}

	/**
	 * Logs one warning about the retry properties that are set and have no effect. Logs
	 * {@code max-retries-on-next-service-instance} at INFO level instead, because it
	 * still applies to retryable status codes. Skips {@code enabled},
	 * {@code retryable-status-codes}, and values that match the behaviour of the
	 * failover.
	 * @param environment the application's properties
	 */
	static void warn(Environment environment) {
		Set<String> ignored = new TreeSet<>();
		Set<String> onlyForStatuses = new TreeSet<>();
		for (ConfigurationPropertyName name : retryProperties(environment)) {
			// An environment variable may have underscores in place of the dashes.
			String key = withoutDashes(name).replaceFirst(PREFIX, "").replace(".", "");
			String value = Binder.get(environment).bind(name, Bindable.of(String.class)).orElseGet(() -> "");
			boolean applies = key.equals("enabled") || key.startsWith(STATUS_CODES);
			if (applies || value.equalsIgnoreCase(MATCHING_VALUES.get(key))) {
				continue;
			}
			if (key.equals(MAX_RETRIES)) {
				onlyForStatuses.add(name.toString());
			}
			else {
				ignored.add(name.toString());
			}
		}
		if (!ignored.isEmpty()) {
			logger.warn(
					"These properties have no effect, because Roster replaces Spring Cloud's retries: {}. "
							+ "Remove them, or set roster.discovery.failover.enabled=false",
					String.join(", ", ignored));
		}
		if (!onlyForStatuses.isEmpty()) {
			logger.info(
					"These properties apply only to retryable-status-codes, and have no effect on failed "
							+ "connections: {}. For those, set roster.discovery.failover.max-attempts",
					String.join(", ", onlyForStatuses));
		}
	}

	private static Set<ConfigurationPropertyName> retryProperties(Environment environment) {
		ConfigurationPropertyName root = ConfigurationPropertyName.of("spring.cloud.loadbalancer");
		Set<ConfigurationPropertyName> names = new HashSet<>();
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			if (source instanceof IterableConfigurationPropertySource iterable) {
				iterable.filter(root::isAncestorOf).forEach(names::add);
			}
		}
		names.removeIf((name) -> !withoutDashes(name).matches(PREFIX + ".+"));
		return names;
	}

	private static String withoutDashes(ConfigurationPropertyName name) {
		StringJoiner elements = new StringJoiner(".");
		for (int i = 0; i < name.getNumberOfElements(); i++) {
			elements.add(name.getElement(i, Form.UNIFORM));
		}
		return elements.toString();
	}

}
