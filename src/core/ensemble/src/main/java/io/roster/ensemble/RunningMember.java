package io.roster.ensemble;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resources of a member from one start to the next stop: the thread that runs
 * ZooKeeper's main class, the timer that purges old snapshots, and the lock on the data
 * directory.
 */
final class RunningMember {

	private static final Logger log = LoggerFactory.getLogger(RunningMember.class);

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

	private static final Set<RunningMember> runningMembers = ConcurrentHashMap.newKeySet();

	private final CompletableFuture<Void> started = new CompletableFuture<>();

	/**
	 * Completes with {@code true} when the run ends, or with {@code false} if
	 * {@link #stop} times out first.
	 */
	private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

	private final int id;

	private final DataDirectory directory;

	private final MemberRun run;

	private final MemberStorage storage;

	private final PurgeTimer purgeTimer;

	private final Thread thread;

	private volatile boolean stopping;

	private volatile @Nullable IOException writeError;

	/**
	 * Prepares an ensemble or standalone run, depending on the configuration, together
	 * with its thread and purge timer. Does not start ZooKeeper. An ensemble member that
	 * has lost its data will start without a vote.
	 */
	RunningMember(MemberConfig config, QuorumPeerConfig parsed, DataDirectory directory, boolean hasLostData) {
		this.id = config.id();
		this.directory = directory;
		if (config.isDistributed()) {
			this.run = new MemberRun.Peer(parsed, hasLostData, this.started, this::handleWriteError);
		}
		else {
			this.run = new MemberRun.Standalone(parsed, this.started);
		}
		this.storage = config.storage();
		this.purgeTimer = new PurgeTimer(this.id, this.storage);
		this.thread = new Thread(this::runZooKeeper, "zookeeper-member-" + this.id);
	}

	/**
	 * Registers this member as running, schedules the purges unless they are disabled,
	 * starts the member's thread, and blocks until ZooKeeper has started or failed.
	 * @throws java.util.concurrent.CompletionException if ZooKeeper fails to start
	 */
	void start() {
		runningMembers.add(this);
		this.purgeTimer.start();
		this.thread.start();
		this.started.join();
	}

	private void runZooKeeper() {
		try {
			this.run.run();
			boolean endedDuringStartup = this.started
				.completeExceptionally(new IllegalStateException("it ended before it served"));
			boolean endedUnexpectedly = !endedDuringStartup && !this.stopping && this.writeError == null;
			if (endedUnexpectedly) {
				log.error("Member {} has failed; see ZooKeeper's earlier log messages for the cause", this.id);
			}
		}
		catch (Exception | Error ex) {
			boolean failedDuringStartup = this.started.completeExceptionally(ex);
			if (!failedDuringStartup) {
				log.error("Member {} has failed", this.id, ex);
			}
		}
		finally {
			runningMembers.remove(this);
			this.ended.complete(true);
		}
	}

	private void handleWriteError(IOException writeError) {
		this.writeError = writeError;
		log.error("Member {} ends, because it could not write to {}: {}", this.id, this.storage.dataLogDir(),
				writeError.toString());
		closeAsync();
	}

	/** Uses a new thread, because closing may wait for the current thread. */
	private void closeAsync() {
		new Thread(this.run::close, "zookeeper-member-end").start();
	}

	Optional<IOException> writeError() {
		return Optional.ofNullable(this.writeError);
	}

	/**
	 * Returns the leader's id and the live data while the member serves in a quorum, or
	 * empty for a standalone member and during an election.
	 */
	Optional<MemberRun.InQuorum> inQuorum() {
		return this.run.inQuorum();
	}

	/**
	 * Returns whether the member is looking for a leader.
	 */
	boolean isLooking() {
		return this.run.isLooking();
	}

	/**
	 * Returns whether the thread that runs ZooKeeper has started and not yet terminated.
	 */
	boolean isAlive() {
		return this.thread.isAlive();
	}

	/**
	 * Blocks until the member's thread has terminated, even if {@link #stop} has given up
	 * waiting.
	 * @return {@code true} if {@link #stop} was called, or {@code false} if ZooKeeper
	 * failed
	 */
	boolean awaitEnd() throws InterruptedException {
		this.thread.join();
		return this.stopping;
	}

	/**
	 * Stops ZooKeeper and the purges, waits up to 20 seconds for the run to end, and
	 * unlocks the data directory, with a warning if the wait timed out. The wait is
	 * uninterruptible, because another run may use the data as soon as this method
	 * returns.
	 */
	void stop() {
		this.stopping = true;
		this.purgeTimer.close();
		this.run.close();
		boolean endedInTime = this.ended.completeOnTimeout(false, STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
		if (!endedInTime) {
			log.warn("Member {} has not ended within {} s of its stop", this.id, STOP_TIMEOUT.toSeconds());
		}
		this.directory.close();
	}

	/**
	 * Handles ZooKeeper's request to exit the process after a fatal error, by logging it
	 * instead. The request does not identify the affected member, so a member is shut
	 * down only if it is the only one running in this JVM.
	 * @param code ZooKeeper's exit code
	 */
	static void handleExitRequest(int code) {
		Set<RunningMember> members = Set.copyOf(runningMembers);
		if (members.size() == 1) {
			log.error(
					"ZooKeeper requested a process exit with exit code {}: the member is stopping and must be restarted",
					code);
			members.forEach(RunningMember::closeAsync);
		}
		else {
			log.error("ZooKeeper requested a process exit with exit code {}: one of the {} members in this JVM "
					+ "cannot continue, so restart them", code, members.size());
		}
	}

}
