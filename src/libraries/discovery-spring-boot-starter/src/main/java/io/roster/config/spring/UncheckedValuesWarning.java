package io.roster.config.spring;

import java.time.Duration;

import io.roster.config.spring.report.ReportPublisher;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Warns if an application gets its stored values from Spring Cloud's bootstrap context,
 * and has no import of its own. Spring Cloud then applies each change without a check.
 * <p>
 * An import in {@code bootstrap.yml} reaches the application only as a default value of
 * {@code spring.config.import}. Any other value of that property hides it. Spring Cloud
 * passes on no default values to a child context, nor from a file whose property source
 * is wrapped, as by jasypt.
 */
final class UncheckedValuesWarning implements SpringApplicationRunListener {

	/** Spring Cloud's watcher of the znodes that a bootstrap context has located. */
	private static final String WATCHER_BEAN = "propertySourceLocatorConfigWatcher";

	private static final Logger log = LoggerFactory.getLogger(UncheckedValuesWarning.class);

	@Override
	public void started(ConfigurableApplicationContext context, @Nullable Duration timeTaken) {
		if (context.containsLocalBean(WATCHER_BEAN) && !context.containsLocalBean(ReportPublisher.BEAN_NAME)) {
			log.warn("The values in ZooKeeper are not checked, so a bad value can break this application. "
					+ "They come from Spring Cloud's bootstrap context, and the application has not inherited an "
					+ "import from bootstrap.yml. To have them checked, remove spring-cloud-starter-bootstrap, move "
					+ "the content of bootstrap.yml to application.yml, and list zookeeper: in "
					+ "spring.config.import");
			ReportPublisher.markParentsUnchecked(context);
		}
	}

}
