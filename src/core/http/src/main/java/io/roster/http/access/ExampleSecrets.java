package io.roster.http.access;

import java.util.Set;
import java.util.regex.Pattern;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Fails the startup if a secret still has an example value of the packages or the manual.
 * The check runs before any bean is created, so that no port opens, and no znode gets an
 * ACL with the example.
 */
final class ExampleSecrets implements EnvironmentPostProcessor {

	private static final Set<String> EXAMPLES = Set.of("PASSWORD", "ANOTHER-PASSWORD", "LONG-RANDOM-PASSWORD",
			"ANOTHER-LONG-RANDOM-PASSWORD", "SECRET", "API-KEY", "CLIENT-KEY");

	private static final Pattern SECRET_NAME = Pattern
		.compile("(roster|spring\\.security)\\..*(password|secret|token)");

	/** The server needs an old password here to replace it in the existing ACLs. */
	private static final ConfigurationPropertyName OLD_USERS = ConfigurationPropertyName
		.of("roster.zookeeper.additional");

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		Binder binder = Binder.get(environment);
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			if (source instanceof IterableConfigurationPropertySource names) {
				names.stream()
					.filter(ExampleSecrets::isChecked)
					.forEach((name) -> rejectExample(name.toString(), binder));
			}
		}
	}

	private static boolean isChecked(ConfigurationPropertyName name) {
		return SECRET_NAME.matcher(name.toString()).matches() && !OLD_USERS.isAncestorOf(name);
	}

	private static void rejectExample(String property, Binder binder) {
		String value = binder.bind(property, String.class).orElseGet(() -> "").strip();
		if (!EXAMPLES.contains(value)) {
			return;
		}
		String action = "Replace it with the real secret. To make a new one, run: openssl rand -hex 32.";
		if (property.startsWith("roster.zookeeper.")) {
			action += " If Roster has already run with the example, keep that user in roster.zookeeper.additional "
					+ "until the ACLs have the new password. See 'Add or replace ZooKeeper users' in the manual.";
		}
		throw new FailureAnalyzedException(
				"%s is still the example %s, which everybody knows.".formatted(property, value), action);
	}

}
