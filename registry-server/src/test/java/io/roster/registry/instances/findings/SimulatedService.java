package io.roster.registry.instances.findings;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.Layout;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.instances.history.HistoryEvent.Cause;
import io.roster.registry.instances.history.HistoryEvent.Change;
import io.roster.registry.instances.status.StatusReason;
import org.jspecify.annotations.Nullable;

/**
 * The instances and events of one service, with a clock that a test moves. Ids that
 * differ only in case have the same address.
 */
final class SimulatedService {

	private final List<HistoryEvent> events = new ArrayList<>();

	private final Map<String, Instance> instances = new LinkedHashMap<>();

	private final Map<String, StatusReason> faults = new HashMap<>();

	private Instant now = Instant.parse("2026-01-05T04:00:00Z");

	void pass(Duration time) {
		this.now = this.now.plus(time);
	}

	void perform(String verb, String id) {
		pass(Duration.ofMillis(10));
		switch (verb) {
			case "join", "recover" -> put(id, InstanceStatus.UP, null);
			case "start", "fail" -> put(id, InstanceStatus.OUT_OF_SERVICE, StatusReason.Cause.CHECK_FAILED);
			case "kill" -> {
				put(id, InstanceStatus.OUT_OF_SERVICE, StatusReason.Cause.CHECK_FAILED);
				this.faults.put(id, new StatusReason("shop", id, InstanceStatus.OUT_OF_SERVICE,
						StatusReason.Cause.CHECK_FAILED, null, "connection refused", this.now));
			}
			case "leave" -> {
				this.instances.remove(id);
				this.events.add(new HistoryEvent("1", this.now, "shop", id, "/servers/" + id, Change.LEFT,
						Cause.EXPIRED, "UP", address(id), 80, null, true));
			}
			case "refuse" -> put(id, InstanceStatus.OUT_OF_SERVICE, StatusReason.Cause.OWN_STATUS);
			case "drain" -> put(id, InstanceStatus.DRAINING, null);
			case "takeOut" -> put(id, InstanceStatus.OUT_OF_SERVICE, null);
			case "stop" -> remove(id, Cause.CLOSED);
			case "die" -> remove(id, Cause.EXPIRED);
			case "vanish" -> remove(id, Cause.UNSEEN);
			case "delete" -> remove(id, Cause.REMOVED);
			case "twin" -> addEvent("/services/shop/", id, Change.JOINED, Cause.REGISTERED, InstanceStatus.UP, null);
			case "twinDies" -> addEvent("/services/shop/", id, Change.LEFT, Cause.EXPIRED, InstanceStatus.UP, null);
			case "reserve" ->
				this.instances.put(id, instance(id, InstanceStatus.UP, Map.of(ReserveFormat.CENTRE_KEY, "west")));
			default -> throw new IllegalArgumentException(verb);
		}
	}

	private void put(String id, InstanceStatus status, StatusReason.@Nullable Cause fault) {
		boolean isNew = this.instances.put(id, instance(id, status, Map.of())) == null;
		HistoryEvent.Reason reason = null;
		this.faults.remove(id);
		if (fault != null) {
			this.faults.put(id, new StatusReason("shop", id, status, fault, null, "status 503", this.now));
			reason = new HistoryEvent.Reason(fault.name(), "status 503");
		}
		addEvent("/servers/", id, isNew ? Change.JOINED : Change.UPDATED, isNew ? Cause.REGISTERED : Cause.CHANGED,
				status, reason);
	}

	private Instance instance(String id, InstanceStatus status, Map<String, String> metadata) {
		Instance before = this.instances.get(id);
		return new Instance(id, "shop", null, "/servers/" + id, address(id), 80, false, status, metadata,
				(before != null) ? before.registeredAt() : this.now, Layout.SEQUENTIAL, 1, null, null, false, null);
	}

	private void remove(String id, Cause cause) {
		addEvent("/servers/", id, Change.LEFT, cause, Objects.requireNonNull(this.instances.remove(id)).status(), null);
	}

	private void addEvent(String folder, String id, Change change, Cause cause, InstanceStatus status,
			HistoryEvent.@Nullable Reason reason) {
		this.events.add(new HistoryEvent("1", this.now, "shop", id, folder + id, change, cause, status.name(),
				address(id), 80, reason, false));
	}

	private static String address(String id) {
		return "host-" + id.toLowerCase(Locale.ROOT);
	}

	@Nullable ServiceFinding find() {
		Timeline timeline = new Timeline();
		this.events.stream()
			.filter((event) -> event.at().isAfter(this.now.minus(Timeline.LENGTH)))
			.forEach(timeline::add);
		return new ServiceState("shop", List.copyOf(this.instances.values()), false, timeline, this.now)
			.finding((instance) -> this.faults.get(instance.id()));
	}

}
