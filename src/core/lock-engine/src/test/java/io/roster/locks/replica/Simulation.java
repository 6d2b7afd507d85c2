package io.roster.locks.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.Claim;
import io.roster.locks.Lease;
import io.roster.locks.LeaseState;
import io.roster.locks.LockKind;
import io.roster.locks.Mode;
import io.roster.locks.OnDeadlock;
import io.roster.locks.ReleaseResult;
import io.roster.locks.RenewResult;
import io.roster.locks.lease.LeaseProtocol.Conditions;
import io.roster.locks.lease.LeaseProtocol.Step;
import io.roster.locks.lease.PendingRequest;
import io.roster.locks.lease.Refusals;
import io.roster.locks.lease.TrackedLease;
import io.roster.locks.queue.FencingFloor;
import io.roster.locks.queue.LockConfig;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.QueueNodeName;
import io.roster.locks.queue.Queues;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One history of three replicas that lag, lose their connections and crash, and of
 * clients that repeat their calls at others. No two clients may ever hold one lock, its
 * tokens must grow, a refused call must change nothing, and the end must leave nothing
 * behind. All of it runs on one thread, by clocks of its own, and is chosen by a seed.
 */
final class Simulation {

	static final Duration TTL = Duration.ofSeconds(10);

	private static final int ENDLESS = 10_000;

	private static final int STEPS = 600;

	/** So long a request without a wait waits for the deletes after other refusals. */
	private static final long MOST_FOR_DELETES = 1_000_000_000;

	/** Of so many looks for an answer, an impatient client takes one for too many. */
	private static final int LOOKS = 3;

	/** In so many steps, a slow network delivers one of the calls that are underway. */
	private static final int DELAY = 10;

	/** Of so many requests to the ensemble, one is the first or the last to stall. */
	private static final int STALLS = 20;

	/** In so many steps, the client of another program acts. */
	private static final int STRANGE = 50;

	/** Of so many tries to find the ensemble again, one succeeds. */
	private static final int TRIES = 20;

	/** In so many steps, one more replica starts and raises the floor. */
	private static final int RAISES = 40;

	/** In so many steps of a flapping history, the first replica reconnects. */
	private static final int FLAPS = 120;

	/** So many times slower is a replica of a flapping history while it catches up. */
	private static final int CATCHING_UP = 8;

	/** A read-write lock. */
	private static final String SHARED = "d";

	/** Half of the calls are for the read-write lock, whose faults need more of them. */
	private static final List<List<String>> WANTED = List.of(List.of("a"), List.of("a"), List.of("b"),
			List.of("a", "b"), List.of("c", "b"), List.of(SHARED), List.of(SHARED), List.of(SHARED), List.of(SHARED),
			List.of(SHARED));

	/** In half of the histories all clients want one lock, and soon give it back. */
	private final boolean isBusy;

	private final MemoryEnsemble ensemble = new MemoryEnsemble();

	/** Those of another program, whose requests are carried out at once. */
	private final Znodes znodes = new MemoryConnection(this.ensemble, false).znodes();

	private final List<Node> replicas = new ArrayList<>();

	private final List<Client> clients = new ArrayList<>();

	/** By lock, the last grant to an exclusive holder. */
	private final Map<String, Grant> lastGrants = new HashMap<>();

	/** The refusals because of nodes that were about to leave. */
	private final List<AcquireResult> refusedForNothing = new ArrayList<>();

	/** The refusals of calls that have changed their lease. */
	private final List<Step> refusedTooLate = new ArrayList<>();

	private final Random random;

	private final Fault fault;

	/** What happened, where somebody wants to know. */
	private final @Nullable List<String> story;

	/** In every other history clients repeat calls that are not answered yet. */
	private final boolean isImpatient;

	/** In every fifth history calls come with the token of an earlier lease. */
	private final boolean hasOldTokens;

	/**
	 * In every seventh history the read-write lock is not declared, so its kind changes.
	 */
	private final boolean isUndeclared;

	/** In every third history without a fault, the floor can rise, and often does. */
	private final boolean hasRisingFloor;

	/**
	 * In every sixth history without a fault, connections often break, and clients share
	 * one lock with the stranger. Its queue changes while replicas read it.
	 */
	private final boolean isFlapping;

	/** The calls that their replicas have not got yet. They may overtake each other. */
	private final List<Letter> underway = new ArrayList<>();

	private final Stranger stranger = new Stranger();

	private final long start;

	private long now;

	private int grants;

	/**
	 * A history.
	 * @param seed makes all choices
	 * @param fault what is wrong with the replicas
	 * @param story takes a line for each event, or {@code null}
	 */
	Simulation(long seed, Fault fault, @Nullable List<String> story) {
		this.random = new Random(seed);
		this.fault = fault;
		this.story = story;
		this.isImpatient = seed % 2 != 0;
		this.isBusy = seed / 2 % 2 != 0;
		this.hasOldTokens = seed % 5 == 0;
		this.isUndeclared = seed % 7 == 0;
		this.hasRisingFloor = fault == Fault.NONE && seed % 3 == 0;
		this.isFlapping = fault == Fault.NONE && !this.isBusy && seed % 3 == 1;
		this.start = this.random.nextLong();
		this.now = this.start;
	}

	/**
	 * Lets it happen.
	 * @return how often somebody got locks
	 * @throws AssertionError if a rule was broken
	 */
	int run() {
		try {
			return play();
		}
		finally {
			// Each has a thread.
			this.replicas.forEach((replica) -> replica.replica.close());
		}
	}

	private int play() {
		if (!this.hasRisingFloor) {
			MemoryReplica.storeHighestFloor(this.znodes);
		}
		if (!this.isUndeclared) {
			declareShared();
		}
		for (int i = 0; i < 3; i++) {
			this.replicas.add(new Node(i));
		}
		for (int i = 0; i < clientCount(); i++) {
			this.clients.add(new Client());
		}
		int steps = this.isFlapping ? 3 * STEPS : STEPS;
		for (int step = 0; step < steps; step++) {
			step();
		}
		settle();
		assertThat(this.refusedForNothing).as("refused for nothing").isEmpty();
		assertThat(this.refusedTooLate).as("refused after a write").isEmpty();
		for (String lock : this.ensemble.names("/locks")) {
			assertThat(this.ensemble.names("/locks/" + lock)).as(lock).isEmpty();
		}
		return this.grants;
	}

	/** A hidden node can only be overtaken while the queue in front of it is short. */
	private int clientCount() {
		if (this.isFlapping) {
			return 2;
		}
		return this.isBusy ? 3 : 5;
	}

	private void declareShared() {
		byte[] config = new LockConfig(LockKind.READ_WRITE, 1).bytes();
		assertThat(this.znodes.ensure("/locks/" + SHARED, config, ZnodeGrant.SHARED).join().isDone()).isTrue();
	}

	private void raiseFloor() {
		FencingFloor floor = FencingFloor.NONE;
		for (String name : this.ensemble.names("/locks")) {
			floor = floor.with(name);
		}
		note("the floor rises above %d", floor.base());
		this.znodes.ensure(new FencingFloor(0, floor.base() + 1).paths("/locks").get(0), ZnodeGrant.SHARED).join();
	}

	private void note(String what, Object... details) {
		if (this.story != null) {
			this.story.add("%,d ms: ".formatted((this.now - this.start) / 1_000_000) + what.formatted(details));
		}
	}

	private void step() {
		int dice = this.random.nextInt(1000);
		Node replica = any();
		if (dice < 800) {
			replica.pass();
		}
		else if (dice < (this.isBusy ? 970 : 930)) {
			this.clients.get(this.random.nextInt(this.clients.size())).act();
		}
		else if (dice < 994 || this.isBusy) {
			advance(Duration.ofMillis(this.random.nextInt(1_000)));
		}
		else if (dice < 998) {
			replica.breakConnection();
		}
		else {
			replica.crash();
		}
		if (!this.underway.isEmpty() && this.random.nextInt(DELAY) == 0) {
			this.underway.remove(this.random.nextInt(this.underway.size())).deliver();
		}
		this.clients.forEach(Client::look);
		if (this.isBusy && this.random.nextInt(STRANGE) == 0) {
			this.stranger.act();
		}
		if (this.isFlapping) {
			flap();
		}
		if (this.hasRisingFloor && this.random.nextInt(RAISES) == 0) {
			raiseFloor();
		}
	}

	/** The stranger takes the lock while the first replica catches up, and keeps it. */
	private void flap() {
		Node first = this.replicas.get(0);
		if (!first.replica.isInSync()) {
			if (this.random.nextInt(2 * FLAPS) == 0) {
				this.stranger.enter();
			}
		}
		else if (this.random.nextInt(FLAPS) == 0) {
			this.stranger.leave();
			first.breakConnection();
		}
		this.replicas.forEach(Node::mend);
	}

	/** Nobody wants anything any more, and what is left expires. */
	private void settle() {
		this.clients.forEach(Client::leave);
		this.stranger.leave();
		if (this.isBusy) {
			assertNothingIsLeftBehind();
		}
		for (int i = 0; i < 40; i++) {
			this.replicas.forEach((replica) -> {
				replica.isStalled = false;
				replica.mend();
			});
			advance(Duration.ofSeconds(1));
			this.replicas.forEach(Node::passAll);
		}
	}

	/**
	 * Each client releases its lease. Late calls come after that, and no replica has
	 * crashed: nothing has to expire.
	 */
	private void assertNothingIsLeftBehind() {
		this.clients.stream().filter((client) -> client.state == State.LEAVING).forEach(Client::release);
		List.copyOf(this.underway).forEach(Letter::deliver);
		this.underway.clear();
		for (int i = 0; i < 4; i++) {
			this.replicas.forEach((replica) -> replica.isStalled = false);
			this.replicas.forEach(Node::passAll);
			// A replica that has just started has no answer yet.
			this.clients.stream().filter(Client::hasNoAnswer).forEach(Client::release);
			advance(Duration.ofMillis(500));
		}
		assertThat(this.ensemble.names("/locks/" + busyLock())).as("left behind").isEmpty();
	}

	private String busyLock() {
		return this.isUndeclared ? SHARED : "a";
	}

	private Node any() {
		return this.replicas.get(this.random.nextInt(this.replicas.size()));
	}

	private void advance(Duration by) {
		this.now += by.toNanos();
		this.replicas.forEach((replica) -> replica.advance(by));
	}

	/** One replica. */
	private final class Node implements LeaseDriver.Protocol {

		private final int number;

		/** Of ten things that come, how many it takes at once. */
		private final int pace = 1 + Simulation.this.random.nextInt(10);

		private long time = Simulation.this.random.nextLong();

		/** What it sends to the ensemble is held back. */
		private boolean isStalled;

		private MemoryConnection connection = new MemoryConnection(Simulation.this.ensemble, true);

		private Replica replica = start();

		Node(int number) {
			this.number = number;
		}

		/** Passes everything until nothing is on its way. */
		void passAll() {
			int passed = 0;
			while (this.connection.passRequest() || this.connection.passAnswer()) {
				passed++;
				assertThat(passed).as("requests and answers without an end").isLessThan(ENDLESS);
			}
		}

		private Replica start() {
			Replica made = MemoryReplica.over(this.connection, () -> this.time, this);
			made.open();
			return made;
		}

		/** Hands over at any time if no floor can rise, which provokes more races. */
		@Override
		public boolean knowsFloor(long nanosSinceWrite) {
			return !Simulation.this.hasRisingFloor || LeaseDriver.Protocol.super.knowsFloor(nanosSinceWrite);
		}

		/** Chooses the next step, and checks it if it is a refusal. */
		@Override
		public Step next(TrackedLease lease, Queues queues, Conditions now) {
			Step step = Simulation.this.fault.next(lease, queues, now);
			if (Refusals.leavesAChange(step, lease, queues, now)) {
				note("%s is refused after a write: %s", String.valueOf(lease.id()), step);
				Simulation.this.refusedTooLate.add(step);
			}
			if (step instanceof Step.Refuse refuse && refuse.refusal() instanceof AcquireResult.WrongKind
					&& Objects.requireNonNull(queues.find(SHARED)).kind().has(refuse.request().request().mode())) {
				note("%s is refused a mode that the lock has", String.valueOf(lease.id()));
				Simulation.this.refusedForNothing.add(refuse.refusal());
			}
			if (step instanceof Step.Refuse refuse && refuse.refusal() instanceof AcquireResult.Refused refused
					&& now.time() - refuse.request().arrival() < MOST_FOR_DELETES) {
				boolean isFree = refuse.request()
					.locks()
					.stream()
					.map((lock) -> withoutRefused(Objects.requireNonNull(queues.find(lock)), now))
					.allMatch((queue) -> queue.holderNodes()
						.stream()
						.anyMatch((node) -> Objects.equals(node.name().lease(), lease.id())));
				boolean namesRefused = refused.holders()
					.stream()
					.map((holder) -> QueueNodeName.parse(Objects.requireNonNull(holder.node())))
					.anyMatch((node) -> now.isRefused().test(Objects.requireNonNull(node)));
				if (isFree || namesRefused) {
					note("%s is refused for nothing: %s", String.valueOf(lease.id()), refused);
					Simulation.this.refusedForNothing.add(refused);
				}
			}
			return step;
		}

		private static LockQueue withoutRefused(LockQueue queue, Conditions now) {
			LockQueue rest = queue;
			for (QueueNodeName node : queue.line().keySet()) {
				rest = now.isRefused().test(node) ? rest.without(node, now.time()) : rest;
			}
			return rest;
		}

		void advance(Duration by) {
			boolean isFast = Simulation.this.fault == Fault.FAST_CLOCK && this.number == 0;
			this.time += by.toNanos() * (isFast ? 3 : 1);
			this.replica.tick();
		}

		void pass() {
			if (Simulation.this.isImpatient && Simulation.this.random.nextInt(TRIES) == 0) {
				mend();
			}
			if (takesATurn()) {
				passRequest();
				if (Simulation.this.fault == Fault.LOST_EVENTS && Simulation.this.random.nextInt(20) == 0) {
					this.connection.loseAnswer();
				}
				this.connection.passAnswer();
			}
		}

		private boolean takesATurn() {
			if (!Simulation.this.isFlapping) {
				return Simulation.this.random.nextInt(10) < this.pace;
			}
			boolean isCatchingUp = this.number == 0 && !this.replica.isInSync();
			return !isCatchingUp || Simulation.this.random.nextInt(CATCHING_UP) == 0;
		}

		private void passRequest() {
			if (Simulation.this.isBusy && Simulation.this.random.nextInt(STALLS) == 0) {
				this.isStalled = !this.isStalled && Simulation.this.random.nextInt(3) == 0;
			}
			if (!this.isStalled) {
				if (Simulation.this.story != null) {
					this.connection.requests()
						.stream()
						.limit(1)
						.forEach((sent) -> note("replica %d sends %s", this.number, sent));
				}
				this.connection.passRequest();
			}
		}

		void breakConnection() {
			note("replica %d %s the ensemble", this.number, this.connection.isConnected() ? "loses" : "finds");
			if (this.connection.isConnected()) {
				this.connection.disconnect();
			}
			else {
				mend();
			}
		}

		void mend() {
			if (this.connection.isConnected()) {
				return;
			}
			if (Simulation.this.fault == Fault.NONE) {
				this.connection.reconnectAndReadInSteps();
			}
			else {
				// The seeds that find the planted faults depend on the number of
				// requests.
				this.connection.reconnect(false);
			}
		}

		void crash() {
			note("replica %d starts anew", this.number);
			this.replica.close();
			this.connection.disconnect();
			this.connection = new MemoryConnection(Simulation.this.ensemble, true);
			this.replica = start();
		}

		/** Sends a call, which an impatient client may do over a slow network. */
		<R> CompletableFuture<R> send(PendingRequest<R> request, UUID lease) {
			Letter letter = new Letter(lease, this, request);
			if (Simulation.this.isImpatient && Simulation.this.random.nextInt(LOOKS) == 0) {
				Simulation.this.underway.add(letter);
			}
			else {
				letter.deliver();
			}
			return request.future();
		}

		private void take(UUID lease, PendingRequest<?> request) {
			note("%s asks replica %d: %s %s", lease, this.number, request.getClass().getSimpleName(), request.locks());
			CompletableFuture<?> unused = this.replica.driver.submit(lease, request);
		}

	}

	private record Grant(UUID lease, long token) {

	}

	/** A call that was sent to a replica. */
	private record Letter(UUID lease, Node to, PendingRequest<?> request) {

		void deliver() {
			this.to.take(this.lease, this.request);
		}

	}

	/** Takes locks, keeps them for a while, gives them back, and repeats what fails. */
	private final class Client {

		private List<String> locks = List.of();

		private Mode mode = Mode.EXCLUSIVE;

		private UUID lease = new UUID(0, 0);

		private State state = State.IDLE;

		/** The calls for the lease. */
		private final List<CompletableFuture<?>> acquires = new ArrayList<>();

		private long sent;

		/** Until when it may act as a holder. */
		private long heldUntil;

		private @Nullable String token;

		private @Nullable CompletableFuture<?> call;

		private long now() {
			return Simulation.this.now;
		}

		boolean holds() {
			return this.token != null && this.heldUntil - now() > 0;
		}

		void act() {
			if (Simulation.this.hasOldTokens && this.state != State.IDLE && Simulation.this.random.nextInt(4) == 0) {
				renewWithAnOldToken();
			}
			boolean isPatient = !Simulation.this.isImpatient
					|| Simulation.this.random.nextInt(Simulation.this.isBusy ? 4 * LOOKS : LOOKS) > 0;
			if (this.call != null && isPatient) {
				return;
			}
			if (this.call != null && Simulation.this.random.nextBoolean()) {
				note("%s closes its connection", this.lease);
				this.call.cancel(false);
			}
			this.sent = now();
			switch (this.state) {
				case IDLE -> {
					this.locks = chooseLocks();
					this.mode = (this.locks.contains(SHARED) && Simulation.this.random.nextInt(3) > 0) ? Mode.SHARED
							: Mode.EXCLUSIVE;
					this.lease = new UUID(Simulation.this.random.nextLong(), 1);
					this.acquires.clear();
					this.state = State.ACQUIRING;
					acquire();
				}
				case ACQUIRING -> acquire();
				case HOLDING -> {
					boolean keepsLocks = !Simulation.this.isBusy && !Simulation.this.isFlapping;
					if (keepsLocks && Simulation.this.random.nextInt(4) > 0) {
						renew();
					}
					else if (Simulation.this.isBusy && Simulation.this.random.nextInt(4) == 0) {
						endLater();
					}
					else {
						leave();
					}
				}
				case LEAVING -> release();
			}
		}

		private List<String> chooseLocks() {
			if (Simulation.this.isBusy) {
				return List.of(busyLock());
			}
			if (Simulation.this.isFlapping) {
				return List.of("a");
			}
			return WANTED.get(Simulation.this.random.nextInt(WANTED.size()));
		}

		void leave() {
			this.token = null;
			this.call = null;
			this.state = (this.state == State.IDLE) ? State.IDLE : State.LEAVING;
		}

		private Claim claim() {
			return AcquireRequest.exclusive(this.locks, this.lease, "client", TTL, Duration.ZERO).claim();
		}

		private void acquire() {
			if (Simulation.this.isImpatient && Simulation.this.isBusy) {
				// Its answer takes too long, so that the client repeats the call.
				acquire(Duration.ZERO);
			}
			acquire(Duration.ofMillis(Simulation.this.random.nextInt(3) * 1000L));
		}

		private void acquire(Duration wait) {
			this.call = replicaForAcquire().send(new PendingRequest.Acquire(new AcquireRequest(this.locks, this.lease,
					"client", this.mode, TTL, wait, Map.of(), null, OnDeadlock.WAIT, null, null)), this.lease);
			this.acquires.add(this.call);
		}

		/** In a flapping history, a waiter moves to the replica that has caught up. */
		private Node replicaForAcquire() {
			Node first = Simulation.this.replicas.get(0);
			boolean isRepeated = !this.acquires.isEmpty();
			if (Simulation.this.isFlapping && isRepeated && first.replica.isInSync()) {
				return first;
			}
			return any();
		}

		private void renew() {
			Long held = (this.token != null) ? Long.valueOf(this.token) : null;
			this.call = any().send(new PendingRequest.Renew(claim(), held, null), this.lease);
		}

		/** A late call for an earlier lease of this id. Nobody waits for its answer. */
		private void renewWithAnOldToken() {
			Duration endAfter = Simulation.this.random.nextBoolean() ? Duration.ZERO : null;
			CompletableFuture<?> unused = any().send(new PendingRequest.Renew(claim(), 1L, endAfter), this.lease);
		}

		/** Stops, but keeps others out for a moment. */
		private void endLater() {
			Long held = Long.valueOf(String.valueOf(this.token));
			this.token = null;
			this.state = State.LEAVING;
			this.call = any().send(new PendingRequest.Renew(claim(), held, Duration.ofMillis(500)), this.lease);
		}

		private void release() {
			this.call = any().send(new PendingRequest.Release(claim()), this.lease);
		}

		private boolean hasNoAnswer() {
			return this.state == State.LEAVING && this.call != null && this.call.isCompletedExceptionally();
		}

		/** Takes an answer. */
		void look() {
			CompletableFuture<?> done = this.call;
			if (done == null || !done.isDone()) {
				return;
			}
			this.call = null;
			if (done.isCompletedExceptionally()) {
				note("%s gets no answer", this.lease);
				return;
			}
			Object result = done.join();
			note("%s gets %s", this.lease, result);
			if (result instanceof AcquireResult.Refused && this.acquires.size() == 1) {
				// An earlier call that is still served may make a new node.
				assertThat(nodes()).as("%s was refused", this.lease).isEmpty();
			}
			if (result instanceof AcquireResult.Held held) {
				holds(held.lease());
				this.state = State.HOLDING;
			}
			else if (result instanceof RenewResult.Renewed && this.state == State.LEAVING) {
				this.state = State.IDLE;
			}
			else if (result instanceof RenewResult.Renewed renewed && renewed.lease().state() == LeaseState.HELD) {
				holds(renewed.lease());
			}
			else if (result instanceof ReleaseResult || result instanceof AcquireResult.Refused
					|| result instanceof AcquireResult.Gone
					|| (result instanceof AcquireResult.WrongKind && Simulation.this.isUndeclared)) {
				this.token = null;
				boolean mayHaveOtherPlaces = !(result instanceof ReleaseResult) && this.acquires.size() > 1;
				this.state = mayHaveOtherPlaces ? State.LEAVING : State.IDLE;
			}
			else if (result instanceof RenewResult.Gone) {
				assertThat(holds()).as("%s has ended before its TTL", this.lease).isFalse();
				this.token = null;
				this.state = State.LEAVING;
			}
			else {
				assertThat(result).isInstanceOf(AcquireResult.Waiting.class);
			}
		}

		private List<String> nodes() {
			return this.locks.stream()
				.flatMap((lock) -> Simulation.this.ensemble.names("/locks/" + lock).stream())
				.filter((node) -> node.contains(this.lease.toString()))
				.toList();
		}

		private void holds(Lease held) {
			boolean isNew = this.token == null;
			this.token = held.fencingToken();
			long ttl = (long) (TTL.toNanos() * 0.99);
			this.heldUntil = (held.expiresInMs() > 0) ? this.sent + ttl : now();
			if (!holds()) {
				return;
			}
			assertThat(this.locks.contains("a") && Simulation.this.stranger.holds()).as("a stranger holds the lock")
				.isFalse();
			long token = Long.parseLong(String.valueOf(this.token));
			for (String lock : this.locks) {
				Simulation.this.clients.stream()
					.filter((other) -> other != this && other.holds() && other.locks.contains(lock))
					.filter((other) -> this.mode == Mode.EXCLUSIVE || other.mode == Mode.EXCLUSIVE)
					.forEach(
							(other) -> assertThat(other.lease).as("%s is held by another", lock).isEqualTo(this.lease));
				assertTokenGrows(lock, token);
				if (this.mode == Mode.EXCLUSIVE) {
					Simulation.this.lastGrants.put(lock, new Grant(this.lease, token));
				}
			}
			Simulation.this.grants += isNew ? 1 : 0;
		}

		/** Only the lease that got the last token may get the same one again. */
		private void assertTokenGrows(String lock, long token) {
			Grant last = Simulation.this.lastGrants.get(lock);
			if (last == null) {
				assertThat(token).as("the first token of %s", lock).isPositive();
			}
			else if (last.lease().equals(this.lease)) {
				assertThat(token).as("the token of the same lease of %s", lock).isGreaterThanOrEqualTo(last.token());
			}
			else {
				assertThat(token).as("the token of a new lease of %s", lock).isGreaterThan(last.token());
			}
		}

	}

	/** Takes one lock, by nodes that no replica may read. */
	private final class Stranger {

		private static final String QUEUE = "/locks/a";

		private static final String PREFIX = "hidden-lock-";

		private @Nullable String node;

		Stranger() {
			Simulation.this.ensemble.hide(PREFIX);
		}

		void act() {
			if (this.node == null) {
				enter();
			}
			else if (holds()) {
				leave();
			}
		}

		void enter() {
			if (this.node == null) {
				Simulation.this.znodes.ensure(QUEUE, ZnodeGrant.SHARED);
				this.node = Simulation.this.znodes
					.create(QUEUE + "/" + PREFIX, new byte[0], ZnodeGrant.READABLE, CreateMode.PERSISTENT_SEQUENTIAL)
					.join()
					.node()
					.path();
				note("a stranger creates %s", this.node);
			}
		}

		void leave() {
			if (this.node != null) {
				note("a stranger deletes %s", this.node);
				Simulation.this.znodes.commit(List.of(Op.delete(this.node, Znodes.ANY_VERSION)));
				this.node = null;
			}
		}

		boolean holds() {
			String own = this.node;
			return own != null && Simulation.this.ensemble.names(QUEUE)
				.stream()
				.min(Comparator.comparing((name) -> name.substring(name.length() - 10)))
				.filter(own::endsWith)
				.isPresent();
		}

	}

	private enum State {

		IDLE, ACQUIRING, HOLDING, LEAVING

	}

}
