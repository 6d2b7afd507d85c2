package io.roster.registry.console;

import java.util.Collections;
import java.util.function.Consumer;

import io.roster.coordination.Subscription;
import io.roster.http.stream.StreamEvent;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.stereotype.Component;

/**
 * Publishes the event {@code manual} with the URL of the manual, which is empty if none
 * is configured.
 */
@Component
@EnableConfigurationProperties(ManualProperties.class)
@RequiredArgsConstructor
class ManualFeed implements ConsoleFeed {

	private final ManualProperties properties;

	@Override
	public Subscription subscribe(@Nullable String authorization, Consumer<StreamEvent> events) {
		events.accept(new StreamEvent("manual", null, () -> Collections.singletonMap("url", this.properties.manual())));
		return () -> {
		};
	}

}
