package io.roster.registry.instances.lane;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.Subscription;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.lane.Shares;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.shared.Deadline;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.changes.ChangeLog;
import io.roster.registry.shared.changes.ChangeLogEntry;
import io.roster.registry.shared.problem.Problem;
import jakarta.annotation.PreDestroy;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Reads and writes the percentage of requests that each lane receives. All shares are
 * stored in one znode, so that concurrent operators cannot assign more than 100% in
 * total.
 */
@Component
public class LaneShares {

	private final Coordination coordination;

	private final ChangeLog changeLog;

	private final Mirror mirror;

	/**
	 * Starts mirroring the znode of the shares in the background.
	 */
	LaneShares(Coordination coordination, ChangeLog changeLog) {
		this.coordination = coordination;
		this.changeLog = changeLog;
		this.mirror = coordination.mirror(Shares.PATH, MirrorOptions.withData());
	}

	/**
	 * Returns the shares from the local mirror.
	 * @return the shares, which are empty until they have been loaded
	 */
	public Shares get() {
		return Shares.fromSnapshot(this.mirror.snapshot());
	}

	/**
	 * Returns what counts for findings and alerts with the current shares.
	 * @return the scope, which has no lanes until the shares have been loaded
	 */
	public FindingScope findingScope() {
		return new FindingScope(get().lanes());
	}

	/**
	 * Registers a listener that runs at every event of the mirror of the shares, so it
	 * may also run without a change.
	 * @param listener the listener, which runs on ZooKeeper's event thread and must not
	 * block
	 * @return the subscription, which removes the listener when it is closed
	 */
	public Subscription onChange(Runnable listener) {
		return this.mirror.subscribe((_) -> listener.run());
	}

	/**
	 * Fails with status 503 if the shares have not been loaded yet.
	 */
	void requireLoaded() {
		Problem.requireLoaded(this.mirror.snapshot().loaded(), this.mirror::refusal);
	}

	/**
	 * Sets the share of a lane and records the change in the change log, creating the
	 * znode if necessary. A share of 0 removes the lane's share. Returns all shares once
	 * the local mirror shows the change. Fails for an invalid percentage, for a total
	 * above 100, and for a share of 0 for an unknown lane while another lane has a share.
	 * @param ifPercent the share that the lane must have, or {@code null} for any
	 * @param hasInstances whether the lane has instances. A lane with neither instances
	 * nor a share is unknown
	 */
	Shares set(String lane, BigDecimal percent, @Nullable BigDecimal ifPercent, boolean hasInstances, Author author)
			throws KeeperException, InterruptedException {
		Deadline deadline = Deadline.start();
		Znodes znodes = Znodes.of(this.coordination);
		deadline.await(znodes.ensure(ZnodeRoots.ROSTER, ZnodeGrant.PRIVATE));
		deadline.awaitSuccess(znodes.ensure(Shares.PATH, ZnodeGrant.READABLE));
		while (true) {
			Node node = deadline.awaitSuccess(znodes.read(Shares.PATH)).node();
			Shares before = Shares.parse(node.data());
			requireShare(before, lane, ifPercent);
			if (percent.signum() == 0 && !hasInstances) {
				rejectUnknownLane(before, lane);
			}
			Shares after = InvalidRequestException.checked("percent", () -> before.with(lane, percent));
			Op write = Op.setData(Shares.PATH, after.toBytes(), Objects.requireNonNull(node.stat()).getVersion());
			Op record = this.changeLog.toOperation(ChangeLogEntry.ofShare(lane, before, after, author));
			try {
				deadline.awaitSuccess(znodes.commit(List.of(write, record)));
				deadline.await(this.mirror.caughtUp());
				return after;
			}
			catch (KeeperException.BadVersionException _) {
				// Another operator has changed the shares, so read them again.
			}
		}
	}

	private static void requireShare(Shares shares, String lane, @Nullable BigDecimal expected) {
		BigDecimal current = shares.percent(lane);
		if (expected != null && expected.compareTo(current) != 0) {
			throw Problem.SHARE_CHANGED
				.exception("The lane %s has a share of %s%%, and not %s%%.".formatted(lane, current.toPlainString(),
						expected))
				.with("percent", current);
		}
	}

	private static void rejectUnknownLane(Shares shares, String lane) {
		if (!shares.lanes().isEmpty() && !shares.lanes().contains(lane)) {
			List<String> others = shares.lanes()
				.stream()
				.map((each) -> each + " (" + shares.percent(each).toPlainString() + "%)")
				.toList();
			throw new InvalidRequestException("lane",
					"The lane %s has no share and no instance. These lanes have a share: %s.".formatted(lane,
							String.join(", ", others)));
		}
	}

	@PreDestroy
	void close() {
		this.mirror.close();
	}

}
