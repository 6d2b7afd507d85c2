package io.roster.locks.queue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What is added to the czxid of a lease to make its fencing token: epoch x 2^48 + base x
 * 2^32. The floor only rises.
 * <p>
 * The floor is stored in the names of znodes beside those of the locks. A replica knows a
 * name as soon as the znode exists, and so before all later transactions. The name of a
 * lock cannot begin with a space.
 *
 * @param epoch the greatest {@code fencing-epoch} that a replica has had
 * @param base follows the clock when the floor is {@linkplain #raised raised}
 */
public record FencingFloor(int epoch, long base) {

	/** The floor of a new ensemble. */
	public static final FencingFloor NONE = new FencingFloor(0, 0);

	/** The upper half of a zxid counts the elections. */
	static final int ELECTION_BITS = 32;

	/** One epoch adds as much to a token as so many elections. */
	static final long ELECTIONS = 1L << 16;

	private static final String BASE = " fencing-base-";

	/** The znode whose children store the epochs. Older replicas take it for a base. */
	public static final String EPOCHS = BASE + "0";

	private static final Pattern NAME = Pattern.compile(BASE + "(\\d{1,10})(?:/epoch-(\\d{1,5})|/.*)?");

	private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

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
	 * Whether a znode belongs to the floor, and so is no lock.
	 * @param name its path below the root of the locks, without a slash in front
	 * @return whether it does
	 */
	public static boolean isStoredIn(String name) {
		return name.startsWith(BASE) && NAME.matcher(name).matches();
	}

	/**
	 * The data of the floor's znodes.
	 * @return a warning for people
	 */
	public static byte[] data() {
		return "Do not delete: fencing tokens would fall.".getBytes(StandardCharsets.UTF_8);
	}

	/**
	 * Reads the name of a znode.
	 * @param name its path below the root of the locks, without a slash in front
	 * @return this floor, or a higher one if the name says so
	 */
	public FencingFloor with(String name) {
		Matcher parts = NAME.matcher(name);
		if (!parts.matches()) {
			return this;
		}
		int named = (parts.group(2) != null) ? Integer.parseInt(parts.group(2)) : 0;
		return atLeast(new FencingFloor(Math.min(named, Short.MAX_VALUE), Long.parseLong(parts.group(1))));
	}

	/**
	 * Combines two floors.
	 * @param other another floor
	 * @return the lowest floor that is below neither
	 */
	public FencingFloor atLeast(FencingFloor other) {
		return new FencingFloor(Math.max(this.epoch, other.epoch), Math.max(this.base, other.base));
	}

	/**
	 * Raises the floor above all tokens so far, also those that nobody remembers.
	 * <p>
	 * Base and elections together become the seconds since 2026. They then grow with each
	 * election, and so more slowly than the clock. The lead of {@link #ELECTIONS} covers
	 * the bases of 0.1.0-preview.2, which have the seconds without the elections.
	 * @param now the time of day
	 * @param zxid a transaction of this ensemble, the newer the better
	 * @param before the highest floor that is remembered, for a clock that is wrong
	 * @param zxidBefore the newest transaction that is remembered with it
	 * @return the new floor. Its base stays if the tokens would not fit into 63 bits
	 */
	public FencingFloor raised(Instant now, long zxid, FencingFloor before, long zxidBefore) {
		long top = Math.max(Duration.between(BEGIN, now).toSeconds() + ELECTIONS,
				before.base + elections(zxidBefore) + 1);
		FencingFloor known = atLeast(before);
		FencingFloor raised = new FencingFloor(known.epoch, Math.max(known.base + 1, top - elections(zxid)));
		return raised.fits() ? raised : known;
	}

	/**
	 * The date that the base stands for.
	 * @return what the clock showed at least when the floor was raised, if there were
	 * fewer raises than seconds
	 */
	public Instant date() {
		return BEGIN.plusSeconds(this.base - ELECTIONS);
	}

	/**
	 * Whether tokens can be made with this floor.
	 * @return whether they fit into 63 bits
	 */
	public boolean fits() {
		return height() + ELECTIONS <= 1L << (Long.SIZE - 1 - ELECTION_BITS);
	}

	private static long elections(long zxid) {
		return Math.max(0, zxid) >>> ELECTION_BITS;
	}

	/** In units of 2^32. */
	long height() {
		return this.epoch * ELECTIONS + this.base;
	}

	/**
	 * The znodes that store this floor. Create them in this order: an epoch that is
	 * stored says that the base was raised for it.
	 * @param root the root of the locks
	 * @return their paths; none if it does not {@link #fits fit}, because it would stop
	 * all locks for good
	 */
	public List<String> paths(String root) {
		List<String> paths = new ArrayList<>();
		if (this.base > 0 && fits()) {
			paths.add(root + "/" + BASE + this.base);
		}
		if (this.epoch > 0 && fits()) {
			paths.add(root + "/" + EPOCHS + "/epoch-" + this.epoch);
		}
		return paths;
	}

}
