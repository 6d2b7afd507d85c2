package io.roster.registry.ensemble.embedded;

import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/**
 * A condition that matches if no ZooKeeper connect string is configured. Spring Cloud
 * ZooKeeper's default, {@code localhost:2181}, is ignored, because the user has not
 * chosen the server that may be running there.
 */
class OnNoConnectString implements Condition {

	private static final String PROPERTY = "spring.cloud.zookeeper.connect-string";

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		return isEmbedded(context.getEnvironment());
	}

	/**
	 * Returns whether this process runs an embedded member, which is the case if the
	 * connect string is missing or blank.
	 */
	static boolean isEmbedded(Environment environment) {
		return !StringUtils.hasText(environment.getProperty(PROPERTY));
	}

}
