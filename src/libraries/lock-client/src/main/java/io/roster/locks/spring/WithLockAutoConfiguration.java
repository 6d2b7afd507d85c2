package io.roster.locks.spring;

import io.roster.locks.client.LockClient;
import io.roster.locks.spring.persistence.RepositoryPostProcessor;
import io.roster.locks.spring.withlock.LockInterceptor;
import io.roster.locks.spring.withlock.RunningCalls;
import io.roster.locks.spring.withlock.TransactionManagerPostProcessor;
import io.roster.locks.spring.withlock.WithLockPostProcessor;
import io.roster.locks.spring.withlock.WithLockUsage;
import io.roster.locks.spring.withlock.method.LockAnnotation;
import io.roster.locks.spring.withlock.task.LockedTasks;
import org.hibernate.Version;

import org.springframework.aop.config.AopConfigUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * {@link AutoConfiguration Auto-configuration} for {@link WithLock}. This configuration
 * is deliberately unconditional: without a {@link LockClient}, an annotated method fails
 * rather than running without its lock.
 */
@AutoConfiguration
@Import(WithLockAutoConfiguration.Proxies.class)
public final class WithLockAutoConfiguration {

	/**
	 * Creates the advisor that applies the {@link LockInterceptor} to {@link WithLock}
	 * methods. Its order places it inside method security and outside transactions.
	 */
	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static DefaultPointcutAdvisor rosterWithLockAdvisor(BeanFactory beans, Environment environment) {
		LockAnnotation annotation = new LockAnnotation(WithLock.class, beans, environment);
		DefaultPointcutAdvisor advisor = annotation.createAdvisor(new LockInterceptor(annotation));
		// Run inside the method security advice and outside the transaction advice.
		advisor.setOrder(Ordered.LOWEST_PRECEDENCE - 1);
		return advisor;
	}

	/**
	 * Creates the bean that tracks whether the application has any {@link WithLock}
	 * method.
	 */
	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static WithLockUsage rosterWithLockUsage(ConfigurableListableBeanFactory beans) {
		return new WithLockUsage(beans);
	}

	/**
	 * Creates the post-processor that validates {@link WithLock} methods and makes
	 * transactions retain their locks.
	 */
	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static WithLockPostProcessor rosterWithLockPostProcessor(BeanFactory beans, Environment environment,
			WithLockUsage usage) {
		return new WithLockPostProcessor(new LockAnnotation(WithLock.class, beans, environment), usage,
				checksEntities(environment));
	}

	private static boolean checksEntities(Environment environment) {
		return environment.getProperty(EntityCheckProperties.PREFIX + ".enabled", Boolean.class, true);
	}

	/**
	 * Creates the registry of scheduled {@link WithLock} methods.
	 */
	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static LockedTasks rosterWithLockTasks(ConfigurableListableBeanFactory beans, Environment environment) {
		return new LockedTasks(new LockAnnotation(WithLock.class, beans, environment), beans);
	}

	/**
	 * Creates the post-processor that puts lock clients into standby mode in a lane. The
	 * bean is declared in this unconditional configuration because it also applies to a
	 * client that the application defines itself.
	 */
	@Bean
	static LaneStandby rosterLaneStandby(Environment environment) {
		return new LaneStandby(environment);
	}

	/**
	 * Creates the post-processor that puts lock clients into standby mode in a test.
	 */
	@Bean
	static TestStandby rosterTestStandby(ConfigurableEnvironment environment, ConfigurableListableBeanFactory beans) {
		return new TestStandby(environment, beans);
	}

	/**
	 * Creates the tracker of running locked calls on first use.
	 */
	@Bean
	@Lazy
	RunningCalls rosterWithLockCalls(LockClient client) {
		return new RunningCalls(client);
	}

	/**
	 * Creates the listener that keeps the lock client open on shutdown until all
	 * executors have been destroyed.
	 */
	@Bean
	LockClientStopOrder rosterLockClientStopOrder(ConfigurableApplicationContext context, WithLockUsage usage) {
		LockClientStopOrder stopOrder = new LockClientStopOrder(context, usage);
		stopOrder.listen();
		return stopOrder;
	}

	/**
	 * Creates the post-processor that makes transaction managers report the start and the
	 * commit of their transactions, once the application is known to have a
	 * {@link WithLock} method.
	 */
	@Bean
	@ConditionalOnClass(name = "org.springframework.transaction.TransactionExecutionListener")
	static BeanPostProcessor rosterWithLockTransactionManagerPostProcessor(WithLockUsage usage) {
		return new TransactionManagerPostProcessor(usage);
	}

	/**
	 * Creates the post-processor that checks the results of Spring Data repositories for
	 * outdated entities, once the application is known to have a {@link WithLock} method.
	 */
	@Bean
	@ConditionalOnClass(name = { "org.hibernate.Session", "org.springframework.data.jpa.repository.JpaRepository" })
	static BeanPostProcessor rosterWithLockRepositoryPostProcessor(WithLockUsage usage, Environment environment) {
		return new RepositoryPostProcessor((addAdvice) -> {
			if (checksEntities(environment)) {
				usage.whenFound(addAdvice);
			}
		});
	}

	/**
	 * Creates the startup check for a version of Hibernate that cannot check entities.
	 */
	@Bean
	@ConditionalOnClass(name = { "org.hibernate.Session", "org.springframework.orm.jpa.EntityManagerHolder" })
	static SmartInitializingSingleton rosterWithLockHibernateVersionCheck(ConfigurableListableBeanFactory beans,
			Environment environment) {
		return () -> {
			if (checksEntities(environment)) {
				HibernateVersionCheck.check(Version.getVersionString(), beans);
			}
		};
	}

	/**
	 * Registers the auto-proxy creator, so that {@link WithLock} also works with
	 * {@code spring.aop.auto=false}, as transactions do.
	 */
	static final class Proxies implements ImportBeanDefinitionRegistrar {

		@Override
		public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
			AopConfigUtils.registerAutoProxyCreatorIfNecessary(registry);
		}

	}

}
