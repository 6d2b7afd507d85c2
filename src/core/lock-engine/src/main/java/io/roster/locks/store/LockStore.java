package io.roster.locks.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * The locks' znodes as one replica sees them, in a mirror.
 * <p>
 * Events and replies come one at a time, in the order of the ensemble's transactions. A
 * reply comes after the events of its own transaction: when it comes, whoever follows the
 * events stands exactly where the request has found the ensemble, or has left it. That is
 * so because every request goes to {@link Znodes} that are in step with the mirror.
 * <p>
 * The {@link WriteBatches} send writes to single nodes, several of them in one
 * transaction where they come at once, and answer each.
 */
public final class LockStore implements AutoCloseable {

	/** A lock may be removed between its creation and its use, but not for ever. */
	private static final int CREATE_TRIES = 5;

	/** How many znodes are read at once, if their data fits in one answer. */
	private static final int MOST_READS = 16;

	/** Half of ZooKeeper's default {@code jute.maxbuffer}, which ends an answer. */
	private static final int MAX_ANSWER = 512 * 1024;

	/** Some are never read again, because their znodes are gone. */
	private static final int MOST_SUSPECTS = 10_000;

	/** Somebody must correct credentials, or an ACL. */
	private static final Duration REFUSED_RETRY_AFTER = Duration.ofSeconds(5);

	private final Mirror mirror;

	private final Supplier<Znodes> znodes;

	private final WriteBatches batches;

	private Executor executor = (task) -> {
		throw new IllegalStateException("the store is not open");
	};

	private @Nullable Subscription subscription;

	/**
	 * The paths that were read together when the connection was lost. An answer that is
	 * too large costs the connection. So these znodes are read one by one, which shows
	 * how large their data is.
	 */
	private final Set<String> suspects = new HashSet<>();

	/** The largest data of all znodes that were read together with others. */
	private int largestData = 1;

	/**
	 * The znodes below a mirror's root.
	 * @param mirror the mirror, which this store closes
	 * @param znodes gives the znodes that the mirror is in step with
	 * @param writesTogether whether writes that come while others are on their way travel
	 * in one transaction
	 */
	public LockStore(Mirror mirror, Supplier<Znodes> znodes, boolean writesTogether) {
		this.mirror = mirror;
		this.znodes = znodes;
		this.batches = new WriteBatches(mirror, znodes, (task) -> this.executor.execute(task), writesTogether);
	}

	/**
	 * The path below which the locks live.
	 * @return an absolute path
	 */
	public String root() {
		return this.mirror.root();
	}

	/**
	 * Begins to tell events.
	 * @param executor runs what it is given one at a time, in order; {@link #send} is
	 * called inside of it, and events and replies are taken inside of it
	 * @param events takes the events, a {@link StoreEvent.Resynced} first
	 */
	public void open(Executor executor, Consumer<StoreEvent> events) {
		this.executor = executor;
		MirrorEvents translated = new MirrorEvents(this.mirror);
		this.subscription = this.mirror
			.subscribe((event) -> executor.execute(() -> events.accept(translated.translate(event))));
	}

	/**
	 * Sends a request.
	 * @param request the request
	 * @param reply takes the one reply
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
	 * Creates a znode and all above it, where they are missing. Nodes that this replica
	 * creates later come after it.
	 * @param path its path
	 * @param data its data
	 * @param reply takes the one reply
	 */
	public void ensure(String path, byte[] data, Consumer<StoreReply> reply) {
		take(znodes().ensure(path, data, ZnodeGrant.SHARED), (answer) -> reply.accept(reply(answer)));
	}

	/**
	 * Deletes a znode, after all that this replica has sent before. The reply is ignored.
	 * @param path its path
	 */
	public void delete(String path) {
		CompletableFuture<Reply> unused = znodes().delete(path);
	}

	private Znodes znodes() {
		return this.znodes.get();
	}

	/**
	 * Takes a reply in the serial executor, after all events that came before it. This
	 * method runs in the executor, too, and so holds up the event thread at the next
	 * event: a reply that is there already has overtaken none.
	 */
	private <T> void take(CompletableFuture<T> reply, Consumer<T> then) {
		CompletableFuture<Void> unused = reply.thenAccept((answer) -> this.executor.execute(() -> then.accept(answer)));
	}

	private StoreReply reply(Reply answer) {
		return answer.isDone() ? StoreReply.done(answer.nodes().stream().map(StoredZnode::of).toList())
				: new StoreReply(answer.outcome(), failure(answer));
	}

	/** What to answer a call that the ensemble refuses. Waiting may help it. */
	private @Nullable RuntimeException failure(Reply answer) {
		KeeperException failure = answer.failure();
		if (failure == null || answer.outcome() == Outcome.LOST) {
			return null;
		}
		return (failure instanceof KeeperException.NoAuthException)
				? new LocksUnavailableException(this.mirror.access().refusalOf(String.valueOf(failure.getPath())),
						REFUSED_RETRY_AFTER)
				: new IllegalStateException("the ensemble refuses what was asked for: " + failure.code(), failure);
	}

	/**
	 * Where a lock has no znode yet, that is made, and the request is sent again.
	 * @param made the replies about the znodes of locks that were made for the request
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
				request.nodes()
					.forEach((node) -> locks.add(znodes().ensure(node.lock(), request.lockData(), ZnodeGrant.SHARED)));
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
	 * Finds the czxid of nodes, which the answer to a transaction does not have. It is
	 * what the event said that came before. Servers older than 3.9 do not say it, and are
	 * asked. It stays unknown if the node is gone again.
	 */
	private void created(List<Node> nodes, List<CompletableFuture<Reply>> made, Consumer<StoreReply> reply) {
		Node first = nodes.get(0);
		List<StoredZnode> locks = made.stream()
			.flatMap((lock) -> lock.getNow(Reply.done(List.of())).nodes().stream())
			.map(StoredZnode::of)
			.toList();
		LongConsumer identified = (czxid) -> reply.accept(new StoreReply(Outcome.DONE,
				nodes.stream().map((node) -> new StoredZnode(node.path(), czxid, 0, false, null)).toList(), locks,
				null));
		long czxid = (first.czxid() != Node.UNKNOWN) ? first.czxid()
				: this.mirror.snapshot().node(first.path()).map(Node::czxid).orElse(Node.UNKNOWN);
		if (czxid != Node.UNKNOWN) {
			identified.accept(czxid);
			return;
		}
		take(znodes().read(first.path()), (read) -> {
			if (read.isDone() || read.outcome() == Outcome.NO_NODE) {
				identified.accept(read.isDone() ? read.node().czxid() : Node.UNKNOWN);
			}
			else {
				reply.accept(reply(read));
			}
		});
	}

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
	 * Reads some at a time. What cannot be read is left out, and named as the failure.
	 */
	private void read(List<String> paths, List<StoredZnode> read, @Nullable Reply refused, Consumer<StoreReply> reply) {
		List<String> group = paths.subList(0, together(paths));
		boolean isAlone = paths.size() == 1 && read.isEmpty();
		CompletableFuture<List<Reply>> answered = (group.size() == 1) ? znodes().read(group.get(0)).thenApply(List::of)
				: znodes().readAll(group);
		take(answered, (answers) -> {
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
			else if (this.suspects.removeAll(group) || !isAlone) {
				learnSizes(answers);
			}
			if (group.size() < paths.size() && !isLost) {
				read(paths.subList(group.size(), paths.size()), read, failed, reply);
			}
			else {
				reply.accept((failed == null) ? StoreReply.done(read)
						: new StoreReply(failed.outcome(), read, List.of(), failure(failed)));
			}
		});
	}

	/** How many of the first znodes are read at once. */
	private int together(List<String> paths) {
		int most = Math.min(paths.size(), Math.max(1, Math.min(MOST_READS, MAX_ANSWER / this.largestData)));
		int count = 0;
		while (count < most && !this.suspects.contains(paths.get(count))) {
			count++;
		}
		return Math.max(1, count);
	}

	private void suspect(List<String> group) {
		if (this.suspects.size() > MOST_SUSPECTS) {
			this.suspects.clear();
		}
		if (group.size() > 1) {
			this.suspects.addAll(group);
		}
	}

	private void learnSizes(List<Reply> answers) {
		answers.stream()
			.flatMap((answer) -> answer.nodes().stream())
			.map(Node::data)
			.filter(Objects::nonNull)
			.forEach((data) -> this.largestData = Math.max(this.largestData, data.length));
	}

	/**
	 * Whether what is sent now goes out.
	 * @return whether there is a connection
	 */
	public boolean connected() {
		return znodes().session() != 0;
	}

	/**
	 * Why the ensemble refuses this replica, if it does.
	 * @return a sentence for an operator, without a password, or {@code null}
	 */
	public @Nullable String refusal() {
		return this.mirror.refusal();
	}

	/** Stops telling events, and closes the mirror. */
	@Override
	public void close() {
		if (this.subscription != null) {
			this.subscription.close();
		}
		this.batches.close();
		this.mirror.close();
	}

}
