package io.roster.ensemble;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a member: the thread that ZooKeeper's main class works on, the purge of old
 * snapshots beside it, and the lock on the data directory, which it gives back at the
 * end.
 */
final class RunningMember {

	private static final Logger log = LoggerFactory.getLogger(RunningMember.class);

	private static final Duration STOP_BOUND = Duration.ofSeconds(20);

	private static final Set<RunningMember> all = ConcurrentHashMap.newKeySet();

	private final CompletableFuture<Void> started = new CompletableFuture<>();

	/** False if the run has outlasted its stop. */
	private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

	private final int id;

	private final DataDirectory directory;

	private final MemberRun run;

	private final MemberStorage storage;

	/**
	 * Deletes old snapshots and logs. ZooKeeper has its own timer for this, but its
	 * versions disagree whether the interval is in hours or in milliseconds.
	 */
	private final Timer purges;

	private final Thread thread;

	private volatile boolean stopping;

	private volatile @Nullable IOException writeError;

	RunningMember(MemberConfig config, QuorumPeerConfig parsed, DataDirectory directory, boolean hasLostData) {
		this.id = config.id();
		this.directory = directory;
		this.run = config.isDistributed() ? new MemberRun.Peer(parsed, hasLostData, this.started, this::endAfter)
				: new MemberRun.Standalone(parsed, this.started);
		this.storage = config.storage();
		this.purges = new Timer("zookeeper-purge-" + this.id, true);
		this.thread = new Thread(this::work, "zookeeper-member-" + this.id);
	}

	/**
	 * Starts, and blocks until ZooKeeper says that it has, or why not.
	 * @throws java.util.concurrent.CompletionException with ZooKeeper's reason
	 */
	void start() {
		all.add(this);
		if (this.storage.purgeIntervalHours() > 0) {
			this.purges.schedule(new TimerTask() {
				@Override
				public void run() {
					RunningMember.this.storage.purge();
				}
			}, 0, TimeUnit.HOURS.toMillis(this.storage.purgeIntervalHours()));
		}
		this.thread.start();
		this.started.join();
	}

	private void work() {
		try {
			this.run.run();
			if (!this.started.completeExceptionally(new IllegalStateException("it ended before it served"))
					&& !this.stopping && this.writeError == null) {
				log.error("Member {} has given up; what ZooKeeper logged before says why", this.id);
			}
		}
		catch (Exception | Error ex) {
			if (!this.started.completeExceptionally(ex)) {
				log.error("Member {} has given up", this.id, ex);
			}
		}
		finally {
			all.remove(this);
			this.ended.complete(true);
		}
	}

	private void endAfter(IOException writeError) {
		this.writeError = writeError;
		log.error("Member {} ends, because it could not write to {}: {}", this.id, this.storage.dataLogDir(),
				writeError.toString());
		end();
	}

	/** Ends the run on a new thread, because closing may wait for the current thread. */
	private void end() {
		new Thread(this.run::close, "zookeeper-member-end").start();
	}

	Optional<IOException> writeError() {
		return Optional.ofNullable(this.writeError);
	}

	Optional<MemberRun.InQuorum> inQuorum() {
		return this.run.inQuorum();
	}

	boolean isLooking() {
		return this.run.isLooking();
	}

	boolean isAlive() {
		return this.thread.isAlive();
	}

	/**
	 * Blocks until the run has ended.
	 * @return whether that was by {@link #stop}
	 */
	boolean awaitEnd() throws InterruptedException {
		this.thread.join();
		return this.stopping;
	}

	/**
	 * Ends the run; blocks until it has ended and gives the directory back. Not cut short
	 * by an interrupt, because the next run on the data starts after it.
	 */
	void stop() {
		this.stopping = true;
		this.purges.cancel();
		this.run.close();
		if (!this.ended.completeOnTimeout(false, STOP_BOUND.toSeconds(), TimeUnit.SECONDS).join()) {
			log.warn("Member {} has not ended within {} s of its stop", this.id, STOP_BOUND.toSeconds());
		}
		this.directory.close();
	}

	/**
	 * ZooKeeper wants the process to end, since a member is not fit to go on. It does not
	 * say which one, so it is ended here where there is only one.
	 * @param code ZooKeeper's exit code
	 */
	static void exitRequested(int code) {
		Set<RunningMember> members = Set.copyOf(all);
		log.error("ZooKeeper asked for the end of the process, exit code {}: {}", code,
				(members.size() == 1) ? "the member ends, start it again"
						: "one of " + members.size() + " members here cannot go on, start them again");
		if (members.size() == 1) {
			members.forEach(RunningMember::end);
		}
	}

}
