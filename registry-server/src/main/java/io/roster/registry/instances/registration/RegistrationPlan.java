package io.roster.registry.instances.registration;

import java.util.List;
import java.util.stream.Stream;

import io.roster.coordination.znode.Outcome;
import org.apache.zookeeper.Op;

/**
 * A transaction that changes a {@link Registration}, and its result.
 *
 * @param kind decides how the transaction is sent and retried
 * @param ops the operations, none if there is nothing to write. If the instance is new,
 * the first operation creates it
 * @param plainDeletes what is sent instead if a quota refuses an {@link Kind#END}
 * @param result the registration after the transaction. Znodes with new data have no
 * stat, and the path of a new sequential znode lacks its number
 */
record RegistrationPlan(Kind kind, List<Op> ops, List<Op> plainDeletes, Registration result) {

	RegistrationPlan(Kind kind, List<Op> ops, Registration result) {
		this(kind, ops, List.of(), result);
	}

	/** Adds operations on other znodes at the start of the transaction. */
	RegistrationPlan precededBy(List<Op> others) {
		return withOps(others, this.ops);
	}

	/** Adds operations on other znodes at the end of the transaction. */
	RegistrationPlan followedBy(List<Op> others) {
		return withOps(this.ops, others);
	}

	private RegistrationPlan withOps(List<Op> first, List<Op> second) {
		List<Op> all = Stream.concat(first.stream(), second.stream()).toList();
		return new RegistrationPlan(this.kind, all, this.plainDeletes, this.result);
	}

	/** The kind of a transaction. */
	enum Kind {

		/** Creates or changes a registration. */
		CHANGE,

		/** Writes the same record again. */
		HEARTBEAT,

		/** Removes the instance. */
		END,

		/** Deletes the record that an expired instance has left. */
		DISCARD;

		/** Returns whether a transaction is planned again after this conflict. */
		boolean isRetriedAfter(Outcome conflict) {
			return switch (this) {
				case CHANGE, END -> true;
				// After any other conflict, the registration is gone.
				case HEARTBEAT -> conflict == Outcome.BAD_VERSION;
				case DISCARD -> false;
			};
		}

	}

}
