package io.roster.registry.console;

import java.math.BigDecimal;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.roster.coordination.Subscription;
import io.roster.discovery.lane.Shares;
import io.roster.http.stream.StreamEvent;
import io.roster.registry.lane.LaneShares;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/** Tells {@code shares}: the percentages by lane. */
@Component
@RequiredArgsConstructor
class SharesFeed implements ConsoleFeed {

	private final LaneShares shares;

	@Override
	public Subscription subscribe(@Nullable String authorization, Consumer<StreamEvent> events) {
		StreamEvent event = new StreamEvent("shares", null, this::percentages);
		Subscription subscription = this.shares.onChange(() -> events.accept(event));
		events.accept(event);
		return subscription;
	}

	private Map<String, BigDecimal> percentages() {
		Shares now = this.shares.get();
		return now.lanes().stream().collect(Collectors.toMap(Function.identity(), now::percent));
	}

}
