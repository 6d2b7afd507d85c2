package io.roster.discovery.spring;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggerConfiguration.ConfigurationScope;
import org.springframework.boot.logging.LoggerConfiguration.LevelConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Sets default log levels for ZooKeeper's client, which logs a stack trace for each
 * attempt to connect. Roster logs the loss of a connection once.
 * <p>
 * A level that the application has set for a logger or one of its packages wins. Default
 * properties cannot do this, because they override the application's logging file.
 * <p>
 * With a bootstrap context, Spring Cloud resets the logging during the start and during
 * each refresh. So the defaults are set again after both.
 */
final class ZooKeeperLogLevels implements SmartApplicationListener {

	private static final Map<String, LogLevel> DEFAULTS = Map.ofEntries(
			Map.entry("org.apache.zookeeper", LogLevel.ERROR),
			Map.entry("org.apache.zookeeper.client.StaticHostProvider", LogLevel.OFF),
			Map.entry("org.apache.zookeeper.client.HostConnectionManager", LogLevel.OFF),
			Map.entry("org.apache.zookeeper.ClientCnxnSocketNetty", LogLevel.OFF),
			Map.entry("org.apache.curator.retry.ExponentialBackoffRetry", LogLevel.ERROR));

	@Override
	public int getOrder() {
		return LoggingApplicationListener.DEFAULT_ORDER + 1;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return SpringApplicationEvent.class.isAssignableFrom(type) || type == EnvironmentChangeEvent.class;
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
			setDefaults(prepared.getSpringApplication().getClassLoader(), prepared.getEnvironment());
		}
		else if (event instanceof ApplicationContextInitializedEvent initialized) {
			setDefaults(initialized.getSpringApplication().getClassLoader(),
					initialized.getApplicationContext().getEnvironment());
		}
		else if (event instanceof EnvironmentChangeEvent && event.getSource() instanceof ApplicationContext context) {
			// A pushed change has another source, and resets no logging.
			setDefaults(ZooKeeperLogLevels.class.getClassLoader(), context.getEnvironment());
		}
	}

	private static void setDefaults(ClassLoader classLoader, Environment environment) {
		LoggingSystem logging = LoggingSystem.get(classLoader);
		LevelConfiguration root = configuredLevel(logging, LoggingSystem.ROOT_LOGGER_NAME);
		if (root != null && root.getName().equals(LogLevel.OFF.name())) {
			return;
		}
		// Filter before setting any level, so that a default is not mistaken for the
		// configured parent of another logger.
		Map<String, LogLevel> levels = new HashMap<>(DEFAULTS);
		Set<String> grouped = groupedLoggers(environment);
		levels.keySet().removeIf((logger) -> isConfigured(logging, grouped, logger));
		levels.forEach(logging::setLogLevel);
	}

	/** Spring Cloud's reset drops the levels of groups. */
	private static Set<String> groupedLoggers(Environment environment) {
		Set<String> loggers = new HashSet<>();
		Binder.get(environment)
			.bind("logging.group", Bindable.mapOf(String.class, String[].class))
			.ifBound((groups) -> groups.forEach((group, members) -> {
				if (environment.containsProperty("logging.level." + group)) {
					loggers.addAll(List.of(members));
				}
			}));
		return loggers;
	}

	private static boolean isConfigured(LoggingSystem logging, Set<String> grouped, String logger) {
		for (String name = logger; !name.isEmpty(); name = ClassUtils.getPackageName(name)) {
			if (grouped.contains(name) || configuredLevel(logging, name) != null) {
				return true;
			}
		}
		return false;
	}

	private static @Nullable LevelConfiguration configuredLevel(LoggingSystem logging, String logger) {
		LoggerConfiguration configuration = logging.getLoggerConfiguration(logger);
		return (configuration != null) ? configuration.getLevelConfiguration(ConfigurationScope.DIRECT) : null;
	}

}
