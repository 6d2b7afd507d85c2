package io.roster.command.job;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.roster.command.job.JobProcesses.Stat;
import io.roster.command.terminal.Failure;
import io.roster.locks.client.HeldLock;
import org.jspecify.annotations.Nullable;

/**
 * A job that never works for longer than its lock is held. The job is a command and all
 * processes that it starts. A {@link Watchdog} takes over if this Java process is killed
 * or suspended.
 * <p>
 * Any thread may call {@link #stop}. One thread does everything else.
 */
public final class GuardedProcess {

	/** A shell counts in seconds, and a short pause of a busy machine is no death. */
	public static final Duration SHORTEST_TTL = Duration.ofSeconds(10);

	private static final long LONGEST_GRACE_S = 5;

	private static final long LOOK_MS = 100;

	/** The time for finding and killing the processes. */
	private static final Duration MARGIN = Duration.ofMillis(500);

	/** Processes that outlive the command for so many looks are reported. */
	private static final int QUIET_LOOKS = 10;

	private final JobProcesses processes = new JobProcesses();

	private final Queue<StopSignal> signals = new ConcurrentLinkedQueue<>();

	private final Stat self = Stat.self();

	private final HeldLock held;

	private final Consumer<String> messages;

	/** How long the watchdog waits for a heartbeat: a third of the TTL. */
	private final Duration silence;

	/** The time between two heartbeats. */
	private final Duration interval;

	/** The time between SIGTERM and SIGKILL. */
	private final Duration grace;

	private final Watchdog watchdog;

	private final Process command;

	/** Until when the lock cannot pass on, by {@code System.nanoTime()}. */
	private long deadline;

	private long nextHeartbeat = System.nanoTime();

	private String lastHeartbeat = "";

	private int looksAfterCommand;

	private volatile @Nullable StopSignal stoppedBy;

	/**
	 * Starts a job.
	 * @param messages gets what the user should know meanwhile
	 * @throws IOException if this machine lacks a program of util-linux
	 */
	public GuardedProcess(List<String> command, HeldLock held, Consumer<String> messages) throws IOException {
		this.held = held;
		this.messages = messages;
		this.deadline = System.nanoTime() + held.remaining().toNanos();
		// Whole seconds. Renewals leave two thirds of the TTL.
		this.silence = Duration.ofSeconds(held.ttl().toSeconds() / 3);
		this.interval = this.silence.dividedBy(3);
		this.grace = Duration.ofSeconds(Math.min(LONGEST_GRACE_S, this.silence.toSeconds() / 2));
		ProcessBuilder builder = new ProcessBuilder(Caller.withPipes(command)).inheritIO();
		Caller.restoreEnvironment(builder.environment());
		builder.environment().put("ROSTER_LOCK", held.lock());
		builder.environment().put("ROSTER_FENCING_TOKEN", Long.toString(held.fencingToken()));
		this.watchdog = new Watchdog(this.processes.markPattern(), this.silence, this.grace);
		this.command = this.processes.start(builder);
	}

	/** Passes a signal on to the job. The job may take its time, under the lock. */
	public void stop(StopSignal signal) {
		this.signals.add(signal);
		this.stoppedBy = signal;
	}

	/**
	 * Waits for the end of the job. Ends the job if the lock is lost, and before any
	 * exception.
	 * @throws Failure if the job has not ended under the lock
	 */
	public void await() throws IOException, InterruptedException {
		try (this.watchdog) {
			boolean ended = false;
			boolean isWatched;
			try {
				ended = supervise();
				// Also after the job's end: this process may have been suspended.
				isWatched = this.watchdog.isWatching();
			}
			finally {
				if (!ended) {
					end();
				}
			}
			if (!isWatched) {
				throw new Failure(Failure.LOST,
						"the command was ended, because roster was suspended or its watchdog was killed");
			}
			if (!ended || !this.held.isHeld()) {
				throw new Failure(Failure.LOST,
						"the lock %s was lost, and the command was ended".formatted(this.held.lock()));
			}
		}
	}

	/** A job that was stopped has not succeeded, even if its command exits with 0. */
	public int exitCode() {
		StopSignal signal = this.stoppedBy;
		return (signal != null) ? signal.exitCode() : this.command.exitValue();
	}

	/** Returns {@code true} at the end of the job, {@code false} if the job must end. */
	private boolean supervise() throws IOException, InterruptedException {
		while (this.command.isAlive() || hasProcessesLeft() || !this.signals.isEmpty()) {
			for (StopSignal signal = this.signals.poll(); signal != null; signal = this.signals.poll()) {
				forward(signal);
			}
			if (!this.watchdog.isWatching() || !heartbeat()) {
				return false;
			}
			if (this.command.isAlive()) {
				this.command.waitFor(LOOK_MS, TimeUnit.MILLISECONDS);
			}
			else {
				Thread.sleep(LOOK_MS);
			}
		}
		return true;
	}

	/** Returns {@code false} if the lock is lost, or is about to be lost. */
	private boolean heartbeat() {
		String pids = pids(this.processes.known());
		long now = System.nanoTime();
		Duration remaining = this.held.remaining();
		// Before the watchdog fires, which waits since the last heartbeat.
		if (remaining.compareTo(this.grace.plus(this.interval).plus(MARGIN)) < 0) {
			return false;
		}
		this.deadline = now + remaining.toNanos();
		boolean isDue = now - this.nextHeartbeat >= 0 || !pids.equals(this.lastHeartbeat);
		if (isDue && remaining.compareTo(this.silence.plus(this.grace).plus(MARGIN)) > 0) {
			this.watchdog.heartbeat(pids);
			this.lastHeartbeat = pids;
			this.nextHeartbeat = now + this.interval.toNanos();
		}
		return true;
	}

	private boolean hasProcessesLeft() {
		List<Stat> left = awaited(this.processes.known());
		if (left.isEmpty()) {
			left = awaited(this.processes.search());
		}
		if (!left.isEmpty() && ++this.looksAfterCommand == QUIET_LOOKS) {
			this.messages.accept("holds the lock until these processes end: " + pids(left));
		}
		return !left.isEmpty();
	}

	/**
	 * A command that ends by itself may have started a server on purpose. One that a
	 * signal has ended leaves its work behind. Then only daemons such as gpg-agent run
	 * on.
	 */
	private List<Stat> awaited(List<Stat> job) {
		if (this.stoppedBy != null) {
			return job;
		}
		boolean isKilled = this.command.exitValue() > 128;
		return job.stream().filter((process) -> isKilled && process.session() == this.self.session()).toList();
	}

	private void forward(StopSignal signal) throws IOException, InterruptedException {
		List<Stat> job = new ArrayList<>(this.processes.search());
		if (this.looksAfterCommand >= QUIET_LOOKS) {
			// What a script starts in the background ignores SIGINT.
			kill("TERM", job);
			return;
		}
		if (signal == StopSignal.INT && Stat.self().foreground() == this.self.group()) {
			// The terminal has sent Ctrl-C to the whole group.
			job.removeIf((process) -> process.group() == this.self.group());
		}
		kill(signal.name(), job);
	}

	/** Returns when no process of the job is left. */
	private void end() throws InterruptedException {
		for (Stat process : this.processes.search()) {
			ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroy);
		}
		long now = System.nanoTime();
		long killAt = now + Math.min(this.grace.toNanos(), this.deadline - now - MARGIN.toNanos());
		int kills = 0;
		for (List<Stat> job = this.processes.search(); !job.isEmpty(); job = this.processes.search()) {
			if (System.nanoTime() - killAt >= 0) {
				for (Stat process : job) {
					ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroyForcibly);
				}
				if (++kills == QUIET_LOOKS) {
					this.messages.accept("cannot end these processes, and the lock may pass on: " + pids(job));
				}
			}
			Thread.sleep(LOOK_MS);
		}
	}

	/** Java itself sends only SIGTERM and SIGKILL. */
	private static void kill(String signal, List<Stat> job) throws IOException, InterruptedException {
		new ProcessBuilder("/bin/sh", "-c", "kill -s " + signal + " " + pids(job))
			.redirectError(ProcessBuilder.Redirect.DISCARD)
			.start()
			.waitFor();
	}

	private static String pids(List<Stat> job) {
		return job.stream().map((process) -> Long.toString(process.pid())).collect(Collectors.joining(" "));
	}

}
