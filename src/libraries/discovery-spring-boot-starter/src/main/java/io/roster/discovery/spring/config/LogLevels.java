package io.roster.discovery.spring.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/** The properties {@code logging.level.*}, which no bean has. */
final class LogLevels {

	static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("logging.level");

	private LogLevels() {
	}

	static PropertyReader use(Environment environment) {
		return new PropertyReader("the logging", PREFIX::isAncestorOf, PropertyReader.Kind.LIVE,
				(changes) -> levels(environment));
	}

	private static Map<String, LogLevel> levels(Environment environment) {
		return Binder.get(environment).bind(PREFIX, Bindable.mapOf(String.class, LogLevel.class)).orElseGet(Map::of);
	}

	/** Spring Cloud knows no groups, and forgets no deleted level. */
	static void apply(List<Change> changes, ApplicationContext context) {
		if (changes.stream().flatMap((change) -> change.names().stream()).noneMatch(PREFIX.getParent()::isAncestorOf)) {
			return;
		}
		changes.stream()
			.filter((change) -> change.after() == null && PREFIX.isAncestorOf(change.key().name()))
			.map((change) -> change.key().property().substring(PREFIX.toString().length()))
			.forEach((name) -> set(name.replaceAll("^[.\\[]+|]$", ""), null, context));
		Binder.get(context.getEnvironment())
			.bind("logging.group", Bindable.mapOf(String.class, String[].class))
			.orElseGet(Map::of)
			.forEach((name, members) -> context.getBean(LoggerGroups.class).putAll(Map.of(name, List.of(members))));
		levels(context.getEnvironment()).forEach((name, level) -> set(name, level, context));
	}

	private static void set(String name, @Nullable LogLevel level, ApplicationContext context) {
		LoggingSystem logging = context.getBean(LoggingSystem.class);
		Optional.ofNullable(context.getBean(LoggerGroups.class).get(name))
			.ifPresent((group) -> group.configureLogLevel(level, logging::setLogLevel));
		boolean root = name.equalsIgnoreCase(LoggingSystem.ROOT_LOGGER_NAME);
		logging.setLogLevel(root ? null : name, (root && level == null) ? LogLevel.INFO : level);
	}

}
