package io.roster.registry.access.teams;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.queue.FencingFloor;
import io.roster.registry.shared.BoundedCall;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the records of teams, for one task. All methods block.
 *
 * @param znodes the session
 */
record TeamStore(Znodes znodes) {

	private static final Duration BOUND = Duration.ofSeconds(10);

	/** Lets the member catch up first, so that all replicas give the same answers. */
	static TeamStore of(Coordination coordination) throws KeeperException, InterruptedException {
		Znodes znodes = Znodes.of(coordination);
		done(znodes.sync());
		return new TeamStore(znodes);
	}

	List<Stored> all() throws KeeperException, InterruptedException {
		List<Stored> teams = new ArrayList<>();
		for (Node node : decided(this.znodes.list(ZnodeRoots.TEAMS)).nodes()) {
			Stored team = TeamName.isValid(node.name()) ? find(new TeamName(node.name())) : null;
			if (team != null) {
				teams.add(team);
			}
		}
		return teams;
	}

	void commit(Op... operations) throws KeeperException, InterruptedException {
		done(this.znodes.commit(List.of(operations)));
	}

	@Nullable Stored find(TeamName team) throws KeeperException, InterruptedException {
		Node node = read(team.recordPath());
		TeamRecord record = (node != null) ? TeamRecord.read(node.data()) : null;
		if (node == null || record == null) {
			return null;
		}
		Stat stat = Objects.requireNonNull(node.stat());
		return new Stored(team, Long.toHexString(stat.getCzxid()), record, stat.getVersion());
	}

	/** The base of the floor that a root of locks had before a transaction. */
	FencingFloor floor(String locks, long zxid) throws KeeperException, InterruptedException {
		FencingFloor floor = FencingFloor.NONE;
		for (Node child : decided(this.znodes.list(locks)).nodes()) {
			Node node = FencingFloor.isStoredIn(child.name()) ? read(child.path()) : null;
			floor = (node != null && node.czxid() < zxid) ? floor.with(node.name()) : floor;
		}
		return floor;
	}

	/** A znode; {@code null} if it does not exist. */
	@Nullable Node read(String path) throws KeeperException, InterruptedException {
		Reply reply = decided(this.znodes.read(path));
		return (reply.outcome() == Outcome.NO_NODE) ? null : reply.node();
	}

	/** Waits for a reply that is neither lost nor refused. */
	static Reply decided(CompletableFuture<Reply> asked) throws KeeperException, InterruptedException {
		return BoundedCall.await(asked.thenApply(Reply::decided), BOUND);
	}

	/** Waits until a request was done. */
	static void done(CompletableFuture<Reply> asked) throws KeeperException, InterruptedException {
		decided(asked.thenApply(Reply::required));
	}

	/**
	 * A record as it was read.
	 *
	 * @param name the team
	 * @param id differs for each team that has had the name
	 * @param record the data
	 * @param version the version of the data
	 */
	record Stored(TeamName name, String id, TeamRecord record, int version) {

		/** Fails a transaction if somebody has written the record since. */
		Op check() {
			return Op.check(this.name.recordPath(), this.version);
		}

		Op replaceWith(TeamRecord other) {
			return Op.setData(this.name.recordPath(), other.bytes(), this.version);
		}

	}

}
