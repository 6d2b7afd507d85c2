package io.roster.locks.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

import io.roster.coordination.Mirror;
import io.roster.coordination.Node;
import io.roster.coordination.Subscription;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.store.StoreReply.StoredZnode;
import io.roster.locks.store.StoreRequest.Change;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * A replica's access to the znodes of the locks, backed by a {@link Mirror}.
 * <p>
 * Events and replies are delivered one at a time, in the order of the ensemble's
 * transactions. A reply follows the events of its own transaction. So when a reply
 * arrives, the event listener has seen exactly the state that the request found or
 * produced. This holds because every request is sent through {@link Znodes} that are
 * synchronized with the mirror.
 * <p>
 * Writes to single nodes go through {@link WriteBatches}, which combines concurrent
 * writes into one transaction and replies to each of them separately.
 */
public final class LockStore implements AutoCloseable {

	/**
	 * The maximum number of attempts to create a node. A lock's znode may be deleted
	 * between its creation and its use.
	 */
	private static final int CREATE_TRIES = 5;

	/**
	 * The maximum number of znodes to read in one request, if their data fits into one
	 * reply.
	 */
	private static final int MOST_READS = 16;

	/**
	 * Half of ZooKeeper's default {@code jute.maxbuffer}, which limits the size of a
	 * reply.
	 */
	private static final int MAX_ANSWER = 512 * 1024;

	/**
	 * The size limit of {@link #suspects}. Paths of deleted znodes are never read again,
	 * and would otherwise accumulate.
	 */
	private static final int MOST_SUSPECTS = 10_000;

	/**
	 * The retry delay after access is denied, when an operator has to correct credentials
	 * or an ACL.
	 */
	private static final Duration REFUSED_RETRY_AFTER = Duration.ofSeconds(5);

	private final Mirror mirror;

	private final Supplier<Znodes> znodes;

	private final WriteBatches batches;

	private Executor executor = (task) -> {
		throw new IllegalStateException("the store is not open");
	};

	private @Nullable Subscription subscription;

	/**
	 * The paths that were being read in one request when the connection was lost. An
	 * oversized reply closes the connection, so these znodes are next read individually,
	 * which reveals the size of their data.
	 */
	private final Set<String> suspects = new HashSet<>();

	/**
	 * The largest data size, in bytes, of all znodes that were read together with others.
	 */
	private int largestData = 1;

	/**
	 * Creates a store for the znodes below the root of a mirror.
	 * @param mirror the mirror, which is closed together with this store
	 * @param znodes the supplier of the {@link Znodes} that are synchronized with the
	 * mirror
	 * @param writesTogether whether to combine writes into one transaction while other
	 * writes are in flight
	 */
	public LockStore(Mirror mirror, Supplier<Znodes> znodes, boolean writesTogether) {
		this.mirror = mirror;
		this.znodes = znodes;
		this.batches = new WriteBatches(mirror, znodes, (task) -> this.executor.execute(task), writesTogether);
	}

	/**
	 * Returns the absolute root path of the locks.
	 */
	public String root() {
		return this.mirror.root();
	}

	/**
	 * Subscribes to the mirror and starts delivering events.
	 * @param executor the serial executor, which runs tasks one at a time and in order.
	 * Events and replies are delivered in it, and {@link #send} must be called in it
	 * @param events the event listener, which first receives a
	 * {@link StoreEvent.Resynced}
	 */
	public void open(Executor executor, Consumer<StoreEvent> events) {
		this.executor = executor;
		MirrorEvents translated = new MirrorEvents(this.mirror);
		this.subscription = this.mirror
			.subscribe((event) -> executor.execute(() -> events.accept(translated.translate(event))));
	}

	/**
	 * Sends a request to the ensemble asynchronously.
	 * @param request the request
	 * @param reply the callback, which is called once with the reply
	 */
	public void send(StoreRequest request, Consumer<StoreReply> reply) {
		Consumer<Reply> then = (answer) -> reply.accept(reply(answer));
		if (request instanceof StoreRequest.Create create) {
			create(create, CREATE_TRIES, List.of(), reply);
		}
		else if (request instanceof StoreRequest.Read read) {
			read(read.paths(), new ArrayList<>(), null, reply);
		}
		else if (request instanceof StoreRequest.Names list) {
			take(znodes().list(list.path()), then);
		}
		else if (request instanceof StoreRequest.Commit commit) {
			commit(commit, then);
		}
		else {
			take(znodes().sync(), then);
		}
	}

	/**
	 * Creates a znode and its ancestors if they do not exist. The creation is ordered
	 * before any node that this replica creates later.
	 * @param path the path of the znode
	 * @param data the data of the znode
	 * @param reply the callback, which is called once with the reply
	 */
	public void ensure(String path, byte[] data, Consumer<StoreReply> reply) {
		take(znodes().ensure(path, data, ZnodeGrant.SHARED), (answer) -> reply.accept(reply(answer)));
	}

	/**
	 * Deletes a znode, after all requests that this replica has already sent. The reply
	 * is ignored.
	 */
	public void delete(String path) {
		CompletableFuture<Reply> unused = znodes().delete(path);
	}

	private Znodes znodes() {
		return this.znodes.get();
	}

	/**
	 * Passes a reply to the callback in the serial executor, after all events that
	 * preceded the reply. This method also runs in the executor, and so blocks the event
	 * thread at its next event. A reply that is already complete therefore cannot have
	 * overtaken an event.
	 */
	private <T> void take(CompletableFuture<T> reply, Consumer<T> then) {
		CompletableFuture<Void> unused = reply.thenAccept((answer) -> this.executor.execute(() -> then.accept(answer)));
	}

	/**
	 * Converts a ZooKeeper reply to a {@link StoreReply} with either the znodes or the
	 * failure.
	 */
	private StoreReply reply(Reply answer) {
		if (!answer.isDone()) {
			return new StoreReply(answer.outcome(), failure(answer));
		}
		return StoreReply.done(answer.nodes().stream().map(StoredZnode::of).toList());
	}

	/**
	 * Returns the exception to report for a request that the ensemble rejected, or
	 * {@code null} if there was no error or the connection was lost. Denied access
	 * becomes a {@link LocksUnavailableException}, because a later retry may succeed.
	 */
	private @Nullable RuntimeException failure(Reply answer) {
		KeeperException failure = answer.failure();
		if (failure == null || answer.outcome() == Outcome.LOST) {
			return null;
		}
		if (failure instanceof KeeperException.NoAuthException) {
			String message = this.mirror.access().refusalOf(String.valueOf(failure.getPath()));
			return new LocksUnavailableException(message, REFUSED_RETRY_AFTER);
		}
		return new IllegalStateException("the ensemble rejected the request: " + failure.code(), failure);
	}

	/**
	 * Creates the requested queue nodes in one transaction. If a lock has no znode yet,
	 * creates that znode and retries.
	 * @param tries the number of remaining attempts, including this one
	 * @param made the replies to the creation of lock znodes in earlier attempts
	 */
	private void create(StoreRequest.Create request, int tries, List<CompletableFuture<Reply>> made,
			Consumer<StoreReply> reply) {
		Znodes znodes = znodes();
		List<Op> nodes = request.nodes()
			.stream()
			.map((node) -> znodes.creation(node.lock() + "/" + node.prefix(), request.data(), ZnodeGrant.READABLE,
					CreateMode.PERSISTENT_SEQUENTIAL))
			.toList();
		Consumer<Reply> then = (answer) -> {
			Reply because = answer.becauseOf(made);
			if (because.outcome() == Outcome.NO_NODE && tries > 1) {
				List<CompletableFuture<Reply>> locks = new ArrayList<>(made);
				for (StoreRequest.NewNode node : request.nodes()) {
					locks.add(znodes().ensure(node.lock(), request.lockData(), ZnodeGrant.SHARED));
				}
				create(request, tries - 1, locks, reply);
			}
			else if (because.isDone()) {
				created(because.nodes(), made, reply);
			}
			else {
				reply.accept(reply(because));
			}
		};
		if (nodes.size() == 1) {
			this.batches.send(new NodeWrite(nodes.get(0), request.data().length, false, then));
		}
		else {
			take(znodes.commit(nodes), then);
		}
	}

	/**
	 * Determines the czxid of newly created nodes, and then replies to the create
	 * request.
	 * <p>
	 * The reply to a transaction has no czxid, so it is taken from the preceding event in
	 * the mirror. Servers older than 3.9 omit it from events, in which case the first
	 * node is read. The czxid remains unknown if that node has already been deleted.
	 */
	private void created(List<Node> nodes, List<CompletableFuture<Reply>> made, Consumer<StoreReply> reply) {
		Node first = nodes.get(0);
		List<StoredZnode> locks = made.stream()
			.flatMap((lock) -> lock.getNow(Reply.done(List.of())).nodes().stream())
			.map(StoredZnode::of)
			.toList();
		LongConsumer identified = (czxid) -> {
			List<StoredZnode> createdNodes = nodes.stream()
				.map((node) -> new StoredZnode(node.path(), czxid, 0, false, null))
				.toList();
			reply.accept(new StoreReply(Outcome.DONE, createdNodes, locks, null));
		};
		long czxid = first.czxid();
		if (czxid == Node.UNKNOWN) {
			czxid = this.mirror.snapshot().node(first.path()).map(Node::czxid).orElse(Node.UNKNOWN);
		}
		if (czxid != Node.UNKNOWN) {
			identified.accept(czxid);
			return;
		}
		take(znodes().read(first.path()), (read) -> {
			if (read.isDone()) {
				identified.accept(read.node().czxid());
			}
			else if (read.outcome() == Outcome.NO_NODE) {
				identified.accept(Node.UNKNOWN);
			}
			else {
				reply.accept(reply(read));
			}
		});
	}

	/**
	 * Sends the changes as one transaction, creating missing parents of new znodes. A
	 * single update, delete or check may be batched with other writes.
	 */
	private void commit(StoreRequest.Commit request, Consumer<Reply> then) {
		Znodes znodes = znodes();
		List<Op> ops = new ArrayList<>();
		Map<String, ZnodeGrant> above = new HashMap<>();
		int written = 0;
		for (Change change : request.changes()) {
			if (change instanceof Change.CreateLock create) {
				ops.add(znodes.creation(create.path(), create.data(), ZnodeGrant.SHARED, CreateMode.PERSISTENT));
				above.put(this.mirror.root(), ZnodeGrant.SHARED);
			}
			else if (change instanceof Change.CreateRecord create) {
				String path = create.op().getPath();
				ops.add(create.op());
				above.put(path.substring(0, path.lastIndexOf('/')), ZnodeGrant.PRIVATE);
			}
			else if (change instanceof Change.Update update) {
				ops.add(Op.setData(update.path(), update.data(), update.version()));
				written = update.data().length;
			}
			else if (change instanceof Change.Remove remove) {
				ops.add(Op.delete(remove.path(), remove.version()));
			}
			else if (change instanceof Change.Check check) {
				ops.add(Op.check(check.path(), check.version()));
			}
		}
		if (!above.isEmpty()) {
			take(znodes.commit(ops, above), then);
		}
		else if (ops.size() > 1) {
			take(znodes.commit(ops), then);
		}
		else {
			this.batches.send(new NodeWrite(ops.get(0), written, request.isRaced(), then));
		}
	}

	/**
	 * Reads znodes in successive groups, and replies once at the end or when the
	 * connection is lost. A znode that does not exist is marked as missing. A znode that
	 * cannot be read is omitted, and the last such error becomes the failure of the
	 * reply.
	 * @param paths the paths that remain to be read
	 * @param read the znodes read so far, to which this method adds
	 * @param refused the last failed reply so far, or {@code null}
	 */
	private void read(List<String> paths, List<StoredZnode> read, @Nullable Reply refused, Consumer<StoreReply> reply) {
		List<String> group = paths.subList(0, together(paths));
		boolean isAlone = paths.size() == 1 && read.isEmpty();
		take(readGroup(group), (answers) -> {
			Reply failed = refused;
			for (int i = 0; i < group.size(); i++) {
				Reply answer = answers.get(i);
				if (answer.isDone()) {
					read.add(StoredZnode.of(answer.node()));
				}
				else if (answer.outcome() == Outcome.NO_NODE) {
					read.add(StoredZnode.missing(group.get(i)));
				}
				else {
					failed = answer;
				}
			}
			boolean isLost = failed != null && failed.outcome() == Outcome.LOST;
			if (isLost) {
				suspect(group);
			}
			else {
				boolean wasSuspect = this.suspects.removeAll(group);
				if (wasSuspect || !isAlone) {
					learnSizes(answers);
				}
			}
			if (group.size() < paths.size() && !isLost) {
				read(paths.subList(group.size(), paths.size()), read, failed, reply);
			}
			else if (failed == null) {
				reply.accept(StoreReply.done(read));
			}
			else {
				reply.accept(new StoreReply(failed.outcome(), read, List.of(), failure(failed)));
			}
		});
	}

	/** Reads a group of znodes at once, and completes with one reply per path. */
	private CompletableFuture<List<Reply>> readGroup(List<String> group) {
		if (group.size() == 1) {
			return znodes().read(group.get(0)).thenApply(List::of);
		}
		return znodes().readAll(group);
	}

	/**
	 * Returns how many of the first paths to read in one request, at least 1. The group
	 * is limited by the expected reply size, and ends before a path that must be read
	 * individually.
	 */
	private int together(List<String> paths) {
		int znodesPerReply = Math.max(1, Math.min(MOST_READS, MAX_ANSWER / this.largestData));
		int most = Math.min(paths.size(), znodesPerReply);
		int count = 0;
		while (count < most && !this.suspects.contains(paths.get(count))) {
			count++;
		}
		return Math.max(1, count);
	}

	/**
	 * Marks the paths of a group to be read individually, unless the group has only one
	 * path. Discards the earlier marks if there are too many.
	 */
	private void suspect(List<String> group) {
		if (this.suspects.size() > MOST_SUSPECTS) {
			this.suspects.clear();
		}
		if (group.size() > 1) {
			this.suspects.addAll(group);
		}
	}

	/**
	 * Raises {@link #largestData} to the largest data size in the given replies.
	 */
	private void learnSizes(List<Reply> answers) {
		for (Reply answer : answers) {
			for (Node node : answer.nodes()) {
				byte[] data = node.data();
				if (data != null) {
					this.largestData = Math.max(this.largestData, data.length);
				}
			}
		}
	}

	/**
	 * Returns whether there is a connection on which requests can be sent.
	 */
	public boolean connected() {
		return znodes().session() != 0;
	}

	/**
	 * Returns the reason why the ensemble denies access to this replica, or {@code null}
	 * if it does not. The text is meant for operators and contains no password.
	 */
	public @Nullable String refusal() {
		return this.mirror.refusal();
	}

	/**
	 * Stops delivering events, and closes the mirror.
	 */
	@Override
	public void close() {
		if (this.subscription != null) {
			this.subscription.close();
		}
		this.batches.close();
		this.mirror.close();
	}

}
