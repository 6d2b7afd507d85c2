package io.roster.registry.console;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.roster.coordination.Subscription;
import io.roster.http.stream.StreamEvent;
import io.roster.registry.config.ConfigTree;
import io.roster.registry.config.ConfigViews;
import io.roster.registry.config.usage.Reports;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Publishes {@code config} events, which name an application whose configuration or usage
 * reports have changed, {@code refusals} events, which list the values that running
 * instances have rejected, and {@code missed} events, which list the instances that have
 * started without stored values.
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

	private final ConfigViews views;

	@Override
	public Subscription subscribe(@Nullable String authorization, Consumer<StreamEvent> events) {
		StreamEvent refusals = new StreamEvent("refusals", null, this.views::refusals);
		StreamEvent missed = new StreamEvent("missed", null, this.reports::findMissedValues);
		Subscription values = this.tree.onChange((application) -> events.accept(createConfigEvent(application)));
		Subscription usage = this.reports.onChange((applications) -> {
			if (applications.size() > MAX_INDIVIDUAL_EVENTS) {
				events.accept(createConfigEvent("application"));
			}
			else {
				applications.forEach((application) -> events.accept(createConfigEvent(application)));
			}
			events.accept(refusals);
			events.accept(missed);
		});
		events.accept(refusals);
		events.accept(missed);
		return () -> List.of(values, usage).forEach(Subscription::close);
	}

	private static StreamEvent createConfigEvent(String application) {
		return new StreamEvent("config", null, () -> Map.of("application", application));
	}

}
