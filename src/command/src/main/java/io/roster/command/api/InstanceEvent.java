package io.roster.command.api;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import com.grack.nanojson.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * An event in the history of a service instance.
 *
 * @param at the time of the event on a server's clock
 * @param service the name of the service
 * @param address the address with the port, which stays the same after a restart
 * @param change JOINED, UPDATED or LEFT
 * @param cause the reason why the instance left, or its new status
 * @param reason the reason why the instance is down from then on, or {@code null} if it
 * has not failed or the stored event has no reason
 */
public record InstanceEvent(Instant at, String service, String address, String change, String cause,
		@Nullable StatusReason reason) {

	/**
	 * Fetches the whole history, and returns the events since the given time, oldest
	 * first.
	 * @param since the earliest time to include
	 * @throws io.roster.command.terminal.Failure if the server rejects the request, or no
	 * server responds
	 */
	public static List<InstanceEvent> read(Api api, Instant since) {
		List<InstanceEvent> events = new ArrayList<>();
		api.readPages("/events?limit=1000&after=%s", "events", (event) -> {
			Instant at = Instant.parse(event.getString("at"));
			if (!at.isBefore(since)) {
				events.add(of(event));
			}
		});
		return events;
	}

	/** Reads an event of the server's history. */
	public static InstanceEvent of(JsonObject event) {
		Instant at = Instant.parse(event.getString("at"));
		String change = event.getString("change");
		String address = (event.getString("address") != null) ? Instances.address(event) : event.getString("instance");
		String causeField = change.equals("UPDATED") ? "status" : "cause";
		JsonObject reason = event.getObject("reason");
		return new InstanceEvent(at, event.getString("service"), address, change,
				event.getString(causeField, "unknown"), (reason != null) ? StatusReason.of(reason) : null);
	}

	public boolean hasLeft() {
		return this.change.equals("LEFT");
	}

	/**
	 * Describes the event with the same wording as the console: "registered", a text such
	 * as "changed, status DOWN" after an update, or the cause of a departure, such as
	 * "session ended". The reason of a failure follows in parentheses.
	 */
	public String text() {
		if (!hasLeft()) {
			String text = this.change.equals("JOINED") ? "registered" : "changed, status " + this.cause;
			return (this.reason != null) ? text + " (" + this.reason.text() + ")" : text;
		}
		return describeDeparture(this.cause);
	}

	/** Describes the cause of a departure, such as {@code EXPIRED}. */
	public static String describeDeparture(String cause) {
		return switch (cause) {
			case "CLOSED" -> "stopped normally";
			case "DRAINED" -> "left while drained";
			case "EXPIRED" -> "session ended";
			case "REMOVED" -> "znode deleted";
			case "UNSEEN" -> "left while no registry server was connected";
			default -> cause.toLowerCase(Locale.ROOT);
		};
	}

}
