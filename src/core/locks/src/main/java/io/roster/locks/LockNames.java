package io.roster.locks;

import java.util.HexFormat;
import java.util.UUID;

/**
 * Validates and converts lock names and lease ids.
 */
public final class LockNames {

	/**
	 * The maximum length of a lock name, in characters.
	 */
	public static final int MAX_LENGTH = 200;

	/**
	 * A template that gives the length of a lease id and the positions of its hyphens.
	 */
	private static final String LEASE_ID_TEMPLATE = "00000000-0000-0000-0000-000000000000";

	/** The start of Unicode's block "Specials". */
	private static final int FIRST_SPECIAL = 0xFFF0;

	private LockNames() {
	}

	/**
	 * Returns the form in which a lock name is stored and displayed: each slash is
	 * replaced with {@code %2F}, and all other characters are unchanged. In ZooKeeper a
	 * slash ends the name of a znode, and many proxies treat an encoded slash as a plain
	 * one.
	 * @param lock the name used by the application, or a name that is already in stored
	 * form
	 * @return the stored name
	 */
	public static String stored(String lock) {
		return lock.replace("/", "%2F");
	}

	/**
	 * Checks that the {@linkplain #stored stored} name of a lock is a valid znode name of
	 * 1 to {@value #MAX_LENGTH} characters. The name must not contain a slash, or be the
	 * reserved name {@code zookeeper}.
	 * @param lock the stored name
	 * @return the given name
	 * @throws InvalidLockRequestException if the name is invalid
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
	 * Reimplements ZooKeeper's rules for paths, because the lock client does not depend
	 * on ZooKeeper. {@code LockNamesTests} compares the results with ZooKeeper's.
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
	 * Parses the id of a lease.
	 * @param lease a UUID in its 36-character form
	 * @return the id
	 * @throws InvalidLockRequestException if the text is not such a UUID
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
	 * Returns whether the given text is a valid lease id. This check is stricter than
	 * {@link UUID#fromString}.
	 * @param text the text to check
	 * @return {@code true} if the text is a UUID in its 36-character form
	 */
	public static boolean isLease(String text) {
		if (text.length() != LEASE_ID_TEMPLATE.length()) {
			return false;
		}
		for (int i = 0; i < LEASE_ID_TEMPLATE.length(); i++) {
			char character = text.charAt(i);
			if (LEASE_ID_TEMPLATE.charAt(i) == '-') {
				if (character != '-') {
					return false;
				}
			}
			else if (!HexFormat.isHexDigit(character)) {
				return false;
			}
		}
		return true;
	}

}
