package io.roster.registry.ensemble.embedded;

import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/**
 * Matches where nobody has said which ensemble to use. Spring Cloud ZooKeeper's own
 * default, localhost:2181, is not asked: whatever runs there was not chosen.
 */
class OnNoConnectString implements Condition {

	private static final String PROPERTY = "spring.cloud.zookeeper.connect-string";

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		return isEmbedded(context.getEnvironment());
	}

	static boolean isEmbedded(Environment environment) {
		return !StringUtils.hasText(environment.getProperty(PROPERTY));
	}

}
