package io.roster.config.spring;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.apache.curator.utils.ZKPaths;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Logs the commands that revert the most recently changed values when the application
 * fails to start, because one of these values may be the cause.
 */
final class FailedStart implements SpringApplicationRunListener {

	private static final int NEWEST = 5;

	private Supplier<StoredValues> stored = () -> StoredValues.NONE;

	/**
	 * Keeps access to the bootstrap context, to look up the stored values after a
	 * failure.
	 */
	@Override
	public void starting(ConfigurableBootstrapContext bootstrap) {
		this.stored = () -> Optional.ofNullable(bootstrap.getOrElse(ImportedConfig.class, null))
			.map(ImportedConfig::stored)
			.orElse(StoredValues.NONE);
	}

	@Override
	public void failed(@Nullable ConfigurableApplicationContext context, Throwable failure) {
		String newest = this.stored.get()
			.values()
			.entrySet()
			.stream()
			.sorted(Comparator.comparingLong((value) -> -value.getValue().zxid()))
			.limit(NEWEST)
			.map((value) -> "%n    %s  roster config revert %s %s".formatted(value.getValue().time(),
					word(ZKPaths.getNodeFromPath(value.getKey().context())), word(value.getKey().property())))
			.collect(Collectors.joining());
		if (!newest.isEmpty()) {
			LoggerFactory.getLogger(FailedStart.class)
				.warn("The start has failed. If a value in ZooKeeper is the cause, take it back. These are the newest; for a first version, write unset in place of revert:{}",
						newest);
		}
	}

	/**
	 * Quotes the text if necessary, so that a shell treats it as one argument.
	 */
	private static String word(String text) {
		return text.matches("[\\w.,-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
	}

}
