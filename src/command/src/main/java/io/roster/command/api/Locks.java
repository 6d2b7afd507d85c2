package io.roster.command.api;

import io.roster.locks.LockNames;

/**
 * Converts between the name of a lock that people read, such as {@code job/daily}, and
 * the stored name in responses, such as {@code job%2Fdaily}. Both name the same lock.
 */
public final class Locks {

	private Locks() {
	}

	/**
	 * Returns a name with its slashes, for text output. Control characters are not
	 * escaped yet.
	 */
	public static String displayName(String name) {
		return name.replace(storedName("/"), "/");
	}

	/** Returns a name as it appears in responses. */
	public static String storedName(String name) {
		return LockNames.stored(name);
	}

	/**
	 * Returns the path of a lock in the API of registry-server. It has the stored name,
	 * because some proxies reject or decode an encoded slash.
	 */
	public static String path(String name) {
		return Api.path("/lock-service/locks/%s", storedName(name));
	}

}
