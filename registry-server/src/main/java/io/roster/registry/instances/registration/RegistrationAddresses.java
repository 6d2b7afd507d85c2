package io.roster.registry.instances.registration;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import io.roster.coordination.MirrorEvent;
import io.roster.coordination.NodeChange;
import io.roster.registry.shared.SetMap;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * Finds the registrations of a service at an address. They include the expired ones whose
 * record keeps what operators have said. Thread-safe; nothing in it blocks.
 */
@RequiredArgsConstructor
final class RegistrationAddresses {

	/** Finds a registration by the path of its record. */
	private final Function<String, Registration> mirrored;

	/** By the path of the record. */
	private final Map<String, ServiceAddress> addresses = new HashMap<>();

	private final SetMap<ServiceAddress, String> records = new SetMap<>();

	/** Takes an event of the mirror of the instances, or of the mirror of the records. */
	void take(MirrorEvent event) {
		for (NodeChange change : event.changes()) {
			String record = RegistrationRecord.isHeartbeat(change) ? null : RegistrationTable.recordPath(change.node());
			if (record != null) {
				Registration found = this.mirrored.apply(record);
				ServiceAddress address = found.address();
				// After an expiry, the instance goes before the record has the address.
				if (address != null || found.recordNode() == null) {
					move(record, address);
				}
			}
		}
	}

	private synchronized void move(String record, @Nullable ServiceAddress address) {
		ServiceAddress before = (address != null) ? this.addresses.put(record, address) : this.addresses.remove(record);
		if (before != null) {
			this.records.remove(before, record);
		}
		if (address != null) {
			this.records.add(address, record);
		}
	}

	/** The paths of the records. */
	synchronized List<String> at(ServiceAddress address) {
		return this.records.get(address).toList();
	}

}
