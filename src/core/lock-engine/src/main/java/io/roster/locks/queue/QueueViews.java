package io.roster.locks.queue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.duration.Durations;
import io.roster.locks.ClaimedTask;
import io.roster.locks.ClientKind;
import io.roster.locks.Holder;
import io.roster.locks.LazyList;
import io.roster.locks.LeaseState;
import io.roster.locks.LockCounts;
import io.roster.locks.LockKind;
import io.roster.locks.LockList;
import io.roster.locks.LockNames;
import io.roster.locks.LockSummary;
import io.roster.locks.LockView;
import io.roster.locks.Place;
import io.roster.locks.RunLease;
import org.jspecify.annotations.Nullable;

/**
 * Creates read-only API views from a snapshot of the queues. The list elements of
 * {@link #locks()} and {@link #lock} are created lazily, on the thread that reads them.
 */
public final class QueueViews {

	/**
	 * Locks with waiters come first, then other held locks, then tasks, then free locks.
	 */
	private static final Comparator<Rank> LONGEST_WAIT = Comparator.comparingLong((Rank lock) -> -lock.waitingMs())
		.thenComparing((lock) -> lock.isTask() || lock.holders() == 0)
		.thenComparingInt((lock) -> -lock.holders());

	private static final Pattern SPACES = Pattern.compile("\\s+", Pattern.UNICODE_CHARACTER_CLASS);

	private final Queues queues;

	private final FencingTokenCalculator tokens;

	private final long now;

	/**
	 * A cache of nodes by lock name and czxid, used to find the first node of a
	 * multi-lock lease.
	 */
	private final Map<String, Map<Long, QueueNode>> firstNodes = new ConcurrentHashMap<>();

	/**
	 * Creates the views for a snapshot.
	 * @param queues the snapshot of the queues
	 * @param tokens the source of the fencing tokens
	 * @param now the time of the snapshot on the replica's monotonic clock
	 */
	public QueueViews(Queues queues, FencingTokenCalculator tokens, long now) {
		this.queues = queues;
		this.tokens = tokens;
		this.now = now;
	}

	/**
	 * Returns a summary of every lock, including idle ones, sorted by name.
	 */
	public LockList locks() {
		return new LockList(revision(),
				new LazyList<>(this.queues.locks().values(), (queue, _) -> summarize(queue, null)));
	}

	/**
	 * Returns the summaries of the locks that match a search text, ignoring case.
	 * @param owner the text to find in the owner or principal of any holder or waiter, or
	 * {@code null} for all locks
	 * @param searchLockNames whether the text consists of words, each of which may be in
	 * another owner or principal, or in the name of the lock
	 * @param limit the maximum number of locks. If more match, the result has the locks
	 * with the longest waits, and the totals of all matches
	 */
	public LockList locks(@Nullable String owner, boolean searchLockNames, int limit) {
		List<String> words = toSearchWords(owner, searchLockNames);
		Collection<LockQueue> found = this.queues.locks().values();
		for (String word : words) {
			found = found.stream()
				.filter((queue) -> (searchLockNames && isInName(queue, word)) || isInLine(queue, word))
				.toList();
		}
		Function<LockQueue, LockSummary> summary = (queue) -> summarize(queue,
				words.isEmpty() ? null : findClosestMatch(queue, words));
		if (found.size() <= limit) {
			return new LockList(revision(), found.stream().map(summary).toList());
		}
		List<Rank> ranks = found.stream().map(this::rank).toList();
		// The sort is stable, so locks of the same rank stay in the order of their names.
		return new LockList(revision(),
				ranks.stream().sorted(LONGEST_WAIT).limit(limit).map(Rank::queue).map(summary).toList(),
				countInUse(ranks));
	}

	private Rank rank(LockQueue queue) {
		long waitingMs = (queue.waiters() > 0) ? ageMillis(decisiveWaiter(queue), false) : -1;
		return new Rank(queue, waitingMs, queue.task() != null, queue.holders(), queue.waiters());
	}

	/** Returns the first waiter that is no standby, or else the first standby. */
	private static QueueNode decisiveWaiter(LockQueue queue) {
		Collection<QueueNode> waiters = queue.waiterNodes();
		return waiters.stream().filter((node) -> !node.isStandby()).findFirst().orElseGet(waiters.iterator()::next);
	}

	/**
	 * Returns the holders and waiters that announce the run of a task. A lease of several
	 * locks is returned once.
	 */
	public List<RunLease> runLeases() {
		List<RunLease> runs = new ArrayList<>();
		for (LockQueue queue : this.queues.locks().values()) {
			for (QueueNode node : queue.line().values()) {
				RunLease run = this.queues.runLease(node, this.now);
				if (run != null && node.lock().equals(Collections.min(node.locks()))) {
					runs.add(run);
				}
			}
		}
		return runs;
	}

	private static LockCounts countInUse(List<Rank> found) {
		List<Rank> used = found.stream().filter((lock) -> lock.holders() + lock.waiters() > 0).toList();
		List<Rank> locks = used.stream().filter((lock) -> !lock.isTask()).toList();
		return new LockCounts(locks.size(), locks.stream().mapToInt(Rank::holders).sum(),
				locks.stream().mapToInt(Rank::waiters).sum(), used.size() - locks.size());
	}

	private static List<String> toSearchWords(@Nullable String text, boolean hasWords) {
		if (text == null) {
			return List.of();
		}
		String lowerCase = text.toLowerCase(Locale.ROOT);
		return hasWords ? SPACES.splitAsStream(lowerCase.strip()).toList() : List.of(lowerCase);
	}

	private static boolean isInName(LockQueue queue, String word) {
		return contains(queue.lock(), LockNames.stored(word).toLowerCase(Locale.ROOT));
	}

	private static boolean isInLine(LockQueue queue, String word) {
		return queue.line()
			.values()
			.stream()
			.anyMatch((node) -> contains(node.owner(), word) || contains(node.principal(), word));
	}

	/**
	 * The closest name has the most words, and is the shortest of those.
	 */
	private static LockSummary.@Nullable Match findClosestMatch(LockQueue queue, List<String> words) {
		LockSummary.Match closest = null;
		long mostWords = 0;
		int position = 0;
		for (QueueNode node : queue.line().values()) {
			boolean isOwnerCloser = countWords(node.owner(), words) >= countWords(node.principal(), words);
			String name = isOwnerCloser ? node.owner() : node.principal();
			long count = countWords(name, words);
			boolean isShorter = name != null && closest != null && name.length() < closest.owner().length();
			if (name != null && (count > mostWords || (count == mostWords && isShorter))) {
				int reportedPosition = (position < queue.holders()) ? 0 : position;
				closest = new LockSummary.Match(name, reportedPosition);
				mostWords = count;
			}
			position++;
		}
		return closest;
	}

	private static long countWords(@Nullable String name, List<String> words) {
		return words.stream().filter((word) -> contains(name, word)).count();
	}

	private static boolean contains(@Nullable String name, String searchText) {
		return name != null && name.toLowerCase(Locale.ROOT).contains(searchText);
	}

	private LockSummary summarize(LockQueue queue, LockSummary.@Nullable Match match) {
		String holderName = null;
		Long heldMs = null;
		if (queue.holders() > 0) {
			QueueNode holder = queue.holderNodes().iterator().next();
			holderName = (holder.owner() != null) ? holder.owner() : holder.principal();
			heldMs = ageMillis(holder, true);
		}
		Long waitingMs = null;
		Boolean onlyStandbys = null;
		if (queue.waiters() > 0) {
			QueueNode waiter = decisiveWaiter(queue);
			waitingMs = ageMillis(waiter, false);
			onlyStandbys = waiter.isStandby() ? true : null;
		}
		ClaimedTask task = queue.task();
		return new LockSummary(queue.lock(), queue.kind(), queue.holders(), queue.waiters(), holderName, heldMs,
				waitingMs, onlyStandbys, match, task, (task != null) ? queue.application() : null);
	}

	/**
	 * Returns the first holder in the queues of the given waiters, or {@code null} if
	 * there is none.
	 */
	public @Nullable Holder firstHolder(Collection<QueueNode> waiters) {
		for (QueueNode waiter : waiters) {
			LockQueue queue = this.queues.find(waiter.lock());
			if (queue != null && queue.holders() > 0) {
				QueueNode holder = queue.holderNodes().iterator().next();
				return new Holder(holder.lock(), holder.owner(), ageMillis(holder, true));
			}
		}
		return null;
	}

	private long ageMillis(QueueNode node, boolean holds) {
		Long since = node.heldSince();
		if (holds && since != null) {
			return ApiDurations.toNonNegativeMillis(this.now - since);
		}
		return ApiDurations.toNonNegativeMillis(this.now - node.firstSeenAt());
	}

	/**
	 * Returns the unread leases that wait behind a standby which is the first waiter.
	 * Only their data reveals whether they are standbys too.
	 */
	public List<QueueNode> unreadWaitersBehindStandbys() {
		return this.queues.locks()
			.values()
			.stream()
			.filter((queue) -> queue.waiters() > 1 && queue.waiterNodes().iterator().next().isStandby())
			.flatMap((queue) -> queue.waiterNodes().stream())
			.filter((node) -> node.type() == QueueNode.Type.UNREAD && node.lease() != null)
			.toList();
	}

	/**
	 * Returns the lease nodes whose owners are unknown, because the nodes have never been
	 * read.
	 * @param all whether to consider all nodes, or only the first holder and the first
	 * waiter of each lock. All nodes are considered if a lock is named like that of a
	 * {@linkplain ClaimedTask scheduled task}, because each may claim a run of the task,
	 * and only its owner reveals which run was due last
	 */
	public List<QueueNode> unreadLeaseNodes(boolean all) {
		List<QueueNode> unread = new ArrayList<>();
		for (LockQueue queue : this.queues.locks().values()) {
			boolean includeAll = all || queue.line().size() <= 1 || ClaimedTask.mayHaveClaims(queue.lock());
			Collection<QueueNode> candidates = includeAll ? queue.line().values() : queue.firstHoldersAndWaiters(1);
			for (QueueNode node : candidates) {
				if (node.type() == QueueNode.Type.UNREAD && node.lease() != null) {
					unread.add(node);
				}
			}
		}
		return Collections.unmodifiableList(unread);
	}

	/**
	 * Returns the view of one lock with its holders and waiters. An unknown lock is shown
	 * as an empty mutex.
	 * @param lock the name of the lock
	 * @param limit the limit, which applies separately to holders and waiters
	 */
	public LockView lock(String lock, int limit) {
		LockQueue queue = this.queues.find(lock);
		if (queue == null) {
			return new LockView(lock, LockKind.MUTEX, 1, revision(), List.of(), List.of(), null, null);
		}
		ClaimedTask task = queue.task();
		return new LockView(lock, queue.kind(), queue.permits(), revision(),
				new LazyList<>(truncate(queue.holderNodes(), limit), (node, _) -> place(node, true, 0)),
				new LazyList<>(truncate(queue.waiterNodes(), limit),
						(node, index) -> place(node, false, queue.holders() + index)),
				task, (task != null) ? queue.application() : null);
	}

	private static Collection<QueueNode> truncate(Collection<QueueNode> nodes, int limit) {
		if (nodes.size() <= limit) {
			return nodes;
		}
		return nodes.stream().limit(limit).toList();
	}

	private String revision() {
		return Long.toString(this.queues.revision());
	}

	/**
	 * Returns the views of the given nodes, omitting nodes that no longer hold or wait.
	 * The given waiters of each lock get consecutive positions after the lock's holders.
	 * @param nodes some or all of the first holders and first waiters of each queue,
	 * grouped by lock
	 */
	public List<Place> places(Collection<QueueNode> nodes) {
		List<Place> places = new ArrayList<>();
		String lock = "";
		int waiters = 0;
		for (QueueNode node : nodes) {
			if (!node.lock().equals(lock)) {
				waiters = 0;
			}
			lock = node.lock();
			LockQueue queue = this.queues.find(lock);
			QueueNode current = (queue != null) ? queue.line().get(node.name()) : null;
			if (queue != null && current != null && current.matchesCzxid(node.czxid())) {
				if (queue.holds(node.name())) {
					places.add(place(current, true, 0));
				}
				else {
					places.add(place(current, false, queue.holders() + waiters));
					waiters++;
				}
			}
		}
		return places;
	}

	/**
	 * Creates the view of one node, with its lease, owner, age and remaining TTL. Only a
	 * holder has a fencing token. Values that are not known yet are {@code null}.
	 * @param node the node
	 * @param holds whether to show the node as a holder, whose age counts from the grant,
	 * or as a waiter
	 * @param position the number of nodes ahead of a waiter. A holder always gets
	 * position 0
	 */
	public Place place(QueueNode node, boolean holds, int position) {
		LeaseData data = node.data();
		UUID lease = node.lease();
		String leaseId = (lease != null) ? lease.toString() : null;
		LeaseState state = holds ? LeaseState.HELD : LeaseState.WAITING;
		int reportedPosition = holds ? 0 : position;
		String token = null;
		if (holds && node.czxid() != QueueNode.UNKNOWN_CZXID) {
			token = Long.toString(this.tokens.tokenFor(node));
		}
		String ttl = null;
		Long expiresInMs = null;
		String revocationReason = null;
		if (data != null) {
			ttl = Durations.format(data.ttl());
			long elapsedNanos = this.now - leaseTtlStart(node);
			expiresInMs = ApiDurations.toNonNegativeMillis(data.ttlNanos() - elapsedNanos);
			revocationReason = data.revoked();
		}
		return new Place(node.lock(), leaseId, node.owner(), node.mode(), state, reportedPosition, token, ttl,
				expiresInMs, node.name().text(), clientKind(node), ageMillis(node, holds), revocationReason,
				node.principal(), node.principalType());
	}

	private static ClientKind clientKind(QueueNode node) {
		return switch (node.type()) {
			case LEASE -> ClientKind.REST;
			case UNREAD -> (node.name().lease() != null) ? ClientKind.REST : ClientKind.FOREIGN;
			case SESSION -> (node.name().lease() != null) ? ClientKind.CURATOR : ClientKind.FOREIGN;
			case OTHER -> ClientKind.FOREIGN;
		};
	}

	/**
	 * The renewals of a multi-lock lease write only to the node of the alphabetically
	 * first lock.
	 */
	private long leaseTtlStart(QueueNode node) {
		String firstLock = Collections.min(node.locks());
		if (node.lock().equals(firstLock)) {
			return node.ttlStart();
		}
		QueueNode first = this.firstNodes.computeIfAbsent(firstLock, this::indexByCzxid).get(node.czxid());
		return (first != null) ? first.ttlStart() : node.ttlStart();
	}

	private Map<Long, QueueNode> indexByCzxid(String lock) {
		Map<Long, QueueNode> nodes = new HashMap<>();
		LockQueue queue = this.queues.find(lock);
		if (queue != null) {
			for (QueueNode node : queue.line().values()) {
				nodes.put(node.czxid(), node);
			}
		}
		return nodes;
	}

	/**
	 * Returns those of the first holders and waiters of a lock whose data is unread or
	 * outdated.
	 * @param lock the name of the lock
	 * @param limit the number of holders, and the number of waiters, to examine
	 */
	public List<QueueNode> outdatedNodes(String lock, int limit) {
		LockQueue queue = this.queues.find(lock);
		if (queue == null) {
			return List.of();
		}
		return queue.firstHoldersAndWaiters(limit).stream().filter((node) -> !node.isDataCurrent()).toList();
	}

	/**
	 * Returns the names of the locks whose configuration is unread or outdated.
	 * @param lock the only lock to examine, or {@code null} for all locks
	 */
	public List<String> outdatedLocks(@Nullable String lock) {
		Stream<LockQueue> candidates;
		if (lock != null) {
			candidates = Stream.ofNullable(this.queues.find(lock));
		}
		else {
			candidates = this.queues.locks().values().stream();
		}
		return candidates.filter((queue) -> !queue.isConfigCurrent()).map(LockQueue::lock).toList();
	}

	/**
	 * What decides whether a lock is in a limited list. {@code waitingMs} is negative
	 * without a waiter.
	 */
	private record Rank(LockQueue queue, long waitingMs, boolean isTask, int holders, int waiters) {
	}

}
