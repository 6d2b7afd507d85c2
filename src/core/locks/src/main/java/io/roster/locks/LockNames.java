package io.roster.locks;

import java.util.HexFormat;
import java.util.UUID;

import io.roster.coordination.ReadableNames;

/**
 * Which names a lock and a lease may have. Only {@link #checkReadable} needs
 * {@code roster-coordination}, which {@code roster-lock-client} does not bring.
 */
public final class LockNames {

	/** How long the name of a lock may be, in characters. */
	public static final int MAX_LENGTH = 200;

	/** A UUID in all its 36 characters. */
	private static final String LEASE = "00000000-0000-0000-0000-000000000000";

	/** The start of Unicode's block "Specials". */
	private static final int FIRST_SPECIAL = 0xFFF0;

	private LockNames() {
	}

	/**
	 * The name of a lock as it is stored and shown. In ZooKeeper a slash ends the name of
	 * a znode, and many proxies take an encoded slash for a plain one. So each slash is
	 * stored as {@code %2F}. All other names are stored as they are.
	 * @param lock the name that a program uses, or a stored one
	 * @return the stored name
	 */
	public static String stored(String lock) {
		return lock.replace("/", "%2F");
	}

	/**
	 * Checks the {@linkplain #stored stored} name of a lock: ZooKeeper takes it for a
	 * znode, and it has at most {@value #MAX_LENGTH} characters.
	 * @param lock the name
	 * @return the name
	 * @throws InvalidLockRequestException if it is none
	 */
	public static String checkLock(String lock) {
		if (lock.isEmpty() || lock.length() > MAX_LENGTH) {
			throw new InvalidLockRequestException("lock", "the name of a lock has 1 to " + MAX_LENGTH
					+ " characters, where a slash counts as three; this one has " + lock.length());
		}
		if (lock.indexOf('/') >= 0 || lock.equals("zookeeper")) {
			throw new InvalidLockRequestException("lock",
					"the stored name of a lock has no '/' and is not 'zookeeper', this one is '" + lock + "'");
		}
		checkZnodeName(lock);
		return lock;
	}

	/**
	 * Applies ZooKeeper's rules for paths without its jar, which the lock client does not
	 * have. {@code LockNamesTests} compares the results with ZooKeeper's.
	 */
	private static void checkZnodeName(String lock) {
		if (lock.equals(".") || lock.equals("..")) {
			throw invalidZnodeName(lock, "relative paths not allowed", lock.length());
		}
		for (int i = 0; i < lock.length(); i++) {
			char character = lock.charAt(i);
			if (character == 0) {
				throw invalidZnodeName(lock, "null character not allowed", i + 1);
			}
			if (!isAllowedInZnodeName(character)) {
				throw invalidZnodeName(lock, "invalid character", i + 1);
			}
		}
	}

	private static boolean isAllowedInZnodeName(char character) {
		return switch (Character.getType(character)) {
			case Character.CONTROL, Character.SURROGATE, Character.PRIVATE_USE -> false;
			default -> character < FIRST_SPECIAL;
		};
	}

	private static InvalidLockRequestException invalidZnodeName(String lock, String reason, int position) {
		return new InvalidLockRequestException("lock", "ZooKeeper does not take this name of a lock: "
				+ "Invalid path string \"/" + lock + "\" caused by " + reason + " @" + position);
	}

	/**
	 * Checks the name of a lock that a call may make: people must be able to tell it from
	 * others. What other clients have made can be looked at and ended under any name.
	 * @param lock the name
	 * @throws InvalidLockRequestException if it looks like another one
	 */
	public static void checkReadable(String lock) {
		try {
			ReadableNames.check("the name of a lock", lock);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidLockRequestException("lock", String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * Reads the id of a lease.
	 * @param lease a UUID of 36 characters
	 * @return the id
	 * @throws InvalidLockRequestException if it is none
	 */
	public static UUID parseLease(String lease) {
		if (!isLease(lease)) {
			throw new InvalidLockRequestException("lease",
					"the id of a lease is a UUID such as " + new UUID(0x0123456789ab4cdeL, 0x8f0123456789abcdL)
							+ ", made by the client for one acquisition; this one is '" + lease + "'");
		}
		return UUID.fromString(lease);
	}

	/**
	 * Whether a text is the id of a lease. {@link UUID#fromString} takes more.
	 * @param text a text
	 * @return whether it is a UUID of 36 characters
	 */
	public static boolean isLease(String text) {
		if (text.length() != LEASE.length()) {
			return false;
		}
		for (int i = 0; i < LEASE.length(); i++) {
			char each = text.charAt(i);
			if ((LEASE.charAt(i) == '-') ? each != '-' : !HexFormat.isHexDigit(each)) {
				return false;
			}
		}
		return true;
	}

}
