package io.roster.acceptance.lockfaults;

import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;

import io.roster.acceptance.lockfaults.Client.Run;
import io.roster.acceptance.lockfaults.Client.Wanted;

/**
 * An operator who declares the locks of a run: once before it, and then all the time.
 * Semaphores get more permits, and fewer where nobody stands in the queue. Locks that
 * were mutexes a moment ago become semaphores, and the clients go on with those.
 */
final class Declarer implements Runnable {

	private static final int FIRST_PERMITS = 3;

	private static final int MOST_PERMITS = 6;

	/** How many semaphores the clients use at once. */
	private static final int POOLS = 3;

	/** The service deletes the znode of a lock that was idle for so long. */
	private static final Duration IDLE = Duration.ofSeconds(60);

	private static final Duration TTL = Duration.ofSeconds(2);

	private final List<URI> replicas;

	private final Run run;

	private final Random random;

	/** Makes a lock by its first use. */
	private final RestClient client;

	private final Queue<Used> used = new PriorityQueue<>(Comparator.comparingLong(Used::declaredFrom));

	private int made;

	Declarer(long seed, List<URI> replicas, Run run) {
		this.replicas = replicas;
		this.run = run;
		this.random = new Random(seed);
		this.client = new RestClient("declarer", seed, replicas, run);
	}

	/** Declares a lock that must be what it is said to be. */
	void declareFirst(String lock) {
		while (!declare(lock, Fleet.POOLS.contains(lock) ? FIRST_PERMITS : 1)) {
			Pause.of(Duration.ofMillis(100));
		}
	}

	@Override
	public void run() {
		while (!this.run.isOver().get()) {
			Used next = this.used.peek();
			if (next != null && System.nanoTime() - next.declaredFrom() >= 0) {
				this.used.remove();
				open(next.lock());
			}
			else if (this.random.nextInt(4) == 0) {
				use("pool-made-" + this.made++);
			}
			else {
				declare(this.run.pools().get(this.random.nextInt(this.run.pools().size())), permits());
			}
			Pause.of(Duration.ofMillis(this.random.nextInt(1_500)));
		}
	}

	private void use(String lock) {
		Aim aim = Aim.of(lock);
		this.client.acquire(new Wanted(this.client.called(aim, Duration.ZERO), aim, TTL, Duration.ZERO, false));
		// Now, or at the moment when its znode is deleted.
		Duration later = (this.random.nextInt(3) == 0) ? IDLE.plusMillis(this.random.nextInt(-500, 1_500))
				: Duration.ofMillis(this.random.nextInt(300));
		this.used.add(new Used(lock, System.nanoTime() + later.toNanos()));
	}

	private void open(String lock) {
		if (!declare(lock, permits())) {
			this.used.add(new Used(lock, System.nanoTime()));
			return;
		}
		this.run.pools().add(lock);
		if (this.run.pools().size() > POOLS) {
			this.run.pools().remove(0);
		}
	}

	private int permits() {
		return 1 + this.random.nextInt(MOST_PERMITS);
	}

	private boolean declare(String lock, int permits) {
		RestCalls.Answer answer = RestCalls.declare(this.replicas.get(this.random.nextInt(this.replicas.size())), lock,
				permits);
		Event.Declared declared = new Event.Declared(lock, permits, answer.status(), answer.sentAt(),
				System.nanoTime());
		this.run.history().add(declared);
		return declared.isDone();
	}

	/**
	 * A lock that was used as a mutex.
	 *
	 * @param declaredFrom when it is to be declared
	 */
	private record Used(String lock, long declaredFrom) {
	}

}
