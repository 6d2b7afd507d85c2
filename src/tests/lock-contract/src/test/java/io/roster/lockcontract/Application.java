package io.roster.lockcontract;

import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableAsync;

/** A Spring Boot application with Roster's auto-configuration and a {@link Work} bean. */
@EnableAutoConfiguration
final class Application {

	/** A hundred simultaneous starts would delay the renewals of running applications. */
	private static final Lock STARTING = new ReentrantLock();

	static ConfigurableApplicationContext start(Settings settings, List<Class<?>> beans, String... properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("spring.application.name=billing", "lock=" + settings.lock(),
					"roster.locks.client.urls=" + settings.lockService(), "roster.locks.client.ttl=" + Settings.TTL,
					"roster.locks.client.wait=" + Settings.BOUND)
			.and(properties)
			.applyTo(context);
		context.registerBean(Settings.class, () -> settings);
		context.registerBean(Credentials.class, settings::credentials);
		context.register(Application.class, Work.class);
		beans.forEach(context::register);
		STARTING.lock();
		try {
			context.refresh();
		}
		finally {
			STARTING.unlock();
		}
		return context;
	}

	/** Makes {@code zookeeper} the default kind of the lock registry. */
	static class WithZooKeeper {

		@Bean(initMethod = "start")
		CuratorFramework curator(Settings settings) {
			return CuratorFrameworkFactory.builder()
				.connectString(settings.zooKeeper())
				// Curator would otherwise learn the member's address, and bypass the
				// proxy.
				.ensembleTracker(false)
				.sessionTimeoutMs((int) Settings.TTL.toMillis())
				.retryPolicy(new ExponentialBackoffRetry(50, 10, 500))
				.build();
		}

	}

	@EnableAsync
	static class WithAsync {

	}

	static class WithTransactions {

		@Bean
		JdbcTransactionManager transactionManager() {
			return new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
		}

	}

}
