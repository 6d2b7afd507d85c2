package io.roster.discovery.spring;

import io.roster.discovery.spring.RosterDiscoveryProperties.InstanceLayout;

import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Somebody needs Curator's layout: everybody's instances are read there, or the own one
 * is registered nowhere else.
 */
final class OnCuratorLayout extends AnyNestedCondition {

	OnCuratorLayout() {
		super(ConfigurationPhase.REGISTER_BEAN);
	}

	@ConditionalOnProperty(name = { "roster.discovery.curator-layout", "roster.discovery.follow" },
			matchIfMissing = true)
	static class Read {

	}

	@Conditional(ByService.class)
	static class Written {

	}

	/** Reads the property as it is bound: an enum has several spellings. */
	static class ByService implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return Binder.get(context.getEnvironment())
				.bind("roster.discovery.layout", InstanceLayout.class)
				.orElse(InstanceLayout.SEQUENTIAL) == InstanceLayout.BY_SERVICE;
		}

	}

}
