package io.roster.config.spring.startup;

import java.util.Comparator;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.values.StoredValues;
import io.roster.config.spring.values.ValueAddress;
import org.apache.curator.utils.ZKPaths;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.StringUtils;

/**
 * Logs the commands that revert the most recently changed values when the application
 * fails to start, because one of these values may be the cause. If the JVM cannot load or
 * link a class, only a value that names this class counts.
 */
final class FailedStart implements SpringApplicationRunListener {

	private static final int MAX_LOGGED_VALUES = 5;

	private Supplier<StoredValues> stored = () -> StoredValues.NONE;

	@Override
	public void starting(ConfigurableBootstrapContext bootstrap) {
		this.stored = () -> {
			ConfigState config = bootstrap.getOrElse(ConfigState.class, null);
			return (config != null) ? config.stored() : StoredValues.NONE;
		};
	}

	@Override
	public void failed(@Nullable ConfigurableApplicationContext context, Throwable failure) {
		if (context != null && isCausedByBootstrap(context, failure)) {
			return;
		}
		String newest = this.stored.get()
			.values()
			.entrySet()
			.stream()
			.filter((entry) -> canCause(entry.getValue(), failure))
			.sorted(Comparator.comparingLong((value) -> -value.getValue().zxid()))
			.limit(MAX_LOGGED_VALUES)
			.map((entry) -> formatRevertLine(entry.getKey(), entry.getValue()))
			.collect(Collectors.joining());
		if (!newest.isEmpty()) {
			LoggerFactory.getLogger(FailedStart.class)
				.warn("The start has failed. If a value in ZooKeeper is the cause, revert it. "
						+ "These are the most recent changes (use unset instead of revert if a value has no earlier version):{}",
						newest);
		}
	}

	private static boolean canCause(StoredValues.StoredValue value, Throwable failure) {
		Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
		if (cause instanceof ClassNotFoundException) {
			String className = cause.getMessage();
			return StringUtils.hasText(className) && value.text().contains(className);
		}
		return !(cause instanceof LinkageError);
	}

	private static boolean isCausedByBootstrap(ConfigurableApplicationContext context, Throwable failure) {
		return new BootstrapFailureAnalyzer(context.getBeanFactory(), context.getEnvironment())
			.analyze(failure) != null;
	}

	private static String formatRevertLine(ValueAddress key, StoredValues.StoredValue value) {
		String contextName = ZKPaths.getNodeFromPath(key.context());
		return "%n    %s  roster config revert %s %s".formatted(value.time(), quoteForShell(contextName),
				quoteForShell(key.property()));
	}

	private static String quoteForShell(String text) {
		if (text.matches("[\\w.,-]+")) {
			return text;
		}
		return "'" + text.replace("'", "'\\''") + "'";
	}

}
