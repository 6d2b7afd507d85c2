package io.roster.registry.instances.registration;

import java.util.Objects;

import io.roster.http.access.Caller;
import io.roster.http.access.Role;
import io.roster.http.problem.ProblemException;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.problem.Problem;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a caller that creates or changes registrations, with the checks of its
 * permissions.
 *
 * @param name the principal, or {@code null} if the server requires no credentials
 * @param type the type of the principal's credentials
 * @param operator whether the caller may also change the registrations of others
 */
public record RegistrationOwner(@Nullable String name, @Nullable String type, boolean operator) {

	/**
	 * The identity of registry-server itself. Its registrations have no owner, so an
	 * instance that later registers itself takes over the registration.
	 */
	public static final RegistrationOwner SERVER = new RegistrationOwner(null, null, true);

	/**
	 * Returns the identity of the sender of a request.
	 * @param request the request
	 * @return the caller, or an anonymous identity without operator rights if the request
	 * has none
	 */
	public static RegistrationOwner of(HttpServletRequest request) {
		Caller caller = Caller.of(request).orElse(null);
		if (caller == null) {
			return new RegistrationOwner(null, null, false);
		}
		return new RegistrationOwner(caller.principal().orElse(null), caller.type(), caller.role() == Role.OPERATOR);
	}

	/**
	 * Returns this caller as the author of a change with the given reason. A caller
	 * without a principal is named {@link Caller#ANONYMOUS}.
	 */
	Author toAuthor(@Nullable String reason) {
		return new Author(Objects.requireNonNullElse(this.name, Caller.ANONYMOUS), reason);
	}

	/**
	 * Checks that this caller may register an instance again or renew it. The owner and
	 * operators may do so, and any caller may if the registration has no owner.
	 * @param id the name of the instance in error messages
	 * @param record the record of the registration, or {@code null} if there is none
	 * @throws ProblemException if the caller is not permitted
	 */
	void requireUpdatePermission(String id, @Nullable RegistrationRecord record) {
		requirePermission(id, record, true);
	}

	/**
	 * Checks that this caller may remove a registration or edit it as an operator does.
	 * The owner and operators may do so.
	 * <p>
	 * A registration without an owner is open to other principals only if it has no
	 * {@linkplain RegistrationRecord#client() client data}, that is, if it was made
	 * through Roster's own API without checks. Other registrations may have ids that
	 * their clients have chosen, which can be guessed. Its client can become the owner by
	 * registering it again.
	 * @param id the name of the instance in error messages
	 * @param record the record of the registration, or {@code null} if there is none
	 * @throws ProblemException if the caller is not permitted
	 */
	void requireControl(String id, @Nullable RegistrationRecord record) {
		boolean allowUnowned = record == null || record.client() == null;
		requirePermission(id, record, allowUnowned);
	}

	private void requirePermission(String id, @Nullable RegistrationRecord record, boolean allowUnowned) {
		if (record == null || controls(record) || (allowUnowned && record.principal() == null)) {
			return;
		}
		String principal = Objects.requireNonNullElse(this.name, "anonymous");
		String typeSuffix = (this.type != null) ? " (" + this.type + ")" : "";
		throw Problem.NOT_YOURS
			.exception("Instance '" + id + "' was not registered by '" + principal + "'" + typeSuffix + ".");
	}

	/**
	 * Returns whether this caller is an operator or the owner of the record.
	 */
	boolean controls(RegistrationRecord record) {
		return this.operator || owns(record);
	}

	/**
	 * Returns whether the record has this caller's principal and, if it stores a
	 * credential type, also this caller's type. A record without a principal matches a
	 * caller without one.
	 */
	boolean owns(RegistrationRecord record) {
		return Objects.equals(record.principal(), this.name)
				&& (record.principalType() == null || record.principalType().equals(this.type));
	}

}
