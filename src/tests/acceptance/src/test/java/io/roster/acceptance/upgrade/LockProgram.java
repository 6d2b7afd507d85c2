package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.roster.locks.Mode;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LeaderElection;
import io.roster.locks.client.Leadership;
import io.roster.locks.client.LeadershipListener;
import io.roster.locks.client.LockClient;

/**
 * Acquires and releases locks until the standard input ends. The program uses only the
 * public API of the lock client, so that it runs with the client of any release.
 */
public final class LockProgram {

	/** The prefix of each line that reports a failure. */
	static final String FAILURE = "FAILURE ";

	/** A read-write lock, which somebody has declared. */
	static final String SHARED = "upgrade-shared";

	/** The line for each lock that was acquired and released. */
	static final String TURN = "turn";

	private static final List<String> LOCKS = List.of("upgrade-1", "upgrade-2", "upgrade-3");

	private static final AcquireOptions OPTIONS = AcquireOptions.defaults()
		.withTtl(Duration.ofSeconds(30))
		.withMaxWait(Duration.ofMinutes(2));

	/** Long enough for others to wait. */
	private static final long WORK_NANOS = Duration.ofMillis(50).toNanos();

	private final Path folder;

	private final Duration pause;

	private final LockClient client;

	private final AtomicBoolean over = new AtomicBoolean();

	/** What one thread does again and again, beside the threads of the others. */
	private interface Work {

		void doOnce() throws IOException, InterruptedException;

	}

	private record Leaderships(BlockingQueue<Leadership> granted) implements LeadershipListener {

		@Override
		public void granted(Leadership leadership) {
			this.granted.add(leadership);
		}

		@Override
		public void revoked(Leadership leadership) {
			// The election is closed after each leadership.
		}

	}

	private LockProgram(Path folder, Duration pause, LockClient client) {
		this.folder = folder;
		this.pause = pause;
		this.client = client;
	}

	/**
	 * The program.
	 * @param args the owner's name, a folder that all of these programs share, the pause
	 * between two turns of a thread, and the addresses of the lock service
	 */
	public static void main(String[] args) throws IOException, InterruptedException {
		List<URI> urls = Arrays.stream(args).skip(3).map(URI::create).toList();
		try (LockClient client = LockClient.builder()
			.urls(urls)
			.owner(args[0])
			.patience(Duration.ofMinutes(1))
			.onLost((lost) -> say(FAILURE + lost))
			.build()) {
			new LockProgram(Path.of(args[1]), Duration.parse(args[2]), client).run();
		}
	}

	private void run() throws IOException, InterruptedException {
		ExecutorService threads = Executors.newCachedThreadPool();
		try (HeldLock kept = this.client.acquire("kept-by-" + this.client.owner(), OPTIONS)) {
			LOCKS.forEach((lock) -> threads.execute(() -> repeat(() -> take(lock))));
			threads.execute(() -> repeat(this::takeSeveral));
			threads.execute(() -> repeat(this::share));
			threads.execute(() -> repeat(this::lead));
			while (System.in.read() >= 0) {
				// Only the end of the input counts.
			}
			this.over.set(true);
			threads.shutdown();
			if (!threads.awaitTermination(2, TimeUnit.MINUTES)) {
				say(FAILURE + "a lock is not granted");
			}
			if (!kept.isHeld()) {
				say(FAILURE + "the lock that was taken before the upgrade is lost");
			}
		}
	}

	private void repeat(Work work) {
		while (!this.over.get()) {
			try {
				work.doOnce();
				say(TURN);
				LockSupport.parkNanos(this.pause.toNanos());
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return;
			}
			catch (IOException | RuntimeException ex) {
				say(FAILURE + ex);
			}
		}
	}

	private void take(String lock) throws IOException, InterruptedException {
		try (HeldLock held = this.client.acquire(lock, OPTIONS)) {
			workAlone(lock, held.fencingToken());
			held.extend(OPTIONS.ttl().plusSeconds(10));
			requireHeld(held);
		}
	}

	private void takeSeveral() throws IOException, InterruptedException {
		try (HeldLock held = this.client.acquireAll(LOCKS, OPTIONS)) {
			for (String lock : LOCKS) {
				workAlone(lock, held.fencingToken());
			}
			requireHeld(held);
		}
	}

	/** A writer works alone, and a reader with other readers. */
	private void share() throws IOException, InterruptedException {
		try (HeldLock held = this.client.acquire(SHARED, OPTIONS)) {
			workAlone(SHARED, held.fencingToken());
			requireHeld(held);
		}
		try (HeldLock held = this.client.acquire(SHARED, OPTIONS.withMode(Mode.SHARED));
				FileChannel file = open(SHARED);
				FileLock reader = file.tryLock(0, Long.MAX_VALUE, true)) {
			require(reader != null, "a writer beside a reader");
			requireHeld(held);
		}
	}

	private void lead() throws IOException, InterruptedException {
		Leaderships leaderships = new Leaderships(new LinkedBlockingQueue<>());
		try (LeaderElection election = new LeaderElection(this.client, "upgrade-leader", OPTIONS.ttl(), leaderships)) {
			election.start();
			Leadership leadership = leaderships.granted().poll(OPTIONS.maxWait().toMillis(), TimeUnit.MILLISECONDS);
			require(leadership != null, "nobody is elected");
			workAlone("upgrade-leader", leadership.fencingToken());
			require(election.isLeader(), "the leadership is lost");
		}
	}

	private static void requireHeld(HeldLock held) {
		require(held.isHeld(), "lost " + held);
	}

	private static void require(boolean condition, String failure) {
		if (!condition) {
			throw new IllegalStateException(failure);
		}
	}

	/**
	 * A lock on a file shows whether another process holds the lock at the same time. The
	 * file contains the last holder's fencing token.
	 */
	private void workAlone(String lock, long token) throws IOException {
		try (FileChannel file = open(lock); FileLock alone = file.tryLock()) {
			if (alone == null) {
				throw new IllegalStateException("two holders, one with token " + token);
			}
			ByteBuffer last = ByteBuffer.allocate(Long.BYTES);
			if (file.read(last, 0) == Long.BYTES && last.getLong(0) >= token) {
				throw new IllegalStateException("token " + token + " after " + last.getLong(0));
			}
			file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, token), 0);
			LockSupport.parkNanos(WORK_NANOS);
		}
	}

	private FileChannel open(String lock) throws IOException {
		return FileChannel.open(this.folder.resolve(lock), StandardOpenOption.CREATE, StandardOpenOption.READ,
				StandardOpenOption.WRITE);
	}

	private static void say(String line) {
		System.out.println(line);
	}

}
