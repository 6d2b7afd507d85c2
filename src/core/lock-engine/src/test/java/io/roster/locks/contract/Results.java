package io.roster.locks.contract;

import java.util.Objects;

import io.roster.locks.AcquireResult;
import io.roster.locks.FindResult;
import io.roster.locks.Lease;
import io.roster.locks.LeaseState;
import io.roster.locks.RenewResult;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Takes leases out of answers.
 */
public final class Results {

	private Results() {
	}

	/**
	 * The lease of an answer that must be held.
	 * @param result the answer
	 * @return the lease
	 */
	public static Lease held(AcquireResult result) {
		assertThat(result).isInstanceOf(AcquireResult.Held.class);
		Lease lease = ((AcquireResult.Held) result).lease();
		assertThat(lease.state()).isEqualTo(LeaseState.HELD);
		return lease;
	}

	/**
	 * The lease of an answer that must wait.
	 * @param result the answer
	 * @return the lease
	 */
	public static Lease waiting(AcquireResult result) {
		assertThat(result).isInstanceOf(AcquireResult.Waiting.class);
		Lease lease = ((AcquireResult.Waiting) result).lease();
		assertThat(lease.state()).isEqualTo(LeaseState.WAITING);
		return lease;
	}

	/**
	 * The lease of a renewal that must be done.
	 * @param result the answer
	 * @return the lease
	 */
	public static Lease renewed(RenewResult result) {
		assertThat(result).isInstanceOf(RenewResult.Renewed.class);
		return ((RenewResult.Renewed) result).lease();
	}

	/**
	 * The lease of a look that must find it.
	 * @param result the answer
	 * @return the lease
	 */
	public static Lease found(FindResult result) {
		assertThat(result).isInstanceOf(FindResult.Found.class);
		return ((FindResult.Found) result).lease();
	}

	/**
	 * The lease of an answer that must have one, to whatever was asked.
	 * @param result the answer to an acquire, a renewal or a look
	 * @param state what the lease must do
	 * @return the lease
	 */
	public static Lease standing(Object result, LeaseState state) {
		Lease lease = (result instanceof AcquireResult.Held held) ? held.lease()
				: (result instanceof AcquireResult.Waiting waiting) ? waiting.lease()
						: (result instanceof RenewResult.Renewed renewed) ? renewed.lease()
								: (result instanceof FindResult.Found found) ? found.lease() : null;
		Objects.requireNonNull(lease, result::toString);
		assertThat(lease.state()).isEqualTo(state);
		return lease;
	}

	/**
	 * The token of a lease as a number.
	 * @param lease a lease that holds
	 * @return its token
	 */
	public static long token(Lease lease) {
		return Long.parseLong(String.valueOf(lease.fencingToken()));
	}

}
