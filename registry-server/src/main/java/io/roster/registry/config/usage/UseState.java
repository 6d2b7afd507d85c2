package io.roster.registry.config.usage;

/**
 * What an instance does with a value, or with its deletion. The worst state comes first.
 */
public enum UseState {

	/** The instance refuses the value, and keeps the value before. */
	REFUSED,

	/** The instance takes the value at its next start. */
	RESTART,

	/** Another source of the instance has priority. */
	OVERRIDDEN,

	/** The instance has not reported on this version yet. */
	PENDING,

	/** The instance does not report, or its report does not decide it. */
	UNKNOWN,

	/** The instance has the value, but nothing has read it. */
	UNREAD,

	/** The instance uses the value. */
	IN_USE

}
