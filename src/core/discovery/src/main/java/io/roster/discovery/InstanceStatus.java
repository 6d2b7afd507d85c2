package io.roster.discovery;

import java.util.Locale;

/**
 * The status of an instance, which determines whether it accepts new requests.
 */
public enum InstanceStatus {

	/**
	 * The instance accepts requests.
	 */
	UP,

	/**
	 * The instance accepts no new requests, completes those in progress, and will stop
	 * soon.
	 */
	DRAINING,

	/**
	 * The instance accepts no new requests, but keeps running.
	 */
	OUT_OF_SERVICE;

	/**
	 * Parses a status as Spring Cloud ZooKeeper does, ignoring case. Blank text means
	 * {@code UP}, and an unknown status means {@code OUT_OF_SERVICE}.
	 * @param text the stored status, which any program may have written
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
