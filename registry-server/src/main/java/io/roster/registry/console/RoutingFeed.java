package io.roster.registry.console;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.roster.coordination.Subscription;
import io.roster.discovery.lane.Shares;
import io.roster.http.stream.StreamEvent;
import io.roster.registry.instances.calls.Calls;
import io.roster.registry.instances.imports.ImportedServices;
import io.roster.registry.instances.lane.LaneShares;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Publishes the routing events: {@code shares} with the traffic percentage of each lane,
 * {@code reserves} and {@code calls}.
 */
@Component
@RequiredArgsConstructor
class RoutingFeed implements ConsoleFeed {

	private final LaneShares shares;

	private final ImportedServices imports;

	private final Calls calls;

	@Override
	public Subscription subscribe(@Nullable String authorization, Consumer<StreamEvent> events) {
		Runnable shares = () -> events.accept(new StreamEvent("shares", null, this::percentagesByLane));
		Runnable reserves = () -> events.accept(new StreamEvent("reserves", null, this.imports::reserves));
		Runnable calls = () -> events.accept(new StreamEvent("calls", null, () -> this.calls.getView(null)));
		List<Subscription> subscriptions = List.of(this.shares.onChange(shares), this.imports.onChange(reserves),
				this.calls.subscribe(calls));
		shares.run();
		reserves.run();
		return () -> subscriptions.forEach(Subscription::close);
	}

	private Map<String, BigDecimal> percentagesByLane() {
		Shares current = this.shares.get();
		return current.lanes().stream().collect(Collectors.toMap(Function.identity(), current::percent));
	}

}
