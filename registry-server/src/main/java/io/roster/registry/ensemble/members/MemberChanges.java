package io.roster.registry.ensemble.members;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The history of when members stopped and resumed responding, stored in one znode that
 * all replicas share. A replica writes only the transitions that it has observed itself,
 * so that two replicas that can reach different members do not keep contradicting each
 * other.
 */
@Slf4j
@RequiredArgsConstructor
final class MemberChanges {

	static final String ROOT = ZnodeRoots.ROSTER + "/members";

	private static final String CHANGES = ROOT + "/changes";

	private static final int MAX_CHANGES = 200;

	private final Mirror mirror;

	private final JsonMapper json;

	private Map<Integer, Boolean> lastAvailability = Map.of();

	/**
	 * Whether each member responded in the last survey that found a quorum, by id.
	 */
	private Map<Integer, Boolean> confirmedAvailability = Map.of();

	/**
	 * The epoch in the last survey that found a quorum.
	 */
	private long epoch;

	/**
	 * The changes observed since the quorum appeared to be lost. They are discarded if it
	 * turns out that only this process was cut off from the network.
	 */
	private final List<MemberChange> unconfirmed = new ArrayList<>();

	private final List<MemberChange> pending = new ArrayList<>();

	/**
	 * Records the differences between the given survey and the previous one. Changes are
	 * queued for writing only once there is a quorum. Those observed without a quorum are
	 * discarded if an ensemble of several voters turns out to be still in the same epoch.
	 */
	synchronized void recordSurvey(EnsembleStatus status) {
		long currentEpoch = Diagnosis.newestEpoch(status);
		if (status.quorum() && currentEpoch == this.epoch && status.voters() > 1) {
			// An epoch ends when its leader loses the quorum, so the quorum was never
			// lost.
			this.unconfirmed.clear();
			this.lastAvailability = this.confirmedAvailability;
		}
		detectChanges(status, Instant.now());
		if (status.quorum()) {
			this.pending.addAll(this.unconfirmed);
			this.unconfirmed.clear();
			this.confirmedAvailability = this.lastAvailability;
			this.epoch = currentEpoch;
		}
	}

	private void detectChanges(EnsembleStatus status, Instant now) {
		Map<Integer, Boolean> answers = new TreeMap<>(this.lastAvailability);
		answers.put(MemberChange.MAJORITY, status.quorum());
		for (MemberStatus member : status.members()) {
			Integer id = member.id();
			if (id != null) {
				answers.put(id, member.answers());
			}
		}
		answers.forEach((member, answering) -> {
			// A member that has never responded to this replica may still be starting.
			boolean wasAnswering = this.lastAvailability.getOrDefault(member, false);
			if (answering != wasAnswering) {
				this.unconfirmed.add(new MemberChange(member, answering, now));
			}
		});
		this.lastAvailability = answers;
	}

	/**
	 * Returns the stored changes merged with the pending and unconfirmed ones, oldest
	 * first for each member.
	 */
	synchronized List<MemberChange> all() {
		return merge(parse(storedZnode()), Stream.concat(this.pending.stream(), this.unconfirmed.stream()).toList());
	}

	/**
	 * Merges the pending changes into the shared znode asynchronously, creating it if
	 * necessary. If they add nothing to the stored history, they are dropped without a
	 * write. Does nothing if no change is pending or the mirror has not been loaded.
	 */
	synchronized void flush() {
		Node node = storedZnode();
		List<MemberChange> observed = List.copyOf(this.pending);
		if (observed.isEmpty() || !this.mirror.snapshot().loaded()) {
			return;
		}
		List<MemberChange> changes = merge(parse(node), observed);
		if (changes.equals(parse(node))) {
			this.pending.removeAll(observed);
			return;
		}
		byte[] data = this.json.writeValueAsBytes(changes);
		Znodes znodes = Znodes.inStepWith(this.mirror);
		Stat stat = (node != null) ? node.stat() : null;
		Op write;
		if (stat != null) {
			write = Op.setData(CHANGES, data, stat.getVersion());
		}
		else {
			write = znodes.createOp(CHANGES, data, ZnodeGrant.PRIVATE, CreateMode.PERSISTENT);
		}
		var _ = znodes.commit(List.of(write), Map.of(ROOT, ZnodeGrant.PRIVATE))
			.thenAccept((reply) -> onWriteCompleted(observed, reply));
	}

	/**
	 * After a failure, for example because another replica wrote first, the changes are
	 * retried after the next survey.
	 */
	private synchronized void onWriteCompleted(List<MemberChange> observed, Reply reply) {
		if (reply.isDone()) {
			this.pending.removeAll(observed);
		}
		else {
			log.debug("{} was not written", CHANGES, reply.failure());
		}
	}

	private static List<MemberChange> merge(List<MemberChange> stored, List<MemberChange> observed) {
		List<MemberChange> changes = new ArrayList<>(stored);
		Map<Integer, MemberChange> last = new HashMap<>();
		changes.forEach((change) -> last.put(change.member(), change));
		for (MemberChange change : observed) {
			MemberChange before = last.get(change.member());
			if (isNewTransition(before, change)) {
				changes.add(change);
				last.put(change.member(), change);
			}
		}
		return List.copyOf(changes.subList(Math.max(0, changes.size() - MAX_CHANGES), changes.size()));
	}

	private static boolean isNewTransition(@Nullable MemberChange previous, MemberChange change) {
		if (previous == null) {
			return !change.answers();
		}
		return previous.answers() != change.answers() && previous.at().isBefore(change.at());
	}

	private @Nullable Node storedZnode() {
		return this.mirror.snapshot().node(CHANGES).orElse(null);
	}

	private List<MemberChange> parse(@Nullable Node node) {
		byte[] data = (node != null) ? node.data() : null;
		if (data == null) {
			return List.of();
		}
		try {
			return List.of(this.json.readValue(data, MemberChange[].class));
		}
		catch (JacksonException ex) {
			log.debug("{} does not contain a valid list of member changes", CHANGES, ex);
			return List.of();
		}
	}

}
