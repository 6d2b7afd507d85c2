package io.roster.registry.instances.lane;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Subscription;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.lane.Shares;
import io.roster.http.problem.InvalidRequestException;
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
	 * Registers a listener that runs at every event of the mirror of the shares, so it
	 * may also run without a change.
	 * @param listener the listener, which runs on ZooKeeper's event thread and must not
	 * block
	 * @return the subscription, which removes the listener when it is closed
	 */
	public Subscription onChange(Runnable listener) {
		return this.mirror.subscribe((event) -> listener.run());
	}

	/**
	 * Fails with status 503 if the shares have not been loaded yet.
	 */
	void requireLoaded() {
		Problem.requireLoaded(this.mirror.snapshot().loaded(), this.mirror::refusal);
	}

	/**
	 * Sets the share of a lane and records the change in the change log, creating the
	 * znode if necessary. A share of 0 removes the lane's share. The future completes
	 * with all shares once the local mirror shows the change. It fails for an invalid
	 * percentage, for a total above 100, and for a share of 0 for an unknown lane while
	 * another lane has a share.
	 * @param ifPercent the share that the lane must have, or {@code null} for any
	 * @param hasInstances whether the lane has instances. A lane with neither instances
	 * nor a share is unknown
	 */
	CompletableFuture<Shares> set(String lane, BigDecimal percent, @Nullable BigDecimal ifPercent, boolean hasInstances,
			Author author) {
		Znodes znodes = Znodes.of(this.coordination);
		return znodes.ensure(ZnodeRoots.ROSTER, ZnodeGrant.PRIVATE)
			.thenCompose((reply) -> znodes.ensure(Shares.PATH, ZnodeGrant.READABLE))
			.thenApply(Reply::requireSuccess)
			.thenCompose((reply) -> write(znodes, lane, percent, ifPercent, hasInstances, author))
			.thenCompose((shares) -> this.mirror.caughtUp().thenApply((done) -> shares));
	}

	private CompletableFuture<Shares> write(Znodes znodes, String lane, BigDecimal percent,
			@Nullable BigDecimal ifPercent, boolean hasInstances, Author author) {
		return znodes.read(Shares.PATH).thenApply(Reply::node).thenCompose((node) -> {
			Shares before = Shares.parse(node.data());
			BigDecimal current = before.percent(lane);
			if (ifPercent != null && ifPercent.compareTo(current) != 0) {
				throw Problem.SHARE_CHANGED
					.exception("The lane %s has a share of %s%%, and not %s%%.".formatted(lane, current.toPlainString(),
							ifPercent))
					.with("percent", current);
			}
			boolean isUnknownLane = !hasInstances && !before.lanes().contains(lane);
			if (percent.signum() == 0 && isUnknownLane && !before.lanes().isEmpty()) {
				List<String> others = before.lanes()
					.stream()
					.map((each) -> each + " (" + before.percent(each).toPlainString() + "%)")
					.toList();
				throw new InvalidRequestException("lane",
						"The lane %s has no share and no instance. These lanes have a share: %s.".formatted(lane,
								String.join(", ", others)));
			}
			Shares after = InvalidRequestException.checked("percent", () -> before.with(lane, percent));
			Op write = Op.setData(Shares.PATH, after.toBytes(), Objects.requireNonNull(node.stat()).getVersion());
			Op record = this.changeLog.toOperation(ChangeLogEntry.ofShare(lane, before, after, author));
			return znodes.commit(List.of(write, record)).thenCompose((reply) -> {
				if (reply.failure() instanceof KeeperException.BadVersionException) {
					return write(znodes, lane, percent, ifPercent, hasInstances, author);
				}
				return CompletableFuture.completedFuture(reply.requireSuccess()).thenApply((done) -> after);
			});
		});
	}

	@PreDestroy
	void close() {
		this.mirror.close();
	}

}
