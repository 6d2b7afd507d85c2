package io.roster.registry.instances.history;

import java.time.Instant;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * An event in the history of an instance: the instance joined, changed or left.
 *
 * @param revision the zxid of the transaction as a decimal string, by which events are
 * ordered
 * @param at the time of the event. Joins and updates use ZooKeeper's clock, and
 * departures use the clock of the replica that stored the event. A departure that is
 * noticed after the instance has registered again takes its revision and time from that
 * registration, and precedes it
 * @param service the name of the service
 * @param instance the id of the instance, which is the name of its znode
 * @param path the path of the instance's znode
 * @param change the kind of change
 * @param cause the cause of the change
 * @param status the new status, or the last status of an instance that left; {@code null}
 * if unknown
 * @param address the host name or IP address of the instance; {@code null} if unknown
 * @param port the port of the instance; {@code null} if and only if the address is
 * {@code null}
 * @param reason why the instance is down from then on; {@code null} unless it has failed
 * @param mayBeStop whether an {@link Cause#EXPIRED EXPIRED} departure may have been a
 * normal stop, because the instance's client never announces one
 */
@Schema(name = "Event", description = "Something that happened to an instance.")
public record HistoryEvent(
		@Schema(description = "The transaction that did it; events are ordered by it",
				example = "4294967311") String revision,
		@Schema(description = "When", example = "2026-11-23T08:00:00Z") Instant at,
		@Schema(description = "The service", example = "bikesvc") String service,
		@Schema(description = "The id of the instance", example = "bikesvc0000000010") String instance,
		@Schema(description = "Its znode", example = "/servers/bikesvc0000000010") String path,
		@Schema(description = "What happened") Change change, @Schema(description = "Why") Cause cause,
		@Schema(description = "The status from then on, or the last one", example = "UP") @Nullable String status,
		@Schema(description = "The address that the instance has, or had. A restarted instance has a new id, and "
				+ "usually the same address and port", example = "127.0.0.1") @Nullable String address,
		@Schema(description = "Its port", example = "8790") @Nullable Integer port,
		@Schema(description = "Why the instance is down from then on. null if it is up, is out of service by plan, "
				+ "or has left") @Nullable Reason reason,
		@Schema(description = "Whether a departure with the cause EXPIRED may have been a normal stop. A client of "
				+ "ZooKeeper without Roster's starter does not announce its stops") boolean mayBeStop) {

	/**
	 * Returns the endpoint of the instance, which identifies it across restarts.
	 * @return {@code address:port}, or the id of the instance if the address is unknown
	 */
	public String endpoint() {
		if (this.address == null) {
			return this.instance;
		}
		return this.address + ":" + this.port;
	}

	/**
	 * Why an instance is down. The cause is text, so that this release can read the
	 * stored causes of later ones.
	 */
	@Schema(name = "EventReason", description = "Why an instance is down, as in a status reason.")
	public record Reason(@Schema(description = "CHECK_FAILED or OWN_STATUS", example = "CHECK_FAILED") String cause,
			@Schema(description = "The result of the check, or what the instance reports. null if there is none",
					example = "status 503") @Nullable String detail) {
	}

	/**
	 * The kind of change.
	 */
	public enum Change {

		/**
		 * The instance was added to the registry.
		 */
		JOINED,

		/**
		 * The data of the instance changed, for example its status.
		 */
		UPDATED,

		/**
		 * The instance is no longer in the registry.
		 */
		LEFT

	}

	/**
	 * The cause of a change. ZooKeeper does not report why a znode was deleted, so the
	 * cause of a departure is inferred from the first rule that applies:
	 * <ol>
	 * <li>{@link #UNSEEN}: no replica observed the deletion, because all were stopped or
	 * disconnected.
	 * <li>{@link #CLOSED}: the znode was deleted with a
	 * {@link io.roster.discovery.DeregistrationMarker}. Roster's starter and the DELETE
	 * of a REST registration write this marker.
	 * <li>{@link #DRAINED}: the status was DRAINING.
	 * <li>{@link #EXPIRED}: the instance was registered over REST, and its registration
	 * record was deleted with it.
	 * <li>{@link #REMOVED}: the znode was persistent, or its session still owns another
	 * instance a second later, such as a replacement. The session was therefore alive,
	 * and the znode was deleted explicitly.
	 * <li>{@link #EXPIRED}: the session owns no other instance. Either the session has
	 * expired, or a program has closed it without writing the marker. These two cases are
	 * indistinguishable, unless the program is known to write the marker.
	 * </ol>
	 */
	public enum Cause {

		/**
		 * The instance registered.
		 */
		REGISTERED,

		/**
		 * The instance itself or an operator modified the znode.
		 */
		CHANGED,

		/**
		 * The instance stopped normally.
		 */
		CLOSED,

		/**
		 * The session or the TTL of the instance expired.
		 */
		EXPIRED,

		/**
		 * The znode of the instance was deleted explicitly.
		 */
		REMOVED,

		/**
		 * The instance left while no replica was watching.
		 */
		UNSEEN,

		/**
		 * The instance left while it was drained, and did not announce a stop.
		 */
		DRAINED;

		/**
		 * Returns whether a departure with this cause is no reason for an alarm.
		 * @return {@code true} for a normal stop, and for an instance that was drained
		 */
		public boolean isPlanned() {
			return this == CLOSED || this == DRAINED;
		}

	}

}
