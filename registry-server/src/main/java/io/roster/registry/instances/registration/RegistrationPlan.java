package io.roster.registry.instances.registration;

import java.util.List;
import java.util.stream.Stream;

import io.roster.coordination.znode.RequestOutcome;
import org.apache.zookeeper.Op;

/**
 * A planned transaction that changes a {@link StoredRegistration}, with its expected
 * result.
 *
 * @param kind the kind of transaction, which determines how it is sent and retried
 * @param ops the operations, empty if there is nothing to write. If the instance is new,
 * the first operation creates it
 * @param plainDeletes the operations to send instead if a quota rejects an
 * {@link Kind#END}. They only delete znodes, whereas the regular operations may also
 * write a deregistration marker or a retained record
 * @param result the registration after the transaction. Znodes with new data have no
 * stat, and the path of a new sequential znode lacks its number
 */
record RegistrationPlan(Kind kind, List<Op> ops, List<Op> plainDeletes, StoredRegistration result) {

	/**
	 * Creates a plan without fallback operations for a rejection by a quota.
	 */
	RegistrationPlan(Kind kind, List<Op> ops, StoredRegistration result) {
		this(kind, ops, List.of(), result);
	}

	/**
	 * Returns a copy whose transaction starts with the given operations on other znodes.
	 */
	RegistrationPlan precededBy(List<Op> others) {
		return withOps(others, this.ops);
	}

	/**
	 * Returns a copy whose transaction ends with the given operations on other znodes.
	 */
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

		/**
		 * Returns whether the transaction is planned again after the given conflict. A
		 * change or a removal always is, a heartbeat only after a version conflict, and a
		 * discard never.
		 */
		boolean isRetriedAfter(RequestOutcome conflict) {
			return switch (this) {
				case CHANGE, END -> true;
				// After any other conflict, the registration is gone.
				case HEARTBEAT -> conflict == RequestOutcome.BAD_VERSION;
				case DISCARD -> false;
			};
		}

	}

}
