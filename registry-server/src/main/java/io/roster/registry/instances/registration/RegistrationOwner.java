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
 * Who asks for a registration, and what it may change.
 *
 * @param name the principal, {@code null} where nobody is asked for credentials
 * @param type the type of the principal's credentials
 * @param operator whether what others have registered may be changed too
 */
public record RegistrationOwner(@Nullable String name, @Nullable String type, boolean operator) {

	/**
	 * registry-server itself. What it registers belongs to nobody: an instance that
	 * registers itself later takes its registration over.
	 */
	public static final RegistrationOwner SERVER = new RegistrationOwner(null, null, true);

	/**
	 * Who sends a request.
	 * @param request the request
	 * @return its caller
	 */
	public static RegistrationOwner of(HttpServletRequest request) {
		return Caller.of(request)
			.map((caller) -> new RegistrationOwner(caller.principal().orElse(null), caller.type(),
					caller.role() == Role.OPERATOR))
			.orElseGet(() -> new RegistrationOwner(null, null, false));
	}

	/** As the author of a change. */
	Author author(@Nullable String reason) {
		return new Author(Objects.requireNonNullElse(this.name, Caller.ANONYMOUS), reason);
	}

	/**
	 * Requires that it may register an instance again, and keep it. What belongs to
	 * nobody is everybody's.
	 * @param id the name in messages
	 * @param record the record of the registration, {@code null} if there is none
	 * @throws ProblemException if the registration is somebody else's
	 */
	void requireOwn(String id, @Nullable RegistrationRecord record) {
		require(id, record, true);
	}

	/**
	 * Requires that it may end a registration, and change it as an operator does. Names
	 * that clients have chosen can be guessed. So what belongs to nobody is changed by
	 * operators alone; its client can register it as its own.
	 * @param id the name in messages
	 * @param record the record of the registration, {@code null} if there is none
	 * @throws ProblemException if it may not
	 */
	void requireControl(String id, @Nullable RegistrationRecord record) {
		require(id, record, record == null || record.client() == null);
	}

	private void require(String id, @Nullable RegistrationRecord record, boolean nobodysToo) {
		if (record == null || controls(record) || (nobodysToo && record.principal() == null)) {
			return;
		}
		throw Problem.NOT_YOURS.exception(
				"Instance '" + id + "' was not registered by '" + Objects.requireNonNullElse(this.name, "anonymous")
						+ "'" + ((this.type != null) ? " (" + this.type + ")." : "."));
	}

	/** Whether it is an operator, or the owner. */
	boolean controls(RegistrationRecord record) {
		return this.operator || owns(record);
	}

	boolean owns(RegistrationRecord record) {
		return Objects.equals(record.principal(), this.name)
				&& (record.principalType() == null || record.principalType().equals(this.type));
	}

}
