package io.roster.coordination;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.ACL;

/**
 * The connection of one process to a {@link MemoryEnsemble}: its mirrors, and its
 * {@link Znodes}. Requests are carried out and answered at once; or a test passes each
 * request, event and answer itself, and so makes the process lag, or lose its connection.
 * Confined to one thread.
 */
public final class MemoryConnection {

	private final MemoryEnsemble ensemble;

	private final boolean isByHand;

	private final List<MemoryMirror> mirrors = new CopyOnWriteArrayList<>();

	private final Deque<Sent> requests = new ArrayDeque<>();

	/** Events and answers, in the order in which the ensemble has sent them. */
	private final Deque<Runnable> answers = new ArrayDeque<>();

	private final List<Sent> unanswered = new ArrayList<>();

	private long session;

	private boolean isConnected = true;

	private boolean isPassing;

	/**
	 * A connection.
	 * @param ensemble the ensemble
	 * @param isByHand whether the test passes what goes to and fro
	 */
	public MemoryConnection(MemoryEnsemble ensemble, boolean isByHand) {
		this.ensemble = ensemble;
		this.isByHand = isByHand;
		this.session = ensemble.connect(this);
	}

	/**
	 * Opens a mirror with data, which has read everything.
	 * @param root the root
	 * @return the mirror
	 */
	public Mirror mirror(String root) {
		return mirror(root, MirrorOptions.withData());
	}

	/**
	 * Opens a mirror, which has read everything.
	 * @param root the root
	 * @param options whether it has data
	 * @return the mirror
	 */
	public Mirror mirror(String root, MirrorOptions options) {
		MemoryMirror mirror = new MemoryMirror(root, options);
		this.mirrors.add(mirror);
		if (this.isConnected) {
			mirror.read(this.ensemble);
		}
		return mirror;
	}

	/**
	 * The znodes of the present session.
	 * @return the znodes, in step with all mirrors
	 */
	public Znodes znodes() {
		boolean isInSync = this.isConnected && this.mirrors.stream().noneMatch(MemoryMirror::isReading);
		return new OfSession(isInSync ? this.session : 0);
	}

	/**
	 * Whether there is a connection.
	 * @return whether there is
	 */
	public boolean isConnected() {
		return this.isConnected;
	}

	void take(long zxid, NodeChange change) {
		this.answers.add(() -> this.mirrors.forEach((mirror) -> mirror.take(zxid, change)));
		passIfAllowed();
	}

	/**
	 * Passes the next request to the ensemble.
	 * @return whether there was one
	 */
	public boolean passRequest() {
		Sent next = this.requests.poll();
		if (next != null) {
			Runnable answer = next.request.apply(this.ensemble);
			this.answers.add(() -> {
				this.unanswered.remove(next);
				answer.run();
			});
		}
		return next != null;
	}

	/**
	 * Passes the next event or answer to the process.
	 * @return whether there was one
	 */
	public boolean passAnswer() {
		Runnable next = this.answers.poll();
		if (next != null) {
			next.run();
		}
		return next != null;
	}

	/**
	 * Loses the next event or answer, which an ensemble never does.
	 */
	public void loseAnswer() {
		this.answers.poll();
	}

	/**
	 * What this process has sent and the ensemble has not got yet.
	 * @return for each request a word that says what it is, and the paths
	 */
	public List<String> requests() {
		return this.requests.stream().map(Sent::toString).toList();
	}

	/**
	 * Passes everything until nothing is on its way.
	 */
	public void passAll() {
		while (passRequest() || passAnswer()) {
			// What follows is passed too.
		}
	}

	private void passIfAllowed() {
		if (!this.isByHand && !this.isPassing) {
			this.isPassing = true;
			passAll();
			this.isPassing = false;
		}
	}

	/**
	 * Loses the connection, with all that is on its way. What had reached the ensemble
	 * was carried out.
	 */
	public void disconnect() {
		if (!this.isConnected) {
			return;
		}
		this.isConnected = false;
		this.ensemble.disconnect(this);
		this.requests.clear();
		this.answers.clear();
		List<Sent> lost = List.copyOf(this.unanswered);
		this.unanswered.clear();
		lost.forEach((sent) -> sent.lost.run());
		this.mirrors.forEach(MemoryMirror::disconnect);
	}

	/**
	 * Connects again. All mirrors read everything.
	 * @param isExpired whether the session has ended meanwhile
	 */
	public void reconnect(boolean isExpired) {
		if (isExpired) {
			this.ensemble.expire(this.session);
			this.session = this.ensemble.connect(this);
		}
		else {
			this.ensemble.reconnect(this);
		}
		this.isConnected = true;
		this.mirrors.forEach((mirror) -> mirror.read(this.ensemble));
	}

	/**
	 * Connects again, with the same session. A mirror of names needs several requests to
	 * read everything, as a real one does.
	 */
	public void reconnectAndReadInSteps() {
		this.ensemble.reconnect(this);
		this.isConnected = true;
		for (MemoryMirror mirror : this.mirrors) {
			if (mirror.options().data()) {
				mirror.read(this.ensemble);
			}
			else {
				mirror.readInSteps(this);
			}
		}
	}

	/**
	 * Sends a request.
	 * @param request is carried out, and returns what takes the answer
	 * @param lost runs instead of the answer if the connection is lost
	 */
	void send(String name, List<?> on, Function<MemoryEnsemble, Runnable> request, Runnable lost) {
		Sent sent = new Sent(name, on, request, lost);
		this.unanswered.add(sent);
		this.requests.add(sent);
		passIfAllowed();
	}

	private static Reply lost() {
		return Reply.failed(new KeeperException.ConnectionLossException());
	}

	private static final class Sent {

		private final String name;

		private final List<?> on;

		/** Is carried out, and returns what takes the answer. */
		private final Function<MemoryEnsemble, Runnable> request;

		private final Runnable lost;

		Sent(String name, List<?> on, Function<MemoryEnsemble, Runnable> request, Runnable lost) {
			this.name = name;
			this.on = on;
			this.request = request;
			this.lost = lost;
		}

		@Override
		public String toString() {
			return this.name + " "
					+ this.on.stream().map((one) -> (one instanceof Op op) ? op.getPath() : one).toList();
		}

	}

	private final class OfSession implements Znodes {

		private final long session;

		OfSession(long session) {
			this.session = session;
		}

		@Override
		public ZnodeAccess access() {
			return ZnodeAccess.open();
		}

		@Override
		public long session() {
			return this.session;
		}

		@Override
		public CompletableFuture<List<Reply>> readAll(List<String> paths) {
			return send("read", paths, (ensemble) -> paths.stream().map(ensemble::read).toList(),
					() -> paths.stream().map((path) -> lost()).toList());
		}

		private <T> CompletableFuture<T> send(String name, List<?> on, Function<MemoryEnsemble, T> request,
				Supplier<T> lost) {
			CompletableFuture<T> reply = new CompletableFuture<>();
			if (!MemoryConnection.this.isConnected || MemoryConnection.this.session != this.session) {
				reply.complete(lost.get());
				return reply;
			}
			MemoryConnection.this.send(name, on, (ensemble) -> {
				T answer = request.apply(ensemble);
				return () -> reply.complete(answer);
			}, () -> reply.complete(lost.get()));
			return reply;
		}

		@Override
		public CompletableFuture<Reply> read(String path) {
			return send("read", List.of(path), (ensemble) -> ensemble.read(path), MemoryConnection::lost);
		}

		@Override
		public CompletableFuture<Reply> list(String path) {
			return send("list", List.of(path), (ensemble) -> ensemble.list(path), MemoryConnection::lost);
		}

		@Override
		public CompletableFuture<Reply> readAcl(String path, Consumer<List<ACL>> acl) {
			acl.accept(Ids.OPEN_ACL_UNSAFE);
			return sync();
		}

		@Override
		public CompletableFuture<Reply> sync() {
			return send("sync", List.of(), (ensemble) -> Reply.done(List.of()), MemoryConnection::lost);
		}

		@Override
		public CompletableFuture<Void> awaitChange(String path) {
			CompletableFuture<Void> change = new CompletableFuture<>();
			Mirror mirror = mirror(path);
			mirror.subscribe((event) -> {
				if (!(event instanceof MirrorEvent.Synced) || event.snapshot().node(path).isEmpty()) {
					change.complete(null);
					MemoryConnection.this.mirrors.remove(mirror);
				}
			});
			return change;
		}

		@Override
		public CompletableFuture<Reply> commit(List<Op> changes) {
			return send("commit", changes, (ensemble) -> ensemble.commit(changes, this.session),
					MemoryConnection::lost);
		}

	}

}
