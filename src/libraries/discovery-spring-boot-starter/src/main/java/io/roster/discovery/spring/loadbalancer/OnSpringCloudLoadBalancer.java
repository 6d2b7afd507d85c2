package io.roster.discovery.spring.loadbalancer;

import java.util.Objects;

import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches unless the application has switched off Spring Cloud LoadBalancer, or has
 * excluded one of its auto-configurations.
 */
final class OnSpringCloudLoadBalancer implements Condition {

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		String enabled = context.getEnvironment().getProperty("spring.cloud.loadbalancer.enabled", "true");
		boolean excluded = ConditionEvaluationReport.get(Objects.requireNonNull(context.getBeanFactory()))
			.getExclusions()
			.stream()
			.anyMatch((name) -> name.startsWith("org.springframework.cloud.loadbalancer."));
		return Boolean.parseBoolean(enabled) && !excluded;
	}

}
