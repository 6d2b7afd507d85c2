package io.roster.registry.instances.registration;

import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.StatusSetting;
import org.jspecify.annotations.Nullable;

/**
 * An instance that was registered over HTTP, and has expired with the status of an
 * operator. It gets this status again when it returns.
 *
 * @param registrationId the name of the record that retains the status
 * @param name the name of the service
 * @param address the last address, in lower case
 * @param port the last port
 * @param ipAddress the IP address that a client of Eureka has sent beside its host name
 * @param status the status, which is not {@code UP}
 * @param setting the operator who has set the status, if known
 */
public record AbsentInstance(String registrationId, String name, String address, int port, @Nullable String ipAddress,
		InstanceStatus status, @Nullable StatusSetting setting) {

	/**
	 * Returns the path of the znode that keeps the status.
	 * @return the path of the record of the registration
	 */
	public String recordPath() {
		return RegistrationRecord.path(this.registrationId);
	}

}
