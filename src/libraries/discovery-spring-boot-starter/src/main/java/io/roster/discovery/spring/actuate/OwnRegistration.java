package io.roster.discovery.spring.actuate;

import java.util.List;

import io.roster.discovery.InstanceStatus;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;
import org.jspecify.annotations.Nullable;

/**
 * One registered instance of this application, as this application knows it.
 *
 * @param service the name of the service
 * @param id the id of the instance; {@code null} while the instance is not registered.
 * While ZooKeeper is unreachable, this is the last id, and the next id may differ
 * @param status the status that this application gives the instance. The change may not
 * be written yet
 * @param state whether the instance is registered in ZooKeeper
 */
public record OwnRegistration(String service, @Nullable String id, InstanceStatus status, State state) {

	/**
	 * What this application keeps registered.
	 * @param registrar the registrar, {@code null} where nothing is registered
	 */
	static List<OwnRegistration> of(@Nullable Registrar registrar) {
		if (registrar == null) {
			return List.of();
		}
		State standing = registrar.stale() ? State.UNCONFIRMED : State.REGISTERED;
		return registrar.registrations().stream().map((each) -> of(each, standing)).toList();
	}

	private static OwnRegistration of(Registration registration, State standing) {
		String id = registration.registeredAs().orElse(null);
		return new OwnRegistration(registration.service(), id, registration.data().status(),
				(id != null) ? standing : State.REGISTERING);
	}

	/** Whether an instance is registered in ZooKeeper. */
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
