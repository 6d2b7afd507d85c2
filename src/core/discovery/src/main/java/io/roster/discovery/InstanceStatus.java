package io.roster.discovery;

import java.util.Locale;

/**
 * Whether an instance takes new requests.
 */
public enum InstanceStatus {

	/**
	 * The instance takes requests.
	 */
	UP,

	/**
	 * The instance takes no new requests, finishes those that it has, and will stop soon.
	 */
	DRAINING,

	/**
	 * The instance takes no new requests, and keeps running.
	 */
	OUT_OF_SERVICE;

	/**
	 * Reads a status as Spring Cloud ZooKeeper does. Upper and lower case are equal, and
	 * a blank text means UP. An unknown status never means UP.
	 * @param text the text of any program
	 * @return the status
	 */
	public static InstanceStatus read(String text) {
		return switch (text.strip().toUpperCase(Locale.ROOT)) {
			case "", "UP" -> UP;
			case "DRAINING" -> DRAINING;
			default -> OUT_OF_SERVICE;
		};
	}

}
