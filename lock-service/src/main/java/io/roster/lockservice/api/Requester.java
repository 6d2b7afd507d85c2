package io.roster.lockservice.api;

import io.roster.http.access.Caller;
import io.roster.http.access.Role;
import io.roster.locks.Claim;
import io.roster.locks.LockNames;
import io.roster.locks.LockView;
import io.roster.locks.Place;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a caller, as far as it is relevant to locks. The identity is captured
 * from the request before the call waits, because the response is built on another
 * thread.
 *
 * @param principal the principal that owns the leases that the call creates, or
 * {@code null} if no credentials are required, in which case anyone may use the leases
 * @param type the type of the principal's credentials
 * @param operator whether the caller is an operator, who may see all details
 */
record Requester(@Nullable String principal, @Nullable String type, boolean operator) {

	/**
	 * Returns the identity of the request's caller, or an anonymous requester without
	 * privileges if the request has no caller.
	 */
	static Requester of(HttpServletRequest request) {
		return Caller.of(request).map(Requester::of).orElseGet(() -> new Requester(null, null, false));
	}

	/**
	 * Returns the identity of a caller. If the service requires no credentials, the
	 * caller has no principal and is an operator.
	 */
	static Requester of(Caller caller) {
		return new Requester(caller.principal().orElse(null), caller.type(), caller.role() == Role.OPERATOR);
	}

	/**
	 * Parses the lease id, and combines it with the lock name and this identity into a
	 * {@link Claim}.
	 * @param lock the name of the lock, or {@code null} for a call to
	 * {@code /multi-locks}
	 * @throws io.roster.locks.InvalidLockRequestException if the lease id is not a UUID
	 */
	Claim createClaim(@Nullable String lock, String lease) {
		return new Claim(lock, LockNames.parseLease(lease), this.principal, this.type);
	}

	/**
	 * Returns the queue without the lease ids, node names and fencing tokens that this
	 * requester is not allowed to use. Operators see everything.
	 */
	LockView conceal(LockView view) {
		return view.seen(this::conceal);
	}

	/**
	 * Returns the queue entry without its lease id, node name and fencing token, unless
	 * this requester owns the entry or is an operator. An owner has the entry's principal
	 * and, if the entry stores a credential type, also that type. A lease without a
	 * principal is also concealed, because anyone who knows its id could use it.
	 */
	Place conceal(Place place) {
		boolean own = this.principal != null && this.principal.equals(place.principal())
				&& !Claim.isStranger(place.principalType(), this.type);
		if (own || this.operator) {
			return place;
		}
		return place.concealed();
	}

}
