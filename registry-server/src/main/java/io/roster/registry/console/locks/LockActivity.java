package io.roster.registry.console.locks;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.roster.registry.console.Activity;
import io.roster.registry.console.ActivityEvent;
import io.roster.registry.console.ActivityFold;
import io.roster.registry.console.ActivityDelta;
import tools.jackson.databind.JsonNode;

/**
 * Builds the activity lines for expired, revoked and forcibly released leases from the
 * lock service's audit trail, as read with one set of credentials. Only operators may
 * read the audit trail.
 */
final class LockActivity {

	/**
	 * The types of audit records to show. Grants are omitted because they are too
	 * frequent.
	 */
	private static final Set<String> SHOWN_CHANGES = Set.of("EXPIRED", "REVOKED", "FORCED");

	/**
	 * The type of change that is shown for a waiter, which loses no lock when it is
	 * removed.
	 */
	private static final String REMOVED = "REMOVED";

	private static final int MAX_EVENTS = 200;

	/**
	 * The minimum interval between reads of the audit trail, including retries.
	 */
	private static final long READ_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final Deque<ActivityEvent> events = new ArrayDeque<>();

	private volatile List<Activity> lines = List.of();

	private String revision = "0";

	private boolean refused;

	private boolean outdated;

	private long readAt = System.nanoTime() - READ_INTERVAL_NANOS;

	/**
	 * Reads new audit records and updates the lines. Does nothing if no change is
	 * pending, the last read was too recent, or the credentials have been rejected. A
	 * failed request is not propagated. A later call retries it, unless the credentials
	 * were the cause.
	 * @param changed whether any lock has changed since the last call
	 * @param fetch fetches a path from the lock service
	 * @return the changes to the lines, or empty if there are none
	 */
	Optional<ActivityDelta> read(boolean changed, Function<String, JsonNode> fetch) {
		this.outdated |= changed;
		if (this.refused || !this.outdated || System.nanoTime() - this.readAt < READ_INTERVAL_NANOS) {
			return Optional.empty();
		}
		this.readAt = System.nanoTime();
		try {
			JsonNode page;
			do {
				page = fetch.apply("/audit?limit=1000&after=" + this.revision);
				page.path("records").forEach(this::add);
			}
			while (page.path("more").asBoolean(false));
			this.outdated = false;
		}
		catch (LockServiceException ex) {
			// Do not propagate the failure, so that the queues stay visible without the
			// audit trail.
			this.refused = ex.kind() == LocksView.FailureKind.REFUSED;
		}
		List<Activity> current = ActivityFold.fold(this.events);
		ActivityDelta delta = ActivityDelta.between(this.lines, current);
		this.lines = current;
		return delta.empty() ? Optional.empty() : Optional.of(delta);
	}

	/**
	 * Returns all current lines, for a new subscriber. May be called on any thread.
	 */
	ActivityDelta snapshot() {
		return ActivityDelta.between(List.of(), this.lines);
	}

	private void add(JsonNode entry) {
		this.revision = entry.path("revision").asString();
		String change = entry.path("change").asString();
		if (!SHOWN_CHANGES.contains(change)) {
			return;
		}
		boolean waited = entry.path("state").asString("").equals("WAITING");
		String type = waited ? REMOVED : change;
		this.events.add(new ActivityEvent("locks", List.of(entry.path("lock").asString()), type, null,
				entry.path("owner").asString(null), Instant.parse(entry.path("at").asString()),
				entry.path("by").asString(null), entry.path("reason").asString(null), null, false, null, null));
		if (this.events.size() > MAX_EVENTS) {
			this.events.remove();
		}
	}

}
