package io.roster.locks.spring;

import java.util.function.ToDoubleFunction;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.roster.locks.client.LockClient;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * {@link AutoConfiguration Auto-configuration} for {@link LeaderElections}: one election
 * for each name in {@code roster.locks.leader-election.locks}.
 */
@AutoConfiguration(after = LockClientAutoConfiguration.class)
@ConditionalOnBean(LockClient.class)
@EnableConfigurationProperties(LeaderElectionProperties.class)
public final class LeaderElectionAutoConfiguration {

	/**
	 * Creates the elections with the configured names and TTL, without starting them.
	 * Their events reach all application listeners, even if one of them fails.
	 */
	@Bean
	@ConditionalOnMissingBean
	LeaderElections rosterLeaderElections(LockClient client, LeaderElectionProperties properties,
			ApplicationContext context) {
		return new LeaderElections(client, properties.locks(), properties.ttl(),
				new LockEventPublisher(context)::publish);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class MetricsConfiguration {

		/**
		 * Creates a binder that registers a gauge for each election, with the value 1
		 * while this process is the leader and 0 otherwise.
		 */
		@Bean
		MeterBinder rosterLeaderElectionMetrics(LeaderElections elections) {
			return (registry) -> {
				for (String lock : elections.locks()) {
					ToDoubleFunction<LeaderElections> leaderFlag = (source) -> source.isLeader(lock) ? 1 : 0;
					Gauge.builder("roster.locks.client.leader", elections, leaderFlag)
						.description("1 while this process is the leader, otherwise 0")
						.tag("lock", lock)
						.register(registry);
				}
			};
		}

	}

}
