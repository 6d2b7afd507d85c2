package io.roster.discovery.spring.config;

import java.util.List;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.env.Environment;

/** The properties {@code logging.level.*}, which no bean has. */
final class LogLevels {

	private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("logging.level");

	private LogLevels() {
	}

	static PropertyReader use(Environment environment) {
		return new PropertyReader("the logging", PREFIX::isAncestorOf, PropertyReader.Kind.LIVE,
				(changes) -> Binder.get(environment).bind(PREFIX, Bindable.mapOf(String.class, LogLevel.class)));
	}

	/** Spring Cloud then sets the levels that remain, and forgets no deleted one. */
	static void forgetDeleted(List<Change> changes, LoggingSystem logging) {
		for (Change change : changes) {
			if (change.after() == null && PREFIX.isAncestorOf(change.key().name())) {
				String logger = change.key()
					.property()
					.substring(PREFIX.toString().length())
					.replaceAll("^[.\\[]+|]$", "");
				boolean root = logger.equalsIgnoreCase(LoggingSystem.ROOT_LOGGER_NAME);
				logging.setLogLevel(root ? null : logger, root ? LogLevel.INFO : null);
			}
		}
	}

}
