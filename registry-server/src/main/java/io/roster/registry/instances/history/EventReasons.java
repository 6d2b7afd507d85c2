package io.roster.registry.instances.history;

import java.util.Objects;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.registry.instances.history.HistoryEvent.Change;
import io.roster.registry.instances.history.HistoryEvent.Reason;
import io.roster.registry.instances.status.InstanceFaults;
import io.roster.registry.instances.status.StatusReason;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * Looks up why the instance of a new event is down, so that the history has the reason
 * after the instance has recovered or left.
 */
@RequiredArgsConstructor
final class EventReasons {

	private final Directory directory;

	private final InstanceFaults faults;

	@Nullable Reason of(EventRecord event) {
		if (event.change() == Change.LEFT || !InstanceStatus.OUT_OF_SERVICE.name().equals(event.status())) {
			return null;
		}
		for (Instance instance : this.directory.instances(event.service()).instances()) {
			StatusReason fault = isAbout(event, instance) ? this.faults.of(instance) : null;
			if (fault != null) {
				return new Reason(fault.cause().name(), fault.detail());
			}
		}
		return null;
	}

	/** The directory lists only one znode of an instance that has one in each layout. */
	private static boolean isAbout(EventRecord event, Instance instance) {
		if (event.address() == null) {
			return event.path().equals(instance.path());
		}
		return event.address().equals(instance.address()) && Objects.equals(event.port(), instance.port());
	}

}
