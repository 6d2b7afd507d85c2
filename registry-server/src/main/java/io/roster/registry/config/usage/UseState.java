package io.roster.registry.config.usage;

/**
 * The state of a value, or of its deletion, in one instance. The constants are ordered
 * from worst to best.
 */
public enum UseState {

	/**
	 * The instance refuses the value, and keeps the previous value.
	 */
	REFUSED,

	/**
	 * The instance will apply the value at its next start.
	 */
	RESTART,

	/**
	 * Another property source of the instance takes precedence.
	 */
	OVERRIDDEN,

	/** The instance has not reported on this version yet. */
	PENDING,

	/**
	 * The instance does not report, or its report is inconclusive.
	 */
	UNKNOWN,

	/** The instance has the value, but nothing has read it. */
	UNREAD,

	/** The instance uses the value. */
	IN_USE

}
