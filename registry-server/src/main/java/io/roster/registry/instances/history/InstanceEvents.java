package io.roster.registry.instances.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;

import io.roster.coordination.MirrorEvent;
import io.roster.coordination.Node;
import io.roster.coordination.NodeChange;
import io.roster.coordination.Snapshot;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceParser;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.registry.instances.history.HistoryEvent.Cause;
import io.roster.registry.instances.history.HistoryEvent.Change;
import io.roster.registry.instances.registration.RegistrationKey;
import io.roster.registry.shared.ZnodeRoots;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Makes events of what the mirrors of the instances tell. Confined to the history's
 * thread.
 */
@RequiredArgsConstructor
final class InstanceEvents {

	private final InstanceParser instanceParser;

	/** Whether a registration over HTTP has its record: by its id and its czxid. */
	private final BiPredicate<String, Long> recorded;

	private final Map<String, Standing> standing = new HashMap<>();

	/** How many instances stand by the session that owns them. */
	private final Map<Long, Integer> sessions = new HashMap<>();

	/** What stands as far as is known, as the events tell it. */
	Collection<Standing> standing() {
		return this.standing.values();
	}

	void forget() {
		this.standing.clear();
		this.sessions.clear();
	}

	/** Takes in what was written down, perhaps of a time when nobody looked here. */
	void remember(Standing instance) {
		if (!this.standing.containsKey(instance.path())) {
			put(instance);
		}
	}

	/** Brings what is remembered up to an event that was written down later. */
	void replay(EventRecord eventRecord) {
		Standing known = this.standing.get(eventRecord.path());
		if (eventRecord.change() == Change.LEFT) {
			if (known != null && known.czxid() == eventRecord.czxid()) {
				drop(known);
			}
		}
		else if (known == null || known.mzxid() < eventRecord.zxid()) {
			long millis = eventRecord.at().toEpochMilli();
			put(new Standing(eventRecord.path(), eventRecord.czxid(), eventRecord.zxid(), millis, millis,
					eventRecord.service(),
					(eventRecord.status() != null) ? eventRecord.status() : InstanceStatus.UP.name(), 0, "",
					eventRecord.address(), eventRecord.port()));
		}
	}

	/**
	 * Takes the next event of a mirror.
	 * @param root the root of the mirror
	 * @param event the event
	 * @param now the time of day
	 * @return what it tells
	 */
	List<Observation> take(String root, MirrorEvent event, Instant now) {
		List<Observation> seen = new ArrayList<>();
		if (event instanceof MirrorEvent.Synced synced) {
			lost(root, synced.snapshot(), now, seen);
		}
		for (NodeChange change : event.changes()) {
			if (!(change instanceof NodeChange.Deleted deleted)) {
				stands(change.node(), now, seen);
			}
			else if (event instanceof MirrorEvent.Changed) {
				gone(deleted, now, seen);
			}
		}
		return seen;
	}

	/** What was there before and is not, nobody saw why. */
	private void lost(String root, Snapshot snapshot, Instant now, List<Observation> seen) {
		List<Standing> gone = this.standing.values()
			.stream()
			.filter((known) -> ZnodeRoots.isBelow(known.path(), root))
			.filter((known) -> snapshot.node(known.path()).filter((node) -> node.czxid() == known.czxid()).isEmpty())
			.toList();
		gone.forEach((known) -> seen.add(leftUnseen(known, now)));
	}

	private void stands(Node node, Instant now, List<Observation> seen) {
		Standing after = read(node);
		if (after == null) {
			return;
		}
		Standing before = this.standing.get(node.path());
		if (before != null && before.czxid() != after.czxid()) {
			seen.add(leftUnseen(before, now));
			before = null;
		}
		put(after);
		if (before == null) {
			seen.add(after.observed(after.czxid(), after.ctime(), Change.JOINED, Cause.REGISTERED));
		}
		else if (before.mzxid() < after.mzxid()) {
			seen.add(after.observed(after.mzxid(), after.mtime(), Change.UPDATED, Cause.CHANGED));
		}
	}

	private void gone(NodeChange.Deleted deleted, Instant now, List<Observation> seen) {
		Standing known = this.standing.get(deleted.node().path());
		if (known == null || known.czxid() != deleted.node().czxid()) {
			return;
		}
		drop(known);
		boolean isClosed = deleted.finalWrite() || InstanceStatus.DRAINING.name().equals(known.status());
		Cause ifSeen = isClosed ? Cause.CLOSED : Cause.EXPIRED;
		Cause cause = (deleted.zxid() != Node.UNKNOWN) ? ifSeen : Cause.UNSEEN;
		EventRecord left = known.entry(deleted.zxid(), now, Change.LEFT, cause);
		seen.add(new Observation(left, (cause == Cause.EXPIRED) ? known : null));
	}

	/**
	 * The rule of {@link Cause} for what went without a final write, a second later.
	 */
	Cause cause(Standing gone) {
		boolean removed = (gone.session() != 0) ? this.sessions.containsKey(gone.session())
				: !RegistrationKey.isOverHttp(gone.registrationId())
						|| this.recorded.test(gone.registrationId(), gone.czxid());
		return removed ? Cause.REMOVED : Cause.EXPIRED;
	}

	private @Nullable Standing read(Node node) {
		Stat stat = node.stat();
		Instance instance = (stat != null) ? this.instanceParser.parse(node).orElse(null) : null;
		// The copies of a reserve come and go with the instances at home.
		if (stat == null || instance == null || instance.metadata().containsKey(ReserveFormat.CENTRE_KEY)) {
			return null;
		}
		byte[] data = node.data();
		boolean persistent = stat.getEphemeralOwner() == 0;
		String id = (persistent && data != null) ? InstanceFormat.registrationId(data).orElse("") : "";
		return new Standing(instance.path(), node.czxid(), stat.getMzxid(), stat.getCtime(), stat.getMtime(),
				instance.name(), instance.status().name(), stat.getEphemeralOwner(), id, instance.address(),
				instance.port());
	}

	private void put(Standing instance) {
		Standing before = this.standing.put(instance.path(), instance);
		if (before != null) {
			count(before.session(), -1);
		}
		count(instance.session(), 1);
	}

	private Observation leftUnseen(Standing known, Instant now) {
		drop(known);
		return new Observation(known.entry(Node.UNKNOWN, now, Change.LEFT, Cause.UNSEEN), null);
	}

	private void drop(Standing instance) {
		this.standing.remove(instance.path());
		count(instance.session(), -1);
	}

	private void count(long session, int by) {
		this.sessions.merge(session, by, (old, change) -> (old + change > 0) ? Integer.valueOf(old + change) : null);
	}

	/**
	 * An instance that stands, or stood.
	 *
	 * @param path its znode
	 * @param czxid the transaction that created it
	 * @param mzxid the transaction that wrote it last
	 * @param ctime when it was created, in milliseconds
	 * @param mtime when it was written last, in milliseconds
	 * @param service the service
	 * @param status its status
	 * @param session the session that owns it, 0 for none
	 * @param registrationId the id in the data of a persistent one, else empty
	 * @param address its address, if known
	 * @param port its port, if known
	 */
	record Standing(String path, long czxid, long mzxid, long ctime, long mtime, String service, String status,
			long session, String registrationId, @Nullable String address, @Nullable Integer port) {

		Standing {
			Objects.requireNonNull(path);
			Objects.requireNonNull(service);
			Objects.requireNonNull(status);
			Objects.requireNonNull(registrationId);
		}

		Observation observed(long zxid, long millis, Change change, Cause cause) {
			return new Observation(entry(zxid, Instant.ofEpochMilli(millis), change, cause), null);
		}

		EventRecord entry(long zxid, Instant at, Change change, Cause cause) {
			return new EventRecord(zxid, at, this.path, this.czxid, this.service, change, cause, this.status,
					this.address, this.port);
		}

	}

	/**
	 * An event before its cause is known for sure.
	 *
	 * @param eventRecord the event
	 * @param unexplained the instance that left without a final write, whose cause is
	 * asked for later; else {@code null}
	 */
	record Observation(EventRecord eventRecord, @Nullable Standing unexplained) {
	}

}
