package io.roster.http.access;

import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

/**
 * The session of a user, from sign-in to sign-out.
 *
 * @param id the session's end in epoch seconds, a hyphen and a random string. The id
 * alone therefore shows when the record of a sign-out can be deleted
 * @param name the principal
 * @param role the role
 * @param grant the applications that the user may configure
 */
public record Session(String id, String name, Role role, ApplicationGrant grant) {

	/** Accepts the renewal token of a replica that knows no grants. */
	public Session {
		grant = Objects.requireNonNullElse(grant, ApplicationGrant.NONE);
	}

	static String createId(Instant end, UUID random) {
		return end.getEpochSecond() + "-" + random;
	}

	/**
	 * Returns the end time encoded in a session id, or the epoch if the id is malformed.
	 */
	static Instant endOf(String id) {
		if (!id.matches("\\d{1,12}-.*")) {
			return Instant.EPOCH;
		}
		return Instant.ofEpochSecond(Long.parseLong(id.substring(0, id.indexOf('-'))));
	}

	/**
	 * Returns the time at which this session expires.
	 */
	Instant end() {
		return endOf(this.id);
	}

	/**
	 * Returns the user of this session as a caller, for the audit log.
	 * @return a caller that expires at the end of the session and does not detect a
	 * sign-out
	 */
	public Caller caller() {
		return new Caller(this.name, this.role, this.grant, end(), Caller.PERSON);
	}

}
