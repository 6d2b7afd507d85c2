package io.roster.registry.console;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.roster.coordination.Subscription;
import io.roster.http.stream.StreamEvent;
import io.roster.registry.config.ConfigTree;
import io.roster.registry.config.usage.Reports;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Publishes {@code config} events, which name an application whose configuration or usage
 * reports have changed.
 */
@Component
@RequiredArgsConstructor
class ConfigFeed implements ConsoleFeed {

	/**
	 * The maximum number of applications that receive individual events. If the reports
	 * of more applications change, a single event covers all of them.
	 */
	private static final int MAX_INDIVIDUAL_EVENTS = 5;

	private final ConfigTree tree;

	private final Reports reports;

	@Override
	public Subscription subscribe(@Nullable String authorization, Consumer<StreamEvent> events) {
		Subscription values = this.tree.onChange((application) -> events.accept(createConfigEvent(application)));
		Subscription usage = this.reports.onChange((applications) -> {
			if (applications.size() > MAX_INDIVIDUAL_EVENTS) {
				events.accept(createConfigEvent("application"));
			}
			else {
				applications.forEach((application) -> events.accept(createConfigEvent(application)));
			}
		});
		return () -> List.of(values, usage).forEach(Subscription::close);
	}

	private static StreamEvent createConfigEvent(String application) {
		return new StreamEvent("config", null, () -> Map.of("application", application));
	}

}
