package io.roster.discovery.spring.lane;

import io.github.resilience4j.bulkhead.BulkheadRegistry;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.circuitbreaker.internal.InMemoryCircuitBreakerRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.support.AopUtils;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.cloud.gateway.filter.factory.cache.keygenerator.CacheKeyGenerator;
import org.springframework.context.annotation.Bean;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;

import static org.assertj.core.api.Assertions.assertThat;

/** What lanes change in an application, and the switch that removes it. */
class LaneConfigurationTests {

	private final WebApplicationContextRunner disabled = new WebApplicationContextRunner()
		.withUserConfiguration(LaneConfiguration.class)
		.withPropertyValues("roster.lanes.enabled=false");

	@Test
	void withoutLanesOnlyTheCurrentLaneRemains() {
		this.disabled.run((context) -> {
			assertThat(context.getBeansOfType(Object.class).values())
				.filteredOn((bean) -> bean.getClass().getName().startsWith("io.roster"))
				.hasOnlyElementsOfTypes(LaneConfiguration.class, LaneProperties.class, CurrentLane.class);
			assertThat(context.getBean(CurrentLane.class).get()).isNull();
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "roster.lane=anna", "roster.lanes.gateway=true", "roster.lanes.allowed=anna" })
	void aSettingThatNeedsLanesFailsTheStart(String setting) {
		this.disabled.withPropertyValues(setting)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("roster.lanes.enabled=false"));
	}

	@Test
	void onlyBreakersAndBulkheadsGetProxiesWhichKeepTheDeclaredType() {
		new ApplicationContextRunner()
			.withUserConfiguration(LanePropagationConfiguration.Resilience4jConfiguration.class, Registries.class)
			.run((context) -> {
				assertThat(context.getBean("breakers")).matches(AopUtils::isAopProxy);
				assertThat(context.getBean("bulkheads")).matches(AopUtils::isAopProxy);
				assertThat(context.getBean("timeLimiters")).hasSameClassAs(TimeLimiterRegistry.ofDefaults());
				assertThat(context.getBean("byClass")).isInstanceOf(InMemoryCircuitBreakerRegistry.class);
			});
	}

	@Test
	void aKeyGeneratorOfTheApplicationKeepsItsClassAndSeparatesLanes() {
		new ApplicationContextRunner().withBean(CacheLanes.class).withBean(OwnKeys.class).run((context) -> {
			OwnKeys keys = context.getBean(OwnKeys.class);
			MockServerHttpRequest normal = MockServerHttpRequest.get("/").build();
			MockServerHttpRequest inLane = MockServerHttpRequest.get("/").header("baggage", "lane=anna").build();
			assertThat(keys.generateKey(normal)).isEqualTo(new OwnKeys().generateKey(normal))
				.isNotEqualTo(keys.generateKey(inLane));
			assertThat(keys.generateMetadataKey(MockServerWebExchange.from(inLane))).endsWith("@anna");
		});
	}

	static class OwnKeys extends CacheKeyGenerator {

	}

	static class Registries {

		@Bean
		CircuitBreakerRegistry breakers() {
			return CircuitBreakerRegistry.ofDefaults();
		}

		@Bean
		BulkheadRegistry bulkheads() {
			return BulkheadRegistry.ofDefaults();
		}

		@Bean
		TimeLimiterRegistry timeLimiters() {
			return TimeLimiterRegistry.ofDefaults();
		}

		@Bean
		InMemoryCircuitBreakerRegistry byClass() {
			return new InMemoryCircuitBreakerRegistry();
		}

	}

}
