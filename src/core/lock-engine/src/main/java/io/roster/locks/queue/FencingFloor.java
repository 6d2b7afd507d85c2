package io.roster.locks.queue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The offset that is added to the czxid of a lease to form its fencing token:
 * {@code epoch * 2^48 + base * 2^32}. The floor never decreases.
 * <p>
 * The floor is stored in the names of znodes next to the lock znodes. A replica receives
 * a name as soon as the znode exists, and therefore before all later transactions. The
 * names begin with a space, which a lock name cannot.
 *
 * @param epoch the highest {@code fencing-epoch} that any replica has been configured
 * with
 * @param base a value that is derived from the clock when the floor is
 * {@linkplain #raised raised}
 */
public record FencingFloor(int epoch, long base) {

	/** The floor of a new ensemble. */
	public static final FencingFloor NONE = new FencingFloor(0, 0);

	/**
	 * The bit offset of the upper half of a zxid, which counts the leader elections.
	 */
	static final int ELECTION_BITS = 32;

	/**
	 * The number of leader elections that increase a token as much as one epoch does.
	 */
	static final long ELECTIONS_PER_EPOCH = 1L << 16;

	private static final String BASE_PREFIX = " fencing-base-";

	/**
	 * The name of the znode whose children store the epochs. It reads as the base 0, so
	 * it does not change the floor.
	 */
	public static final String EPOCHS = BASE_PREFIX + "0";

	private static final Pattern NAME = Pattern.compile(BASE_PREFIX + "(\\d{1,10})(?:/epoch-(\\d{1,5})|/.*)?");

	private static final Instant CLOCK_ORIGIN = Instant.parse("2026-01-01T00:00:00Z");

	/**
	 * Checks the epoch.
	 * @throws IllegalArgumentException if it is not from 0 to 32,767
	 */
	public FencingFloor {
		if (epoch < 0 || epoch > Short.MAX_VALUE) {
			throw new IllegalArgumentException(
					"the fencing epoch is a number from 0 to " + Short.MAX_VALUE + ", this one is " + epoch);
		}
	}

	/**
	 * Returns whether a znode stores a part of the floor, and therefore is not a lock.
	 * @param name the path of the znode relative to the lock root, without a leading
	 * slash
	 */
	public static boolean isFloorZnode(String name) {
		return name.startsWith(BASE_PREFIX) && NAME.matcher(name).matches();
	}

	/**
	 * Returns the data for the floor's znodes, which is a warning not to delete them.
	 */
	public static byte[] data() {
		return "Do not delete: fencing tokens would fall.".getBytes(StandardCharsets.UTF_8);
	}

	/**
	 * Returns this floor, raised to the base or epoch in a znode name if that is higher.
	 * Unrelated names are ignored.
	 * @param name the path of the znode relative to the lock root, without a leading
	 * slash
	 */
	public FencingFloor with(String name) {
		Matcher parts = NAME.matcher(name);
		if (!parts.matches()) {
			return this;
		}
		int parsedEpoch = (parts.group(2) != null) ? Integer.parseInt(parts.group(2)) : 0;
		return atLeast(new FencingFloor(Math.min(parsedEpoch, Short.MAX_VALUE), Long.parseLong(parts.group(1))));
	}

	/**
	 * Returns a floor with the higher epoch and the higher base of the two floors.
	 */
	public FencingFloor atLeast(FencingFloor other) {
		return new FencingFloor(Math.max(this.epoch, other.epoch), Math.max(this.base, other.base));
	}

	/**
	 * Returns a floor above all tokens issued so far, including those of which no record
	 * remains.
	 * <p>
	 * The base is chosen so that the base plus the election count equals the seconds
	 * since 2026, plus a margin. That sum then grows by one per election, and so more
	 * slowly than the clock. The margin of {@link #ELECTIONS_PER_EPOCH} covers the bases
	 * in data of 0.1.0-preview.2, which are the seconds without the election count
	 * subtracted. Regardless of the clock, the new base exceeds both known bases, and the
	 * sum exceeds that of the earlier floor.
	 * @param now the wall-clock time
	 * @param zxid a transaction of this ensemble, preferably the latest
	 * @param before the highest known earlier floor, which protects against a wrong clock
	 * @param zxidBefore the latest known transaction under that earlier floor
	 * @return the new floor, with the higher of the two known epochs. If the tokens would
	 * exceed 63 bits, its base is just the higher of the two known bases
	 */
	public FencingFloor raised(Instant now, long zxid, FencingFloor before, long zxidBefore) {
		long requiredByClock = Duration.between(CLOCK_ORIGIN, now).toSeconds() + ELECTIONS_PER_EPOCH;
		long requiredByHistory = before.base + elections(zxidBefore) + 1;
		long required = Math.max(requiredByClock, requiredByHistory);
		FencingFloor known = atLeast(before);
		FencingFloor raised = new FencingFloor(known.epoch, Math.max(known.base + 1, required - elections(zxid)));
		return raised.fits() ? raised : known;
	}

	/**
	 * Returns the instant that the base represents: {@code base - ELECTIONS_PER_EPOCH}
	 * seconds after the start of 2026 (UTC). This is a lower bound for the clock time at
	 * which the floor was raised, provided that it was raised less than once per second.
	 */
	public Instant date() {
		return CLOCK_ORIGIN.plusSeconds(this.base - ELECTIONS_PER_EPOCH);
	}

	/**
	 * Returns whether tokens with this floor fit into 63 bits, with room for
	 * {@link #ELECTIONS_PER_EPOCH} leader elections.
	 */
	public boolean fits() {
		return height() + ELECTIONS_PER_EPOCH <= 1L << (Long.SIZE - 1 - ELECTION_BITS);
	}

	private static long elections(long zxid) {
		return Math.max(0, zxid) >>> ELECTION_BITS;
	}

	/**
	 * Returns the offset that this floor adds to a token, in units of 2^32.
	 */
	long height() {
		return this.epoch * ELECTIONS_PER_EPOCH + this.base;
	}

	/**
	 * Returns the paths of the znodes that store this floor: that of the base and then
	 * that of the epoch, each omitted if its value is 0. They must be created in the
	 * returned order, because a stored epoch implies that the base has been raised for
	 * it.
	 * @param root the root path of the locks
	 * @return the paths, or an empty list if the floor does not {@link #fits fit},
	 * because storing it would disable all locks permanently
	 */
	public List<String> paths(String root) {
		List<String> paths = new ArrayList<>();
		if (this.base > 0 && fits()) {
			paths.add(root + "/" + BASE_PREFIX + this.base);
		}
		if (this.epoch > 0 && fits()) {
			paths.add(root + "/" + EPOCHS + "/epoch-" + this.epoch);
		}
		return paths;
	}

}
