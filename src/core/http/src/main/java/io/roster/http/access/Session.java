package io.roster.http.access;

import java.time.Instant;
import java.util.UUID;

/**
 * The time from a person's sign-in to the sign-out.
 *
 * @param id the second of the end, a hyphen, and a random text. So the id of a session
 * that was signed out says when it can be forgotten
 * @param name the principal
 * @param role the role
 */
public record Session(String id, String name, Role role) {

	static String id(Instant end, UUID random) {
		return end.getEpochSecond() + "-" + random;
	}

	/** A text that is no id has ended long ago. */
	static Instant endOf(String id) {
		return id.matches("\\d{1,12}-.*") ? Instant.ofEpochSecond(Long.parseLong(id.substring(0, id.indexOf('-'))))
				: Instant.EPOCH;
	}

	Instant end() {
		return endOf(this.id);
	}

	/**
	 * The person, for the audit log.
	 * @return the caller
	 */
	public Caller caller() {
		return new Caller(this.name, this.role, end(), Caller.PERSON);
	}

}
