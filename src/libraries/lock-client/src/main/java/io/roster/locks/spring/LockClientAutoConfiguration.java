package io.roster.locks.spring;

import java.net.InetAddress;
import java.net.UnknownHostException;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockClientBuilder;
import io.roster.locks.client.LostLock;
import io.roster.locks.client.TaskScope;
import io.roster.locks.client.task.RunRecord;
import io.roster.locks.spring.withlock.LockClientPostProcessor;
import io.roster.locks.spring.withlock.task.LockedTasks;
import io.roster.ssl.FollowedBundle;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} for the {@link LockClient}, its health
 * indicator and its metrics. Each lost lock is published as a {@link LostLock}
 * application event on the client's listener thread. The client is closed with the
 * application context, after the beans that use it.
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "roster.locks.client.enabled", matchIfMissing = true)
@EnableConfigurationProperties(LockClientProperties.class)
public final class LockClientAutoConfiguration {

	/**
	 * Creates the lock client from the properties, with the SSL bundle if one is named,
	 * and with {@code application@host:pid} as the owner if none is configured. Lost
	 * locks are published as application events. The customizers run last, so they can
	 * override the properties.
	 */
	@Bean(destroyMethod = "close")
	@ConditionalOnMissingBean
	LockClient rosterLockClient(LockClientProperties properties, Environment environment, ApplicationContext context,
			ObjectProvider<LockClientBuilderCustomizer> customizers, ObjectProvider<SslBundles> bundles) {
		String owner = properties.owner();
		AcquireOptions defaults = AcquireOptions.defaults()
			.withTtl(properties.ttl())
			.withMaxWait(properties.maxWait())
			.withOnDeadlock(properties.onDeadlock());
		LockClientBuilder builder = LockClient.builder().urls(properties.urls());
		if (owner == null) {
			owner = defaultOwner(environment);
		}
		if (!properties.renewed()) {
			defaults = defaults.withoutRenewal();
		}
		builder.owner(owner)
			.bearerToken(properties::token)
			.defaults(defaults)
			.taskScope(createTaskScope(properties, environment))
			.connectTimeout(properties.connectTimeout())
			.answerTimeout(properties.answerTimeout())
			.patience(properties.patience())
			.onLost(new LockEventPublisher(context)::publish);
		String bundle = properties.ssl().bundle();
		if (bundle != null && !bundle.isBlank()) {
			applySslBundle(builder, bundle, bundles.getObject());
		}
		for (LockClientBuilderCustomizer customizer : customizers.orderedStream().toList()) {
			customizer.customize(builder);
		}
		LockClient client = builder.build();
		RunRecord.nameInstance(client, new InstanceLookup(context)::find);
		return client;
	}

	@Bean
	@ConditionalOnClass(name = "org.springframework.transaction.TransactionExecutionListener")
	static BeanPostProcessor rosterLockClientPostProcessor() {
		return new LockClientPostProcessor();
	}

	private static TaskScope createTaskScope(LockClientProperties properties, Environment environment) {
		String application = environment.getProperty("spring.application.name", "");
		if (!properties.ownTasks()) {
			return TaskScope.shared(application.isBlank() ? null : application);
		}
		return application.isBlank() ? TaskScope.unnamed() : TaskScope.ownedBy(application);
	}

	private static void applySslBundle(LockClientBuilder builder, String name, SslBundles bundles) {
		FollowedBundle<SSLContext> contexts = FollowedBundle.of("roster.locks.client.ssl.bundle", name, bundles,
				SslBundle::createSslContext);
		builder.sslContext(contexts);
		SslOptions options = contexts.options();
		if (options.isSpecified()) {
			builder.sslParameters(new SSLParameters(options.getCiphers(), options.getEnabledProtocols()));
		}
	}

	private static String defaultOwner(Environment environment) {
		String application = environment.getProperty("spring.application.name", "application");
		return application + "@" + resolveHostName() + ":" + ProcessHandle.current().pid();
	}

	private static String resolveHostName() {
		try {
			return InetAddress.getLocalHost().getHostName();
		}
		catch (UnknownHostException _) {
			// The process id still distinguishes the owners.
			return "unknown-host";
		}
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class })
	static class HealthConfiguration {

		/**
		 * Creates the health indicator. The bean name has no {@code roster} prefix,
		 * because it determines the name of the health component.
		 */
		@Bean
		@ConditionalOnMissingBean(name = "lockClientHealthIndicator")
		@ConditionalOnEnabledHealthIndicator("lock-client")
		LockClientHealthIndicator lockClientHealthIndicator(LockClient client) {
			return new LockClientHealthIndicator(client);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class MetricsConfiguration {

		@Bean
		@ConditionalOnMissingBean
		LockClientMetrics rosterLockClientMetrics(ObjectProvider<LockClient> client,
				ObjectProvider<LockedTasks> tasks) {
			return new LockClientMetrics(client, tasks);
		}

	}

}
