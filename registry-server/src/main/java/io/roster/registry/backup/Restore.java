package io.roster.registry.backup;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.coordination.Node;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.data.StatPersisted;
import org.jspecify.annotations.Nullable;

/**
 * One restore. It creates what is missing, and gives the others the data of the backup.
 * What was created since stays. It changes nothing if the backup is damaged, and can be
 * repeated if it was interrupted.
 */
final class Restore {

	private static final int MOST_PATHS = 100;

	/** Creates and deletes in one transaction. */
	private static final int TOGETHER = 500;

	/** Further numbers would take minutes. */
	private static final int MOST_NUMBERS = 2_000_000;

	private static final Pattern SEQUENTIAL = Pattern.compile(".*(\\d{10})");

	private static final Instant FENCING_BEGIN = Instant.parse("2026-01-01T00:00:00Z");

	private final Znodes znodes;

	private final RestoreScope scope;

	/** The znodes directly below the root, which tell one ensemble from another. */
	private final List<StoredZnode> tops = new ArrayList<>();

	private final Map<Action, List<String>> paths = new HashMap<>();

	private final Map<Action, Integer> counts = new HashMap<>();

	/** How many znodes were ever created below a znode of the backup. */
	private final Map<String, Integer> children = new HashMap<>();

	/** The next numbers below the parents of sequential znodes. */
	private final Map<String, Integer> numbers = new HashMap<>();

	/** The size of the largest znode among those on their way. */
	private int largest;

	private int count;

	private long lastChange;

	/** The greatest number of seconds that has raised the fencing tokens before. */
	private long fencingBase;

	Restore(Znodes znodes, RestoreScope scope) {
		this.znodes = znodes;
		this.scope = scope;
	}

	/**
	 * Reads the backup to its end, and looks which ensemble it is of.
	 * @return whether it is another one
	 */
	boolean isOfAnotherEnsemble(Path backup) throws KeeperException, TimeoutException, InterruptedException {
		SnapshotReader.read(backup, this::learn);
		this.scope.requireChosen();
		boolean isOther = !this.tops.isEmpty();
		for (StoredZnode top : this.tops) {
			Reply now = Answers.await(this.znodes.read(top.path()));
			isOther &= !now.isDone() || !isSame(top.stat(), now.node().stat());
		}
		return isOther;
	}

	/**
	 * New ensembles make the same znodes in the same transactions, and at other times.
	 */
	private static boolean isSame(StatPersisted before, @Nullable Stat now) {
		return now != null && now.getCzxid() == before.getCzxid() && now.getCtime() == before.getCtime();
	}

	private void learn(StoredZnode znode) {
		this.scope.learn(znode);
		this.count++;
		this.lastChange = Math.max(this.lastChange, znode.stat().getMtime());
		if (znode.stat().getCversion() > 0) {
			this.children.put(znode.path(), znode.stat().getCversion());
		}
		if (this.scope.isFencingBase(znode.path())) {
			learnFencingBase(znode.path());
		}
		if (znode.path().lastIndexOf('/') == 0 && znode.stat().getCzxid() != 0) {
			this.tops.add(znode);
		}
	}

	private void learnFencingBase(String path) {
		String seconds = path.substring(path.lastIndexOf('-') + 1);
		this.fencingBase = Math.max(this.fencingBase, seconds.matches("\\d{1,10}") ? Long.parseLong(seconds) : 0);
	}

	/**
	 * Raises the fencing tokens above all that another ensemble has given.
	 * @param locks the root of the locks
	 */
	void raiseFencingTokens(String locks, Instant now) throws KeeperException, TimeoutException, InterruptedException {
		Answers.await(this.znodes.list(locks))
			.nodes()
			.stream()
			.map(Node::path)
			.filter(this.scope::isFencingBase)
			.forEach(this::learnFencingBase);
		// The clock may be wrong.
		long seconds = Math.max(Duration.between(FENCING_BEGIN, now).toSeconds(), this.fencingBase + 1);
		byte[] why = "Written by a restore. Do not delete: fencing tokens would fall.".getBytes(StandardCharsets.UTF_8);
		Answers.done(this.znodes.ensure(locks + RestoreScope.FENCING_BASE + seconds, why, ZnodeGrant.SHARED));
	}

	/**
	 * Restores.
	 * @param isDryRun whether to look only
	 */
	void run(Path backup, boolean isDryRun) throws KeeperException, TimeoutException, InterruptedException {
		Deque<Write> writes = new ArrayDeque<>();
		List<Exception> failures = new ArrayList<>();
		SnapshotReader.read(backup, (znode) -> {
			if (failures.isEmpty() && this.scope.includes(znode)) {
				learnNumber(znode.path());
				writes.add(new Write(znode, restore(znode, isDryRun)));
				this.largest = Math.max(this.largest, znode.size());
				if (writes.size() >= Answers.together(this.largest)) {
					takeAll(writes, failures);
				}
			}
		});
		takeAll(writes, failures);
		for (Exception failure : failures) {
			rethrow(failure);
		}
		if (!isDryRun) {
			for (Map.Entry<String, Integer> last : this.numbers.entrySet()) {
				continueNumbers(last.getKey(), last.getValue());
			}
		}
	}

	private static void rethrow(Exception failure) throws KeeperException, TimeoutException, InterruptedException {
		if (failure instanceof KeeperException refusal) {
			throw refusal;
		}
		if (failure instanceof TimeoutException late) {
			throw late;
		}
		if (failure instanceof InterruptedException interruption) {
			throw interruption;
		}
		throw new IllegalStateException(failure);
	}

	private void takeAll(Deque<Write> writes, List<Exception> failures) {
		this.largest = 0;
		try {
			if (!writes.isEmpty()) {
				// One wait for all of them.
				Answers.await(writes.getLast().end());
			}
			while (!writes.isEmpty()) {
				Write write = writes.remove();
				take(Answers.await(write.end()), write.znode().path());
			}
		}
		catch (KeeperException | TimeoutException | InterruptedException ex) {
			failures.add(ex);
			writes.clear();
		}
	}

	private void take(Action action, String path) {
		this.counts.merge(action, 1, Integer::sum);
		List<String> some = this.paths.computeIfAbsent(action, (added) -> new ArrayList<>());
		if (action != Action.NONE && some.size() < MOST_PATHS) {
			some.add(path);
		}
	}

	private void learnNumber(String path) {
		String parent = path.substring(0, Math.max(1, path.lastIndexOf('/')));
		int created = this.children.getOrDefault(parent, 0);
		Matcher number = SEQUENTIAL.matcher(path);
		// Other names may end with digits, too.
		if (number.matches() && Long.parseLong(number.group(1)) < created) {
			this.numbers.put(parent, created);
		}
	}

	/**
	 * Replies come in the order of the requests, so a parent is created before those
	 * below it.
	 */
	private CompletableFuture<Action> restore(StoredZnode znode, boolean isDryRun) {
		String path = znode.path();
		byte[] data = znode.data();
		return this.znodes.read(path).thenCompose((reply) -> {
			Node now = reply.isDone() ? reply.node() : null;
			if (now != null && (this.scope.keepsData(path) || Arrays.equals(now.data(), data))) {
				return CompletableFuture.completedFuture(Action.NONE);
			}
			if (reply.outcome() == Outcome.REFUSED) {
				return CompletableFuture.completedFuture(Action.REFUSED);
			}
			Action action = (now != null) ? Action.CHANGED : Action.CREATED;
			if (now == null && reply.outcome() != Outcome.NO_NODE) {
				reply.required();
			}
			if (isDryRun) {
				return CompletableFuture.completedFuture(action);
			}
			Op write = (now != null) ? Op.setData(path, data, Znodes.ANY)
					: Op.create(path, data, acl(znode), CreateMode.PERSISTENT);
			return this.znodes.commit(List.of(write)).thenApply((written) -> {
				if (written.outcome() == Outcome.LOST) {
					written.required();
				}
				return written.isDone() ? action : Action.REFUSED;
			});
		});
	}

	/**
	 * Passwords may have changed since the backup. Then its ACLs would lock Roster out.
	 */
	private List<ACL> acl(StoredZnode znode) {
		if (this.scope.isOfTeamRecords(znode.path())) {
			return this.znodes.access().acl(ZnodeGrant.PRIVATE);
		}
		if (this.scope.isTeam(znode.path())) {
			// The rounds over the teams remove a former user of Roster.
			List<ACL> acl = new ArrayList<>(znode.acl());
			this.znodes.access().own().forEach((user) -> acl.add(new ACL(Perms.ALL, user.id())));
			return acl;
		}
		if (this.scope.isConfiguration(znode.path()) || this.scope.isQuotaOfTeam(znode.path())) {
			return this.znodes.access().acl(ZnodeGrant.READABLE);
		}
		return this.scope.isShared(znode.path()) ? this.znodes.access().acl(ZnodeGrant.SHARED) : znode.acl();
	}

	/**
	 * ZooKeeper numbers a sequential znode with the number of creates below its parent.
	 * In another ensemble, this would give the numbers of the backup again.
	 */
	private void continueNumbers(String parent, int next)
			throws KeeperException, TimeoutException, InterruptedException {
		Reply reply = Answers.await(this.znodes.read(parent));
		int missing = reply.isDone() ? next - StoredZnode.created(Objects.requireNonNull(reply.node().stat())) : 0;
		if (missing > MOST_NUMBERS) {
			take(Action.REFUSED, parent);
			return;
		}
		String name = (parent.equals("/") ? "" : parent) + "/roster-restore";
		List<Op> pair = List.of(this.znodes.creation(name, new byte[0], ZnodeGrant.PRIVATE, CreateMode.PERSISTENT),
				Op.delete(name, Znodes.ANY));
		while (missing > 0) {
			int pairs = Math.min(missing, TOGETHER);
			List<Op> changes = new ArrayList<>();
			for (int i = 0; i < pairs; i++) {
				changes.addAll(pair);
			}
			Reply numbered = Answers.await(this.znodes.commit(changes));
			if (numbered.outcome() == Outcome.REFUSED) {
				take(Action.REFUSED, parent);
				return;
			}
			if (numbered.failure() != null) {
				throw numbered.failure();
			}
			missing -= pairs;
		}
	}

	RestoreView view(boolean isOtherEnsemble) {
		return new RestoreView(Instant.ofEpochMilli(this.lastChange), this.count, some(Action.CREATED),
				some(Action.CHANGED), some(Action.REFUSED), isOtherEnsemble);
	}

	private RestoreView.Some some(Action action) {
		return new RestoreView.Some(this.counts.getOrDefault(action, 0), this.paths.getOrDefault(action, List.of()));
	}

	private enum Action {

		NONE, CREATED, CHANGED, REFUSED

	}

	/**
	 * A write on its way.
	 *
	 * @param znode what is restored
	 * @param end what was done
	 */
	private record Write(StoredZnode znode, CompletableFuture<Action> end) {
	}

}
