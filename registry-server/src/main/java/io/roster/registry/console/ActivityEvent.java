package io.roster.registry.console;

import java.time.Instant;
import java.util.List;

import io.roster.registry.instances.history.HistoryEvent;
import org.jspecify.annotations.Nullable;

/**
 * A single event for the activity feed. The console shows similar events as one
 * {@link Activity}.
 *
 * @param kind the console view that shows the details: services, ensemble, locks or
 * config
 * @param subject the affected object, such as a service, or an application and its
 * property
 * @param change the type of change
 * @param cause the cause of the change, or the resulting status
 * @param place the affected address or lease owner, or {@code null} if the subject is
 * sufficient
 * @param at the time of the event
 * @param principal the principal that made the change, if known
 * @param reason the reason that the principal gave, if known
 * @param failure the reason why the instance is down, if it has failed
 * @param mayBeStop whether a departure may have been a normal stop
 * @param before the previous value
 * @param value the new value
 */
public record ActivityEvent(String kind, List<String> subject, String change, @Nullable String cause,
		@Nullable String place, Instant at, @Nullable String principal, @Nullable String reason,
		HistoryEvent.@Nullable Reason failure, boolean mayBeStop, @Nullable String before, @Nullable String value) {

	/**
	 * Creates an event without a principal, reason or values.
	 * @param kind the console view that shows the details
	 * @param subject the affected object
	 * @param change the type of change
	 * @param cause the cause of the change
	 * @param place the affected address or lease owner
	 * @param at the time of the event
	 * @return the event
	 */
	public static ActivityEvent of(String kind, String subject, String change, @Nullable String cause,
			@Nullable String place, Instant at) {
		return new ActivityEvent(kind, List.of(subject), change, cause, place, at, null, null, null, false, null, null);
	}

	/**
	 * Returns the key by which similar events are grouped. The key excludes the place,
	 * the time and the values.
	 */
	List<String> key() {
		return List.of(this.kind, String.join("/", this.subject), this.change, String.valueOf(this.cause),
				String.valueOf(this.principal), String.valueOf(this.reason), String.valueOf(this.failure),
				String.valueOf(this.mayBeStop));
	}

}
