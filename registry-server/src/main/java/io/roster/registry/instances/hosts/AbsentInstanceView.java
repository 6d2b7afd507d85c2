package io.roster.registry.instances.hosts;

import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.StatusSetting;
import io.roster.registry.instances.registration.AbsentInstance;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The API representation of an {@link AbsentInstance}.
 */
@Schema(name = "AbsentInstance",
		description = "An instance that has expired with the status of an operator, and gets it again when it returns.")
record AbsentInstanceView(@Schema(description = "The service", example = "bikesvc") String name,
		@Schema(description = "The last address", example = "10.20.1.3") String address,
		@Schema(description = "The last port") int port,
		@Schema(description = "The status with which it would return") InstanceStatus status,
		@Schema(description = "The operator who has set the status. null if not known") @Nullable StatusSetting statusSetting) {

	static AbsentInstanceView of(AbsentInstance instance) {
		return new AbsentInstanceView(instance.name(), instance.address(), instance.port(), instance.status(),
				instance.setting());
	}

	AbsentInstanceView withoutStatus() {
		return new AbsentInstanceView(this.name, this.address, this.port, InstanceStatus.UP, null);
	}

}
