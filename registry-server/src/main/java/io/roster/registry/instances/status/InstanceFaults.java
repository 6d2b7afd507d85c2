package io.roster.registry.instances.status;

import java.util.Set;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.StatusSetting;
import io.roster.registry.instances.registration.ClientData;
import io.roster.registry.instances.registration.ClientStates;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Distinguishes an instance that is down from one that gets no requests by plan. This
 * class is thread-safe and non-blocking.
 */
@Component
@RequiredArgsConstructor(access = AccessLevel.PACKAGE)
public final class InstanceFaults {

	/** A client of Eureka reports a failure as {@code DOWN}. */
	private static final Set<String> PLANNED_IN_EUREKA = Set.of("STARTING", "OUT_OF_SERVICE");

	/**
	 * The reasons that the starter stores after {@code /actuator/pause}, and after the
	 * application has published {@code REFUSING_TRAFFIC}.
	 */
	private static final Set<String> PLANNED_IN_STARTER = Set.of("the application is paused",
			"the application refuses traffic");

	private final ClientStates clientStates;

	/**
	 * Returns whether the results of the health checks have been read.
	 * @return {@code false} until the records have been read for the first time
	 */
	public boolean loaded() {
		return this.clientStates.loaded();
	}

	/**
	 * Returns why an instance is down: a health check has failed, or the instance reports
	 * a failure itself.
	 * @param instance an instance from a directory
	 * @return the reason, or {@code null} if the instance is up or draining, waits for
	 * its first check, was taken out by somebody, or is a copy from another registry
	 */
	public @Nullable StatusReason of(Instance instance) {
		if (instance.status() != InstanceStatus.OUT_OF_SERVICE || StatusSetting.of(instance) != null) {
			return null;
		}
		ClientData client = this.clientStates.clientData(instance);
		if (client != null && client.override() != null) {
			return null;
		}
		for (StatusReason reason : StatusReason.allOf(instance, client)) {
			if (isFault(reason, instance, client)) {
				return reason;
			}
		}
		return null;
	}

	private static boolean isFault(StatusReason reason, Instance instance, @Nullable ClientData client) {
		if (reason.cause() != StatusReason.Cause.OWN_STATUS) {
			return reason.cause() == StatusReason.Cause.CHECK_FAILED;
		}
		if (client != null) {
			return reason.detail() != null && !PLANNED_IN_EUREKA.contains(reason.detail());
		}
		// A status without a reason was set with Spring Cloud's endpoint or property.
		String ownReason = instance.metadata().get(StatusSetting.REASON);
		return ownReason != null && !PLANNED_IN_STARTER.contains(ownReason);
	}

}
