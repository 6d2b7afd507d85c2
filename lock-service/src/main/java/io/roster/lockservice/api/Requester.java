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
 * Who makes a call, as far as the locks care. Taken from the request before the call
 * waits: its answer is made on another thread.
 *
 * @param principal to whom the leases belong that the call makes; {@code null} where
 * nobody is asked for credentials, so that they are anyone's
 * @param type the type of the principal's credentials
 * @param operator whether everything may be shown
 */
record Requester(@Nullable String principal, @Nullable String type, boolean operator) {

	static Requester of(HttpServletRequest request) {
		return Caller.of(request).map(Requester::of).orElseGet(() -> new Requester(null, null, false));
	}

	static Requester of(Caller caller) {
		return new Requester(caller.principal().orElse(null), caller.type(), caller.role() == Role.OPERATOR);
	}

	Claim claim(@Nullable String lock, String lease) {
		return new Claim(lock, LockNames.parseLease(lease), this.principal, this.type);
	}

	/** A queue with nothing in it with which this requester could act but may not. */
	LockView see(LockView view) {
		return view.seen(this::see);
	}

	/**
	 * A place likewise. Whoever knows the id of a lease that is anyone's can act with it,
	 * so it is not shown either.
	 */
	Place see(Place place) {
		boolean own = this.principal != null && this.principal.equals(place.principal())
				&& !Claim.isStranger(place.principalType(), this.type);
		return (own || this.operator) ? place : place.concealed();
	}

}
