package io.roster.discovery.spring;

import java.util.stream.Stream;

import io.roster.discovery.spring.RosterDiscoveryProperties.InstanceLayout;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if both {@code roster.discovery.curator-layout} and
 * {@code roster.discovery.follow} are enabled, as they are by default, or if
 * {@code roster.discovery.layout} is {@code by-service}. In these cases the application
 * reads Curator's layout, or may register only there.
 */
final class OnCuratorLayout implements Condition {

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		// Use the binder, because booleans and enum values have several spellings.
		Binder binder = Binder.get(context.getEnvironment());
		boolean readsCuratorLayout = Stream.of("roster.discovery.curator-layout", "roster.discovery.follow")
			.allMatch((name) -> binder.bind(name, Boolean.class).orElseGet(() -> true));
		InstanceLayout ownLayout = binder.bind("roster.discovery.layout", InstanceLayout.class).orElse(null);
		return readsCuratorLayout || ownLayout == InstanceLayout.BY_SERVICE;
	}

}
