package io.roster.discovery.spring;

import java.util.stream.Stream;

import io.roster.discovery.spring.RosterDiscoveryProperties.InstanceLayout;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if the application reads Curator's layout, or registers only there.
 */
final class OnCuratorLayout implements Condition {

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		Environment environment = context.getEnvironment();
		boolean readsCuratorLayout = Stream.of("roster.discovery.curator-layout", "roster.discovery.follow")
			.map(environment::getProperty)
			.noneMatch("false"::equalsIgnoreCase);
		// Use the binder, because an enum value can be spelled in several ways.
		InstanceLayout ownLayout = Binder.get(environment)
			.bind("roster.discovery.layout", InstanceLayout.class)
			.orElse(null);
		return readsCuratorLayout || ownLayout == InstanceLayout.BY_SERVICE;
	}

}
