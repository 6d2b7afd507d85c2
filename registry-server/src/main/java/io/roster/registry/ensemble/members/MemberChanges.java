package io.roster.registry.ensemble.members;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.roster.coordination.Mirror;
import io.roster.coordination.Node;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberStatus;
import io.roster.registry.shared.ZnodeRoots;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * When members stopped answering and answered again, in one znode for all replicas. A
 * replica writes only the changes that it has seen itself, so that two replicas that see
 * different members do not contradict each other again and again.
 */
@Slf4j
final class MemberChanges {

	static final String ROOT = ZnodeRoots.ROSTER + "/members";

	private static final String CHANGES = ROOT + "/changes";

	private static final int MOST = 200;

	private final JsonMapper json;

	private final Mirror mirror;

	/** Whether each member answered at the last survey. */
	private Map<Integer, Boolean> seen = Map.of();

	/** The same at the last survey that found a quorum, and the epoch then. */
	private Map<Integer, Boolean> sure = Map.of();

	private long epoch;

	/**
	 * What was seen since there is no quorum. If that was the network of this process
	 * alone, nothing has happened.
	 */
	private final List<MemberChange> doubted = new ArrayList<>();

	private final List<MemberChange> unwritten = new ArrayList<>();

	MemberChanges(Mirror mirror, JsonMapper json) {
		this.json = json;
		this.mirror = mirror;
	}

	/** Compares a survey with the one before. */
	synchronized void note(EnsembleStatus status) {
		long now = status.members()
			.stream()
			.mapToLong((member) -> Objects.requireNonNullElse(member.epoch(), 0L))
			.max()
			.orElse(0);
		if (status.quorum() && now == this.epoch && status.voters() > 1) {
			// An epoch ends when its leader loses the quorum.
			this.doubted.clear();
			this.seen = this.sure;
		}
		compare(status, Instant.now());
		if (status.quorum()) {
			this.unwritten.addAll(this.doubted);
			this.doubted.clear();
			this.sure = this.seen;
			this.epoch = now;
		}
	}

	private void compare(EnsembleStatus status, Instant now) {
		Map<Integer, Boolean> answers = new TreeMap<>(this.seen);
		answers.put(MemberChange.MAJORITY, status.quorum());
		for (MemberStatus member : status.members()) {
			Integer id = member.id();
			if (id != null) {
				answers.put(id, member.answers());
			}
		}
		answers.forEach((member, answering) -> {
			Boolean before = this.seen.get(member);
			// A member that has never answered here may still be starting.
			if (before != null ? !before.equals(answering) : answering) {
				this.doubted.add(new MemberChange(member, answering, now));
			}
		});
		this.seen = answers;
	}

	/** All that are known, the oldest first. */
	synchronized List<MemberChange> all() {
		return merge(parse(written()), Stream.concat(this.unwritten.stream(), this.doubted.stream()).toList());
	}

	/** Writes what is new, if there is a connection. */
	synchronized void write() {
		Node node = written();
		List<MemberChange> noted = List.copyOf(this.unwritten);
		if (noted.isEmpty() || !this.mirror.snapshot().loaded()) {
			return;
		}
		List<MemberChange> changes = merge(parse(node), noted);
		if (changes.equals(parse(node))) {
			this.unwritten.removeAll(noted);
			return;
		}
		byte[] data = this.json.writeValueAsBytes(changes);
		Znodes znodes = Znodes.inStepWith(this.mirror);
		Stat stat = (node != null) ? node.stat() : null;
		Op write = (stat != null) ? Op.setData(CHANGES, data, stat.getVersion())
				: znodes.creation(CHANGES, data, ZnodeGrant.PRIVATE, CreateMode.PERSISTENT);
		CompletableFuture<Void> unused = znodes.commit(List.of(write), Map.of(ROOT, ZnodeGrant.PRIVATE))
			.thenAccept((reply) -> written(noted, reply));
	}

	/** Another replica may be first. Then this one tries again after the next survey. */
	private synchronized void written(List<MemberChange> noted, Reply reply) {
		if (reply.isDone()) {
			this.unwritten.removeAll(noted);
		}
		else {
			log.debug("{} was not written", CHANGES, reply.failure());
		}
	}

	private static List<MemberChange> merge(List<MemberChange> known, List<MemberChange> noted) {
		List<MemberChange> changes = new ArrayList<>(known);
		Map<Integer, MemberChange> last = new HashMap<>();
		changes.forEach((change) -> last.put(change.member(), change));
		for (MemberChange change : noted) {
			MemberChange before = last.get(change.member());
			boolean other = (before != null) ? before.answers() != change.answers() && before.at().isBefore(change.at())
					: !change.answers();
			if (other) {
				changes.add(change);
				last.put(change.member(), change);
			}
		}
		return List.copyOf(changes.subList(Math.max(0, changes.size() - MOST), changes.size()));
	}

	private @Nullable Node written() {
		return this.mirror.snapshot().node(CHANGES).orElse(null);
	}

	private List<MemberChange> parse(@Nullable Node node) {
		byte[] data = (node != null) ? node.data() : null;
		try {
			return (data != null) ? List.of(this.json.readValue(data, MemberChange[].class)) : List.of();
		}
		catch (JacksonException ex) {
			log.debug("{} has no changes of members", CHANGES, ex);
			return List.of();
		}
	}

}
