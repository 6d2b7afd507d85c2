package io.roster.registry.instances.hosts;

import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.StatusSetting;
import io.roster.registry.instances.registration.AbsentInstance;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link HostSummary} needs of a registered or an absent instance.
 *
 * @param address the registered address
 * @param ipAddress the IP address that a client of Eureka has sent beside its host name
 * @param isAbsent whether the instance has expired
 * @param isUp whether the instance gets requests
 * @param operatorStatus the status, if an operator has set it
 * @param setting the operator who has set the status, if known
 */
record Resident(String address, @Nullable String ipAddress, boolean isAbsent, boolean isUp,
		@Nullable InstanceStatus operatorStatus, @Nullable StatusSetting setting) {

	static Resident of(AbsentInstance instance) {
		return new Resident(instance.address(), instance.ipAddress(), true, false, instance.status(),
				instance.setting());
	}

}
