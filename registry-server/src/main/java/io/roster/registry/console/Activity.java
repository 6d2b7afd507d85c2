package io.roster.registry.console;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.shared.secrets.SecretAccess;
import io.roster.registry.shared.secrets.SecretAccess.Shown;
import org.jspecify.annotations.Nullable;

/**
 * A line in the console's activity feed, which summarizes similar events that occurred in
 * close succession.
 *
 * @param id the id of the line
 * @param kind the category: services, ensemble, locks or config
 * @param subject the affected object
 * @param change the type of change
 * @param cause the cause of the change, or the resulting status
 * @param principal the principal that made the change, if known
 * @param reason the reason that the principal gave, if known
 * @param failure the reason why the instances were down, if they had failed
 * @param mayBeStop whether the departures may have been normal stops
 * @param before the value before the first event
 * @param value the value after the last event
 * @param count the number of events
 * @param since the time of the first event
 * @param at the time of the last event
 * @param places the event counts of the places (addresses or lease owners) with the most
 * events
 * @param placeCount the total number of places
 * @param minutes the event counts for the last hour of the line, by minute since the
 * epoch
 * @param masked {@code true} if a value is masked, and otherwise {@code null}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Activity(String id, String kind, List<String> subject, String change, @Nullable String cause,
		@Nullable String principal, @Nullable String reason, HistoryEvent.@Nullable Reason failure,
		@JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean mayBeStop, @Nullable String before,
		@Nullable String value, int count, Instant since, Instant at, Map<String, Integer> places, int placeCount,
		Map<Long, Integer> minutes, @Nullable Boolean masked) {

	/** The kind of a line whose subject is an application and its property. */
	static final String CONFIG = "config";

	Activity maskedFor(SecretAccess access) {
		if (!this.kind.equals(CONFIG)) {
			return this;
		}
		Shown shown = access.showTruncated(this.subject.get(0), this.subject.get(1), this.before, this.value);
		return new Activity(this.id, this.kind, this.subject, this.change, this.cause, this.principal, this.reason,
				this.failure, this.mayBeStop, shown.before(), shown.value(), this.count, this.since, this.at,
				this.places, this.placeCount, this.minutes, shown.masked());
	}

}
