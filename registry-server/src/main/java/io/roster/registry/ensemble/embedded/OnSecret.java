package io.roster.registry.ensemble.embedded;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * A condition that matches if the shared TLS secret is set. An empty secret also matches
 * and is rejected later, so that a missing variable cannot disable TLS.
 */
class OnSecret implements Condition {

	static boolean isSet(Environment environment) {
		return Binder.get(environment).bind(SecretProperties.SECRET, Bindable.listOf(String.class)).isBound();
	}

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		return isSet(context.getEnvironment());
	}

}
