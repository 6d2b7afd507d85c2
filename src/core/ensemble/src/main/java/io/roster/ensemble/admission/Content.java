package io.roster.ensemble.admission;

/** The kind of data in a member's directory. */
public enum Content {

	/** No database. The member is new, or has lost its data. */
	NONE,

	/** The empty database of a member that was admitted as new, and so may vote. */
	NEW,

	/** The data of a member that has run without other members. */
	SINGLE,

	/**
	 * The data of a member that has run in an ensemble of several members.
	 */
	ENSEMBLE

}
