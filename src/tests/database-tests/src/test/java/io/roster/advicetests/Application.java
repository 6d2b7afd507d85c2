package io.roster.advicetests;

import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;

import javax.sql.DataSource;

import io.micrometer.core.aop.CountedAspect;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.aop.ObservedAspect;
import io.r2dbc.h2.H2ConnectionConfiguration;
import io.r2dbc.h2.H2ConnectionFactory;
import io.r2dbc.spi.ConnectionFactory;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.annotation.Before;

import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.NameMatchMethodPointcut;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.security.authorization.method.AuthorizationInterceptorsOrder;
import org.springframework.security.authorization.method.AuthorizationManagerBeforeMethodInterceptor;
import org.springframework.security.authorization.method.AuthorizationManagerBeforeReactiveMethodInterceptor;
import org.springframework.test.context.support.TestPropertySourceUtils;

/** An application with each kind of {@link Advice}, in the default order. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(exclude = { HibernateJpaAutoConfiguration.class, DataJpaRepositoriesAutoConfiguration.class })
@EnableAsync
@EnableCaching
@EnableResilientMethods
@Import({ Application.Aspects.class, BeforeMethods.class, AroundMethods.class, TransactionalMethods.class,
		AsyncMethods.class, RetryableMethods.class, LimitedMethods.class, CacheableMethods.class, ObservedMethods.class,
		CountedMethods.class, AuthorizedMethods.class, ValidatedMethods.class })
class Application {

	private final String database = "mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

	static ConfigurableApplicationContext run(String... properties) {
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertySourceUtils.addInlinedPropertiesToEnvironment(environment, properties);
		return new SpringApplicationBuilder(Application.class).environment(environment)
			.properties("spring.main.banner-mode=off")
			.run();
	}

	@Bean
	DataSource dataSource() {
		DataSource dataSource = new DriverManagerDataSource("jdbc:h2:" + this.database, "sa", "");
		new JdbcTemplate(dataSource).execute("create table entry (text varchar)");
		return dataSource;
	}

	@Bean
	JdbcTransactionManager jdbc(DataSource dataSource) {
		return new JdbcTransactionManager(dataSource);
	}

	@Bean
	ConnectionFactory connections() {
		return new H2ConnectionFactory(
				H2ConnectionConfiguration.builder().url(this.database).username("sa").password("").build());
	}

	@Bean
	R2dbcTransactionManager r2dbc(ConnectionFactory connections) {
		return new R2dbcTransactionManager(connections);
	}

	@Bean
	DatabaseClient databaseClient(ConnectionFactory connections) {
		return DatabaseClient.create(connections);
	}

	@Bean
	CacheManager caches() {
		return new ConcurrentMapCacheManager();
	}

	@Bean
	MeterRegistry meters() {
		return new SimpleMeterRegistry();
	}

	@Bean
	ObservationRegistry observations(MeterRegistry meters) {
		ObservationRegistry observations = ObservationRegistry.create();
		observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
		return observations;
	}

	@Bean
	ObservedAspect observedAspect(ObservationRegistry observations) {
		return new ObservedAspect(observations);
	}

	@Bean
	CountedAspect countedAspect(MeterRegistry meters) {
		return new CountedAspect(meters);
	}

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static Advisor blockingAuthorization() {
		return restrict(AuthorizationManagerBeforeMethodInterceptor.preAuthorize(), "plain", "future");
	}

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static Advisor reactiveAuthorization() {
		return restrict(AuthorizationManagerBeforeReactiveMethodInterceptor.preAuthorize(), "mono", "flux",
				"suspending");
	}

	/**
	 * {@code @EnableMethodSecurity} and {@code @EnableReactiveMethodSecurity} each apply
	 * their interceptor to all methods, so one application cannot have both.
	 */
	private static Advisor restrict(PointcutAdvisor security, String... methodNames) {
		NameMatchMethodPointcut names = new NameMatchMethodPointcut();
		names.setMappedNames(methodNames);
		DefaultPointcutAdvisor advisor = new DefaultPointcutAdvisor(
				new ComposablePointcut(security.getPointcut()).intersection(names.getMethodMatcher()),
				security.getAdvice());
		advisor.setOrder(AuthorizationInterceptorsOrder.PRE_AUTHORIZE.getOrder());
		return advisor;
	}

	@Aspect
	static class Aspects {

		final Queue<String> events = new ConcurrentLinkedQueue<>();

		@Before("@annotation(io.roster.advicetests.Announced) && args(name, ..)")
		void announce(String name) {
			this.events.add("announced " + name);
		}

		@Around("@annotation(audited)")
		Object audit(ProceedingJoinPoint call, Audited audited) throws Throwable {
			this.events.add("entered " + audited.value());
			Object result = call.proceed();
			this.events.add("left " + audited.value());
			return result;
		}

	}

}
