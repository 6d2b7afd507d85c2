package com.example.rental;

import java.time.Duration;
import java.util.UUID;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LostLock;
import io.roster.locks.spring.LeadershipGranted;
import io.roster.locks.spring.LeadershipRevoked;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** The listeners of leases and leaders, which exist only with Roster. */
@RestController
@ConditionalOnClass(name = LockListeners.LOCK_CLIENT)
class LockListeners {

	static final String LOCK_CLIENT = "io.roster.locks.client.LockClient";

	private final Observations observations;

	private final LockClient client;

	LockListeners(Observations observations, LockClient client) {
		this.observations = observations;
		this.client = client;
	}

	@EventListener
	void checkLock(LockedWork work) {
		boolean held = this.client.heldLocks().stream().anyMatch((lock) -> lock.lock().endsWith(work.lock()));
		this.observations.add("lock of the " + work.method(), held ? "held" : "not held");
	}

	@EventListener(LeadershipGranted.class)
	void leadershipGranted() {
		this.observations.readReceipt("listener of a granted leadership");
	}

	@EventListener(LeadershipRevoked.class)
	void leadershipRevoked() {
		this.observations.readReceipt("listener of a revoked leadership");
	}

	@EventListener(LostLock.class)
	void lockLost() {
		this.observations.readReceipt("listener of lost locks");
	}

	/** Acquires a lock that is never released. A short TTL shows a revocation soon. */
	@PostMapping("/locks/{name}")
	UUID hold(@PathVariable String name) throws InterruptedException {
		HeldLock lock = this.client.acquire(name, this.client.defaults().withTtl(Duration.ofSeconds(10)));
		lock.onLost((lost) -> this.observations.readReceipt("listener of a lease"));
		return lock.lease();
	}

}
