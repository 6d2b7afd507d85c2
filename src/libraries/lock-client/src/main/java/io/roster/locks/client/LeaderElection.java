package io.roster.locks.client;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import io.roster.locks.AcquireRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Elects one process as the leader, by a lock. The process that holds the lock leads. The
 * others wait in the queue, and lead in the order of their arrival.
 * <p>
 * The {@link LeadershipListener} learns when this process begins to lead, and when it
 * stops. After a loss, this process waits in the queue again, until {@link #close()}.
 * <p>
 * A leader stops at the {@linkplain HeldLock deadline} of its lock, before another
 * process can lead. A process that was paused learns of its loss late. So send the
 * {@linkplain Leadership#fencingToken() fencing token} with each write of the leader.
 * <p>
 * If the lock service is unreachable or rejects the request, the election keeps trying.
 * It logs the first failure only.
 * <p>
 * Each election has one daemon thread, which calls the listener.
 */
public final class LeaderElection implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(LeaderElection.class);

	private static final Duration PAUSE = Duration.ofSeconds(1);

	private static final Duration LONGEST_CLOSE = Duration.ofSeconds(10);

	private final LockClient client;

	private final String lock;

	private final AcquireOptions options;

	private final LeadershipListener listener;

	private final Thread thread;

	private volatile CompletableFuture<?> waitingFor = CompletableFuture.completedFuture(null);

	private volatile @Nullable Leadership current;

	private volatile boolean closed;

	// Used only by the thread of the election.
	private boolean troubled;

	/**
	 * Creates an election. Call {@link #start()} to take part in it.
	 * @param client calls the lock service. Closing the election does not close the
	 * client. Close the client after the election
	 * @param lock the name of the lock; the same in all processes that take part
	 * @param ttl the TTL of the lock. If the leader dies, the next one leads after this
	 * time plus two seconds at most
	 * @param listener learns when this process starts and stops leading
	 */
	public LeaderElection(LockClient client, String lock, Duration ttl, LeadershipListener listener) {
		this.client = client;
		this.lock = lock;
		this.options = AcquireOptions.defaults()
			.withTtl(ttl)
			.withMaxWait(AcquireOptions.FOREVER)
			.withMetadata(Map.of(AcquireRequest.STANDBY, "true"));
		this.listener = listener;
		this.thread = new Thread(this::run, "roster-leader-" + lock);
		this.thread.setDaemon(true);
	}

	/**
	 * Starts to take part in the election. Returns at once. Starting twice does nothing,
	 * and so does a start with a client that {@linkplain LockClient#standBy() stands by}.
	 * @throws IllegalStateException if this election is closed
	 */
	public synchronized void start() {
		if (this.closed) {
			throw new IllegalStateException("the election of the leader of " + this.lock + " is closed");
		}
		if (this.thread.getState() == Thread.State.NEW && !this.client.isStandingBy()) {
			this.thread.start();
		}
	}

	/**
	 * Returns the name of the lock that decides the election.
	 * @return the name
	 */
	public String lock() {
		return this.lock;
	}

	/**
	 * Whether this process leads now. Does not call the lock service.
	 * @return {@code false} as soon as the leadership ends, even before the listener is
	 * called
	 */
	public boolean isLeader() {
		return leadership().isPresent();
	}

	/**
	 * Returns the current leadership of this process. Does not call the lock service.
	 * @return the leadership, or empty if this process does not lead
	 */
	public Optional<Leadership> leadership() {
		return Optional.ofNullable(this.current).filter(Leadership::isValid);
	}

	private void run() {
		while (!this.closed && !this.client.isClosed()) {
			round();
			// Whatever a listener has left behind was not meant for this thread.
			Thread.interrupted();
		}
		log.info("Left the election of {}: the election or its client was closed", this.lock);
	}

	private void round() {
		try {
			Optional<HeldLock> held = await(this.client.tryAcquireAsync(this.lock, this.options));
			if (held != null && held.isPresent()) {
				lead(held.get());
			}
		}
		catch (RuntimeException | Error ex) {
			if (!this.troubled && !this.client.isClosed()) {
				log.warn("Cannot take part in the election of {}, and tries again: {}", this.lock, ex.getMessage());
			}
			this.troubled = true;
			pause();
		}
	}

	private void lead(HeldLock held) {
		Leadership leadership = new Leadership(held);
		this.troubled = false;
		boolean began = false;
		try (held) {
			if (!this.closed) {
				log.info("Leads {} (token {})", this.lock, leadership.fencingToken());
				this.current = leadership;
				began = granted(leadership);
				this.current = null;
			}
		}
		if (!began) {
			// Another may be able to do what this process cannot.
			pause();
		}
	}

	/** Leads until it is over. Returns whether the listener could begin. */
	private boolean granted(Leadership leadership) {
		boolean began = tell(() -> this.listener.granted(leadership), leadership);
		if (began) {
			await(leadership.over());
		}
		// From here on nobody here is told that it leads.
		leadership.resign();
		log.info("No longer leads {} (token {}): {}", this.lock, leadership.fencingToken(),
				leadership.loss().map(LostLock::detail).orElse("given up"));
		tell(() -> this.listener.revoked(leadership), leadership);
		return began;
	}

	private static boolean tell(Runnable listener, Leadership leadership) {
		try {
			listener.run();
			return true;
		}
		catch (RuntimeException | Error ex) {
			log.error("A listener for the leadership of {} failed", leadership.lock(), ex);
			return false;
		}
	}

	private void pause() {
		await(new CompletableFuture<Void>().completeOnTimeout(null, PAUSE.toMillis(), TimeUnit.MILLISECONDS));
	}

	/** Waits for what comes, or until this is closed: then {@code null}. */
	private <T> @Nullable T await(CompletableFuture<T> what) {
		this.waitingFor = what;
		if (this.closed) {
			what.cancel(true);
		}
		try {
			return what.join();
		}
		catch (CancellationException ex) {
			return null;
		}
		catch (CompletionException ex) {
			throw LockClient.known(ex);
		}
	}

	/**
	 * Ends the leadership of this process, or its wait in the queue. Blocks until the
	 * listener has returned and the lock is released, for 10 s at most. If the listener
	 * calls this method, it returns at once. Closing twice does nothing.
	 */
	@Override
	public void close() {
		closeAll(List.of(this));
	}

	/**
	 * Closes several elections at the same time. Blocks for 10 s at most, for all of them
	 * together.
	 * @param elections the elections to {@linkplain #close() close}
	 */
	public static void closeAll(Collection<LeaderElection> elections) {
		elections.forEach(LeaderElection::beginClose);
		long start = System.nanoTime();
		try {
			for (LeaderElection election : elections) {
				election.awaitEnd(LONGEST_CLOSE.toNanos() - (System.nanoTime() - start));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void beginClose() {
		synchronized (this) {
			this.closed = true;
		}
		this.waitingFor.cancel(true);
	}

	/** Without a start, there is no thread to wait for. */
	private void awaitEnd(long nanos) throws InterruptedException {
		if (Thread.currentThread() != this.thread) {
			TimeUnit.NANOSECONDS.timedJoin(this.thread, nanos);
			if (this.thread.isAlive()) {
				log.warn("The listener of the leadership of {} has not returned within {}", this.lock, LONGEST_CLOSE);
			}
		}
	}

}
