package io.roster.locks.queue;

import java.util.Arrays;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.locks.LockKind;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What stands in a lock's own znode, as JSON. While that znode lives only the permits of
 * a semaphore change, and they only grow: all else changes in the transaction that
 * deletes the empty znode and makes it again. So it is read once for each czxid, and
 * again when the znode was written to.
 *
 * @param kind what the lock was declared as, or {@code null} where it was not: then its
 * first node makes the kind, for as long as the queue is not empty
 * @param permits how many may hold a semaphore at once, from 1 up; {@code null} for other
 * kinds, which have one
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LockConfig(@Nullable LockKind kind, @Nullable Integer permits) {

	/** Not declared. */
	public static final LockConfig NONE = new LockConfig(null, null);

	/** By default, Jackson ignores the fields that a later version adds. */
	private static final JsonMapper JSON = JsonMapper.shared();

	private static final byte[] NOTHING = JSON.writeValueAsBytes(NONE);

	/** A semaphore has at least one permit, also if its znode says less. */
	public LockConfig {
		permits = (kind == LockKind.SEMAPHORE) ? Math.max(1, (permits != null) ? permits : 1) : null;
	}

	/**
	 * Reads the data of a lock's znode.
	 * @param bytes the data
	 * @return what it declares; data of somebody else's declares nothing
	 */
	public static LockConfig parse(byte @Nullable [] bytes) {
		if (bytes == null || bytes.length == 0) {
			return NONE;
		}
		try {
			LockConfig config = JSON.readValue(bytes, LockConfig.class);
			return (config != null) ? config : NONE;
		}
		catch (JacksonException ex) {
			return NONE;
		}
	}

	/**
	 * Whether Roster has written the data of a lock's znode, and not a client that made
	 * the lock for itself.
	 * @param bytes the data
	 * @return whether it is Roster's
	 */
	public static boolean isOwn(byte @Nullable [] bytes) {
		return Arrays.equals(NONE.bytes(), bytes) || parse(bytes).declared();
	}

	/**
	 * Writes it.
	 * @return JSON; an empty object where nothing is declared, so that Roster's znodes
	 * are known
	 */
	public byte[] bytes() {
		return declared() ? JSON.writeValueAsBytes(this) : NOTHING.clone();
	}

	/**
	 * How many may hold the lock at once, other than by sharing it.
	 * @return the permits, 1 for other kinds than a semaphore
	 */
	public int permitsOrOne() {
		return (this.permits != null) ? this.permits : 1;
	}

	/**
	 * Whether it declares a semaphore.
	 * @return whether it does
	 */
	public boolean semaphore() {
		return this.kind == LockKind.SEMAPHORE;
	}

	/**
	 * Whether a lock may become one of this kind without being empty.
	 * @param now what the lock is declared as
	 * @return whether only the permits grow
	 */
	public boolean raises(LockConfig now) {
		return semaphore() && now.semaphore() && permitsOrOne() > now.permitsOrOne();
	}

	/**
	 * Whether it declares anything.
	 * @return whether it does
	 */
	public boolean declared() {
		return this.kind != null;
	}

}
