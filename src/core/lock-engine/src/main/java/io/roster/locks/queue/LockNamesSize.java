package io.roster.locks.queue;

import java.nio.charset.StandardCharsets;

/**
 * How long the names of some locks are together.
 *
 * @param count how many locks there are
 * @param bytes what they take where ZooKeeper lists them
 */
public record LockNamesSize(int count, int bytes) {

	/** No locks. */
	public static final LockNamesSize NONE = new LockNamesSize(0, 0);

	/** In front of each name, ZooKeeper sends its length. */
	private static final int LENGTH = 4;

	/**
	 * With one more lock.
	 * @param lock its name
	 * @return the size
	 */
	public LockNamesSize plus(String lock) {
		return new LockNamesSize(this.count + 1, this.bytes + bytes(lock));
	}

	/**
	 * Without one of the locks.
	 * @param lock its name
	 * @return the size
	 */
	public LockNamesSize minus(String lock) {
		return new LockNamesSize(this.count - 1, this.bytes - bytes(lock));
	}

	/**
	 * With other locks.
	 * @param other their size
	 * @return the size
	 */
	public LockNamesSize plus(LockNamesSize other) {
		return new LockNamesSize(this.count + other.count, this.bytes + other.bytes);
	}

	private static int bytes(String lock) {
		return LENGTH + lock.getBytes(StandardCharsets.UTF_8).length;
	}

}
