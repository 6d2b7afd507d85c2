package io.roster.locks.spring;

import java.lang.reflect.Method;
import java.util.Set;

import io.roster.locks.client.LockClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.support.ResourcePropertySource;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/**
 * A {@link BeanPostProcessor} that puts every {@link LockClient} into standby mode in a
 * Spring test that has not chosen its lock service. The address then comes from the
 * application's configuration, and the test would take the leadership and the scheduled
 * tasks away from real instances. A task that the test calls directly still runs.
 */
final class TestStandby implements BeanPostProcessor, SmartInitializingSingleton {

	private static final Logger log = LoggerFactory.getLogger(TestStandby.class);

	private static final String LEAD_IN_TESTS_PROPERTY = "roster.locks.client.lead-in-tests";

	private static final ConfigurationPropertyName URLS = ConfigurationPropertyName.of("roster.locks.client.urls");

	/** Every Spring Boot test has this property source. */
	private static final String INLINED_PROPERTIES = "Inlined Test Properties";

	/**
	 * The sources of a test's {@code properties}, its {@code @DynamicPropertySource},
	 * {@code TestPropertyValues} and its {@code args}.
	 */
	private static final Set<String> TEST_SOURCES = Set.of(INLINED_PROPERTIES, "Dynamic Test Properties", "test",
			"commandLineArgs");

	private final ConfigurableEnvironment environment;

	private final ListableBeanFactory beans;

	TestStandby(ConfigurableEnvironment environment, ListableBeanFactory beans) {
		this.environment = environment;
		this.beans = beans;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (bean instanceof LockClient client && requiresStandby() && !client.isStandingBy()) {
			client.standBy(TestStandby::isCalledByScheduler);
		}
		return bean;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (requiresStandby() && hasClient() && (hasElections() || hasTasks())) {
			log.info(
					"This test may share its lock service with real instances, so it does not lead, and the "
							+ "scheduler skips locked tasks. To change this, use @EmbeddedRoster or set {}=true",
					LEAD_IN_TESTS_PROPERTY);
		}
	}

	private boolean requiresStandby() {
		return this.environment.getPropertySources().contains(INLINED_PROPERTIES) && !isEnabled("roster.test.embedded")
				&& !isEnabled(LEAD_IN_TESTS_PROPERTY) && !testSetsAddress();
	}

	private boolean isEnabled(String property) {
		return this.environment.getProperty(property, Boolean.class, false);
	}

	private boolean testSetsAddress() {
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			if (source.getConfigurationProperty(URLS) != null
					|| source.getConfigurationProperty(URLS.append("[0]")) != null) {
				return source.getUnderlyingSource() instanceof PropertySource<?> origin && belongsToTest(origin);
			}
		}
		return false;
	}

	/**
	 * A file of {@code @TestPropertySource} precedes the system properties, and a file of
	 * the application's {@code @PropertySource} follows them.
	 */
	private boolean belongsToTest(PropertySource<?> source) {
		if (source instanceof ResourcePropertySource) {
			MutablePropertySources sources = this.environment.getPropertySources();
			return sources.precedenceOf(source) < sources.precedenceOf(PropertySource.named("systemProperties"));
		}
		return TEST_SOURCES.contains(source.getName());
	}

	private static boolean isCalledByScheduler() {
		return StackWalker.getInstance()
			.walk((frames) -> frames
				.anyMatch((frame) -> frame.getClassName().startsWith("org.springframework.scheduling.")));
	}

	private boolean hasClient() {
		return this.beans.getBeanNamesForType(LockClient.class, true, false).length > 0;
	}

	private boolean hasElections() {
		return this.beans.getBeanProvider(LeaderElections.class)
			.stream()
			.anyMatch((elections) -> !elections.locks().isEmpty());
	}

	private boolean hasTasks() {
		if (!this.beans.containsBean(TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME)) {
			return false;
		}
		return BeanMethods.annotatedWith(WithLock.class.getName(), this.beans).stream().anyMatch(TestStandby::isTask)
				|| this.beans.getBeanProvider(ShedLockNameCheck.class).stream().anyMatch(ShedLockNameCheck::hasTasks);
	}

	/** A method that skips if its lock is busy also stands by when a task calls it. */
	private static boolean isTask(Method method) {
		return BeanMethods.annotationOf(method, Scheduled.class.getName()).isPresent()
				|| BeanMethods.annotationOf(method, WithLock.class.getName())
					.getEnum("ifBusy", WithLock.IfBusy.class) == WithLock.IfBusy.SKIP;
	}

}
