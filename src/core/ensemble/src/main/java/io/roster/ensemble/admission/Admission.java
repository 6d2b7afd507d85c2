package io.roster.ensemble.admission;

/** The decision whether a member may start ZooKeeper now. */
public sealed interface Admission {

	/** The member starts, and takes part in elections. */
	record WithVote() implements Admission {
	}

	/** The member starts, and votes only after it has copied the data of a leader. */
	record WithoutVote() implements Admission {
	}

	/**
	 * The member must not start yet.
	 *
	 * @param reason the cause and the remedy, for the operator
	 * @param needsOperator whether an operator must intervene, because starting the other
	 * members will not end the wait
	 */
	record Wait(String reason, boolean needsOperator) implements Admission {
	}

}
