package io.roster.locks.spring;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.client.LeaderElection;
import io.roster.locks.client.Leadership;
import io.roster.locks.client.LeadershipListener;
import io.roster.locks.client.LockClient;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * The leader elections of this application: one for each name in
 * {@code roster.locks.leader-election.locks}. The application takes part from the end of
 * its start until the beginning of its stop. It publishes the events
 * {@link LeadershipGranted} and {@link LeadershipRevoked}.
 * <p>
 * All methods may be called by several threads at the same time.
 */
public final class LeaderElections implements SmartLifecycle {

	private final LockClient client;

	private final List<String> locks;

	private final Duration ttl;

	private final LeadershipListener listener;

	private volatile List<LeaderElection> running = List.of();

	private volatile CompletableFuture<Boolean> stopped = new CompletableFuture<>();

	LeaderElections(LockClient client, List<String> locks, Duration ttl, ApplicationEventPublisher events) {
		this.client = client;
		this.locks = List.copyOf(locks);
		this.ttl = ttl;
		this.listener = new Publishing(events);
	}

	/**
	 * Whether this application leads now. Does not call the lock service.
	 * @param lock the name of the election
	 * @return {@code false} also if the application does not take part in this election
	 */
	public boolean isLeader(String lock) {
		return leadership(lock).isPresent();
	}

	/**
	 * Returns the leadership of this application, with its fencing token.
	 * @param lock the name of the election
	 * @return the leadership, or empty if this application does not lead
	 */
	public Optional<Leadership> leadership(String lock) {
		return this.running.stream()
			.filter((election) -> election.lock().equals(lock))
			.findFirst()
			.flatMap(LeaderElection::leadership);
	}

	/**
	 * Returns the names of the elections in which this application takes part.
	 * @return the names
	 */
	public List<String> locks() {
		return this.locks;
	}

	@Override
	public void start() {
		if (!isRunning()) {
			this.running = this.locks.stream()
				.map((lock) -> new LeaderElection(this.client, lock, this.ttl, this.listener))
				.toList();
			this.running.forEach(LeaderElection::start);
			if (isRunning()) {
				keepProcessAlive();
			}
		}
	}

	/** The client's threads are daemons, and an application may have no other thread. */
	private void keepProcessAlive() {
		CompletableFuture<Boolean> end = new CompletableFuture<>();
		this.stopped = end;
		Thread thread = new Thread(end::join, "roster-leader-elections");
		thread.setDaemon(false);
		thread.start();
	}

	@Override
	public void stop() {
		this.stopped.complete(true);
		List<LeaderElection> elections = this.running;
		this.running = List.of();
		LeaderElection.closeAll(elections);
	}

	@Override
	public boolean isRunning() {
		return !this.running.isEmpty();
	}

	/** Starts after all other beans, and stops before them. */
	@Override
	public int getPhase() {
		return Integer.MAX_VALUE;
	}

	private record Publishing(ApplicationEventPublisher events) implements LeadershipListener {

		@Override
		public void granted(Leadership leadership) {
			this.events.publishEvent(new LeadershipGranted(leadership));
		}

		@Override
		public void revoked(Leadership leadership) {
			this.events.publishEvent(new LeadershipRevoked(leadership));
		}

	}

}
