package io.roster.locks;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A request for one lock, or for several locks at once. It gets all of them or none.
 *
 * @param locks the names of the locks, from 1 to {@value #MAX_LOCKS}, each once; kept as
 * they are {@linkplain LockNames#stored stored}
 * @param lease the id of the lease. The client makes a new id for each acquisition. If it
 * repeats a request with the same id, the lease keeps its place in the queue.
 * @param owner the name of the client, for people and for the search for deadlocks
 * @param mode whether others may hold the lock at the same time; several locks at once
 * are always {@link Mode#EXCLUSIVE exclusive}
 * @param ttl how long the lease lives after each renewal
 * @param maxWait how long to wait for the grant. With zero, the request is refused at
 * once if a lock is not free, and leaves no place in a queue.
 * @param metadata any texts, shown with the place in the queue
 * @param principal the authenticated caller: nobody else may use the lease. With
 * {@code null} or an empty text, everybody may.
 * @param onDeadlock what to do if this request would complete a deadlock; only requests
 * with an owner can be part of one
 * @param fencingToken {@code null} to acquire. A holder that wants another TTL gives its
 * fencing token, as a decimal number: such a request renews the lease, and never takes a
 * new place.
 * @param principalType the type of the principal's credentials: {@code key},
 * {@code token} or {@code person}. With {@code null}, the lease belongs to the principals
 * of all types that have this name.
 */
public record AcquireRequest(List<String> locks, UUID lease, @Nullable String owner, Mode mode, Duration ttl,
		Duration maxWait, Map<String, String> metadata, @Nullable String principal, OnDeadlock onDeadlock,
		@Nullable String fencingToken, @Nullable String principalType) {

	/**
	 * The key of the metadata that marks a lease which is meant to wait, such as that of
	 * a candidate for leadership. With the value {@code true}, its time in the queue does
	 * not count as a long wait.
	 */
	public static final String STANDBY = "roster.standby";

	/** One transaction makes the places in all queues, and must fit into one request. */
	public static final int MAX_LOCKS = 16;

	public AcquireRequest {
		locks = locks.stream().map(LockNames::stored).toList();
		metadata = Map.copyOf(metadata);
		principal = Claim.normal(principal);
	}

	/** Requests locks for a principal without a type. */
	public AcquireRequest(List<String> locks, UUID lease, @Nullable String owner, Mode mode, Duration ttl,
			Duration maxWait, Map<String, String> metadata, @Nullable String principal, OnDeadlock onDeadlock,
			@Nullable String fencingToken) {
		this(locks, lease, owner, mode, ttl, maxWait, metadata, principal, onDeadlock, fencingToken, null);
	}

	/**
	 * Requests one lock. The request waits even if it completes a deadlock.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param owner the name of the client
	 * @param mode whether others may hold the lock at the same time
	 * @param ttl how long the lease lives after each renewal
	 * @param maxWait how long to wait for the grant
	 * @param metadata shown in the queue
	 * @param principal to whom the lease belongs
	 */
	public AcquireRequest(String lock, UUID lease, @Nullable String owner, Mode mode, Duration ttl, Duration maxWait,
			Map<String, String> metadata, @Nullable String principal) {
		this(List.of(lock), lease, owner, mode, ttl, maxWait, metadata, principal, OnDeadlock.WAIT, null);
	}

	/**
	 * Requests one lock exclusively, without metadata and without a principal.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param owner the name of the client
	 * @param ttl how long the lease lives after each renewal
	 * @param maxWait how long to wait for the grant
	 * @return the request
	 */
	public static AcquireRequest exclusive(String lock, UUID lease, @Nullable String owner, Duration ttl,
			Duration maxWait) {
		return exclusive(List.of(lock), lease, owner, ttl, maxWait);
	}

	/**
	 * Requests several locks at once, without metadata and without a principal.
	 * @param locks the names of the locks
	 * @param lease the id of the lease
	 * @param owner the name of the client
	 * @param ttl how long the lease lives after each renewal
	 * @param maxWait how long to wait for the grant
	 * @return the request
	 */
	public static AcquireRequest exclusive(List<String> locks, UUID lease, @Nullable String owner, Duration ttl,
			Duration maxWait) {
		return new AcquireRequest(locks, lease, owner, Mode.EXCLUSIVE, ttl, maxWait, Map.of(), null, OnDeadlock.WAIT,
				null);
	}

	/**
	 * The same request of a principal.
	 * @param principal the authenticated caller, to whom the lease will belong
	 * @return the request
	 */
	public AcquireRequest by(@Nullable String principal) {
		return new AcquireRequest(this.locks, this.lease, this.owner, this.mode, this.ttl, this.maxWait, this.metadata,
				principal, this.onDeadlock, this.fencingToken);
	}

	/**
	 * The same request, which is refused if it would complete a deadlock.
	 * @return the request
	 */
	public AcquireRequest refusingDeadlocks() {
		return new AcquireRequest(this.locks, this.lease, this.owner, this.mode, this.ttl, this.maxWait, this.metadata,
				this.principal, OnDeadlock.REFUSE, this.fencingToken, this.principalType);
	}

	/**
	 * The same request, which does not wait.
	 * @return the request
	 */
	public AcquireRequest withoutWait() {
		return new AcquireRequest(this.locks, this.lease, this.owner, this.mode, this.ttl, Duration.ZERO, this.metadata,
				this.principal, this.onDeadlock, this.fencingToken, this.principalType);
	}

	/**
	 * The same request of the holder, to change the TTL.
	 * @param fencingToken the token that the holder was given
	 * @return the request
	 */
	public AcquireRequest withFencingToken(@Nullable String fencingToken) {
		return new AcquireRequest(this.locks, this.lease, this.owner, this.mode, this.ttl, this.maxWait, this.metadata,
				this.principal, this.onDeadlock, fencingToken, this.principalType);
	}

	/**
	 * The claim to the lease that this request makes.
	 * @return the claim; one to a lease of several locks names the id alone
	 */
	public Claim claim() {
		return new Claim((this.locks.size() == 1) ? this.locks.get(0) : null, this.lease, this.principal,
				this.principalType);
	}

}
