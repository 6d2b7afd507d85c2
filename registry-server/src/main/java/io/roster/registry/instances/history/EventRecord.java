package io.roster.registry.instances.history;

import java.time.Instant;
import java.util.Comparator;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.registry.instances.history.HistoryEvent.Cause;
import io.roster.registry.instances.history.HistoryEvent.Change;
import io.roster.registry.instances.history.HistoryEvent.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a history event. All replicas derive the same {@link Key} from the
 * same change, even if they cannot determine its transaction or its cause.
 *
 * @param zxid the transaction that made the change
 * @param at the time of the change
 * @param path the path of the instance's znode
 * @param czxid the transaction that created the znode
 * @param service the name of the service
 * @param change the kind of change
 * @param cause the cause of the change. {@code DRAINED} is stored as {@code CLOSED} with
 * {@code mayBeStop}, because 0.1.0-preview.14 discards a batch with an unknown cause
 * @param status the status of the instance, if known
 * @param address the address of the instance, if known
 * @param port the port of the instance, if known
 * @param reason why the instance is down, if it has failed. Events stored up to
 * 0.1.0-preview.11 have none
 * @param mayBeStop {@code true} if the instance has left without announcing a stop, and
 * was drained or never announces one; otherwise {@code null}, as in all events stored up
 * to 0.1.0-preview.12
 */
record EventRecord(long zxid, Instant at, String path, long czxid, String service, Change change, Cause cause,
		@Nullable String status, @Nullable String address, @Nullable Integer port,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Reason reason,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean mayBeStop) {

	/**
	 * The order in which events are published. Within a revision, the older znode comes
	 * first, so that an instance leaves before its successor joins.
	 */
	static final Comparator<EventRecord> ORDER = Comparator.comparingLong(EventRecord::zxid)
		.thenComparingLong(EventRecord::czxid)
		.thenComparing(EventRecord::path)
		.thenComparing(EventRecord::change);

	/**
	 * Returns the identity of this event, which includes the zxid only for an update.
	 */
	Key key() {
		long updateZxid = (this.change == Change.UPDATED) ? this.zxid : 0;
		return new Key(this.path, this.czxid, this.change, updateZxid);
	}

	EventRecord withZxid(long newZxid) {
		return new EventRecord(newZxid, this.at, this.path, this.czxid, this.service, this.change, this.cause,
				this.status, this.address, this.port, this.reason, this.mayBeStop);
	}

	EventRecord withTime(Instant newTime) {
		return new EventRecord(this.zxid, newTime, this.path, this.czxid, this.service, this.change, this.cause,
				this.status, this.address, this.port, this.reason, this.mayBeStop);
	}

	EventRecord withCause(Cause newCause) {
		return new EventRecord(this.zxid, this.at, this.path, this.czxid, this.service, this.change, newCause,
				this.status, this.address, this.port, this.reason, this.mayBeStop);
	}

	EventRecord withReason(@Nullable Reason newReason) {
		return new EventRecord(this.zxid, this.at, this.path, this.czxid, this.service, this.change, this.cause,
				this.status, this.address, this.port, newReason, this.mayBeStop);
	}

	EventRecord asPossibleStop() {
		return new EventRecord(this.zxid, this.at, this.path, this.czxid, this.service, this.change, this.cause,
				this.status, this.address, this.port, this.reason, true);
	}

	/**
	 * Returns the API form of this event, with the zxid as its revision and the name of
	 * the znode as the instance id.
	 */
	HistoryEvent toHistoryEvent() {
		boolean isUncertain = Boolean.TRUE.equals(this.mayBeStop);
		Cause shownCause = (this.cause == Cause.CLOSED && isUncertain) ? Cause.DRAINED : this.cause;
		return new HistoryEvent(Long.toString(this.zxid), this.at, this.service,
				this.path.substring(this.path.lastIndexOf('/') + 1), this.path, this.change, shownCause, this.status,
				this.address, this.port, this.reason, this.cause == Cause.EXPIRED && isUncertain);
	}

	/**
	 * The identity of an event. An instance joins and leaves only once, so only updates
	 * need a zxid to be distinguished.
	 *
	 * @param path the path of the instance's znode
	 * @param czxid the transaction that created the znode
	 * @param change the kind of change
	 * @param zxid the transaction of an update, otherwise zero
	 */
	record Key(String path, long czxid, Change change, long zxid) {
	}

}
