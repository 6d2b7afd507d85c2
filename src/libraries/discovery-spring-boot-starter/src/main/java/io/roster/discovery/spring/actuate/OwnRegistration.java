package io.roster.discovery.spring.actuate;

import java.util.List;

import io.roster.discovery.InstanceStatus;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;
import org.jspecify.annotations.Nullable;

/**
 * The local view of one registered instance of this application.
 *
 * @param service the name of the service
 * @param id the id of the instance, or {@code null} while the instance is not registered.
 * While ZooKeeper is unreachable, this is the last known id, which may change afterwards
 * @param status the status that this application has set, which may not have been written
 * to ZooKeeper yet
 * @param state whether the instance is registered in ZooKeeper
 */
public record OwnRegistration(String service, @Nullable String id, InstanceStatus status, State state) {

	/**
	 * Describes all registrations of the given registrar. While the registrar is stale,
	 * registered instances are {@link State#UNCONFIRMED}.
	 * @param registrar the registrar, or {@code null} if the application registers
	 * nothing, which yields an empty list
	 */
	static List<OwnRegistration> of(@Nullable Registrar registrar) {
		if (registrar == null) {
			return List.of();
		}
		State stateIfRegistered = registrar.stale() ? State.UNCONFIRMED : State.REGISTERED;
		return registrar.registrations().stream().map((each) -> of(each, stateIfRegistered)).toList();
	}

	private static OwnRegistration of(Registration registration, State stateIfRegistered) {
		String id = registration.registeredAs().orElse(null);
		State state = (id != null) ? stateIfRegistered : State.REGISTERING;
		return new OwnRegistration(registration.service(), id, registration.data().status(), state);
	}

	/**
	 * The state of an instance's registration in ZooKeeper.
	 */
	public enum State {

		/** The instance is registered. */
		REGISTERED,

		/**
		 * The instance was registered at the last contact with ZooKeeper. The session may
		 * have expired since.
		 */
		UNCONFIRMED,

		/** The instance is not registered yet, or is being registered again. */
		REGISTERING

	}

}
