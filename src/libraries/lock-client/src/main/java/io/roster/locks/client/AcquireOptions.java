package io.roster.locks.client;

import java.time.Duration;
import java.util.Map;

import io.roster.locks.Mode;
import io.roster.locks.OnDeadlock;
import org.jspecify.annotations.Nullable;

/**
 * How a client acquires and keeps a lock. Begin with {@link #defaults()}, and change
 * single options by the {@code with} methods. Immutable.
 *
 * @param ttl the time to live: how long the lease lasts without a renewal. If a holder
 * dies, others wait for this time plus two seconds at most. By default, the lock service
 * accepts 1 s to 24 h
 * @param maxWait the maximum time in the queue. It may be longer than the limit of the
 * lock service for one call: the client repeats the call and keeps its place
 * @param mode exclusive, or shared with other holders
 * @param renewed whether the client renews the lease in the background while the lock is
 * held. If not, the lease ends after its TTL, unless the holder calls
 * {@link HeldLock#renew()}
 * @param owner the name that the lock service shows as the holder; {@code null} for the
 * owner of the client
 * @param metadata further details that the lock service shows in the queue
 * @param onDeadlock what happens if the wait would close a cycle of owners who wait for
 * each other
 */
public record AcquireOptions(Duration ttl, Duration maxWait, Mode mode, boolean renewed, @Nullable String owner,
		Map<String, String> metadata, OnDeadlock onDeadlock) {

	/** The longest wait, 10,000 days: practically without a limit. */
	public static final Duration FOREVER = Duration.ofDays(10_000);

	private static final AcquireOptions DEFAULTS = new AcquireOptions(Duration.ofSeconds(30), Duration.ofSeconds(10),
			Mode.EXCLUSIVE, true, null, Map.of(), OnDeadlock.WAIT);

	/**
	 * Checks and copies the arguments. A wait longer than {@link #FOREVER} becomes
	 * {@code FOREVER}.
	 * @throws IllegalArgumentException if the TTL is not positive, or the wait is
	 * negative
	 */
	public AcquireOptions {
		if (ttl.isNegative() || ttl.isZero()) {
			throw new IllegalArgumentException("ttl must be positive, not " + ttl);
		}
		if (maxWait.isNegative()) {
			throw new IllegalArgumentException("maxWait must not be negative, not " + maxWait);
		}
		maxWait = (maxWait.compareTo(FOREVER) > 0) ? FOREVER : maxWait;
		metadata = Map.copyOf(metadata);
	}

	/**
	 * Returns the default options: an exclusive lock, a TTL of 30 s with renewal in the
	 * background, a wait of 10 s, and no metadata.
	 * @return the options
	 */
	public static AcquireOptions defaults() {
		return DEFAULTS;
	}

	/**
	 * Returns the same options with another TTL.
	 * @param newTtl how long the lease lasts without a renewal
	 * @return the new options
	 */
	public AcquireOptions withTtl(Duration newTtl) {
		return new AcquireOptions(newTtl, this.maxWait, this.mode, this.renewed, this.owner, this.metadata,
				this.onDeadlock);
	}

	/**
	 * Returns the same options with another wait.
	 * @param newMaxWait the maximum time in the queue. With zero, the lock is acquired
	 * only if it is free now
	 * @return the new options
	 */
	public AcquireOptions withMaxWait(Duration newMaxWait) {
		return new AcquireOptions(this.ttl, newMaxWait, this.mode, this.renewed, this.owner, this.metadata,
				this.onDeadlock);
	}

	/**
	 * Returns the same options with another mode.
	 * @param newMode exclusive or shared
	 * @return the new options
	 */
	public AcquireOptions withMode(Mode newMode) {
		return new AcquireOptions(this.ttl, this.maxWait, newMode, this.renewed, this.owner, this.metadata,
				this.onDeadlock);
	}

	/**
	 * Returns the same options without renewal in the background. The lock is lost at the
	 * end of its TTL, unless the holder calls {@link HeldLock#renew()}.
	 * {@link LockClient#close()} does not release such a lock.
	 * @return the new options
	 */
	public AcquireOptions withoutRenewal() {
		return new AcquireOptions(this.ttl, this.maxWait, this.mode, false, this.owner, this.metadata, this.onDeadlock);
	}

	/**
	 * Returns the same options with another owner.
	 * @param newOwner the name that the lock service shows as the holder, instead of the
	 * owner of the client
	 * @return the new options
	 */
	public AcquireOptions withOwner(String newOwner) {
		return new AcquireOptions(this.ttl, this.maxWait, this.mode, this.renewed, newOwner, this.metadata,
				this.onDeadlock);
	}

	/**
	 * Returns the same options with other metadata.
	 * @param newMetadata details that the lock service shows in the queue
	 * @return the new options
	 */
	public AcquireOptions withMetadata(Map<String, String> newMetadata) {
		return new AcquireOptions(this.ttl, this.maxWait, this.mode, this.renewed, this.owner, newMetadata,
				this.onDeadlock);
	}

	/**
	 * Returns the same options with another reaction to a deadlock.
	 * <p>
	 * With {@link OnDeadlock#REFUSE}, give each thread that takes locks an
	 * {@linkplain #withOwner(String) owner} of its own. Otherwise, a thread that waits
	 * for another thread of the same owner gets a {@link DeadlockException} too.
	 * @param newOnDeadlock whether to wait in spite of the deadlock, or to throw a
	 * {@link DeadlockException}
	 * @return the new options
	 */
	public AcquireOptions withOnDeadlock(OnDeadlock newOnDeadlock) {
		return new AcquireOptions(this.ttl, this.maxWait, this.mode, this.renewed, this.owner, this.metadata,
				newOnDeadlock);
	}

}
