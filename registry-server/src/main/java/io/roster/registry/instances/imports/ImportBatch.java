package io.roster.registry.instances.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.RegistrationKey;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * The pending writes of one round of an import. The changes of small services are written
 * together. If the changes of a service exceed one batch, the rest is left to the next
 * round.
 */
@RequiredArgsConstructor
final class ImportBatch {

	private final ImportedInstances instances;

	private final int capacity;

	private final Map<RegistrationKey, ClientRegistration> registrations = new HashMap<>();

	private final Set<RegistrationKey> removals = new HashSet<>();

	/**
	 * Queues the new, changed, previously refused and removed instances of a service.
	 * Writes the current batch first if they do not fit into it. If the changes alone
	 * exceed the capacity, writes one batch of them and leaves the rest to the next
	 * round. Blocks during these writes.
	 * @param desired the instances that the service should have
	 * @param registered the instances that are registered, by any replica
	 * @return whether changes are left and a registration has succeeded, so that the next
	 * round needs no pause
	 */
	boolean add(Map<RegistrationKey, ClientRegistration> desired, Set<RegistrationKey> registered) {
		List<RegistrationKey> changes = new ArrayList<>();
		List<RegistrationKey> retries = new ArrayList<>();
		desired.forEach((key, registration) -> {
			if (this.instances.refused().contains(key)) {
				retries.add(key);
			}
			else if (!registered.contains(key) || !isWritten(key, registration)) {
				changes.add(key);
			}
		});
		// Removals come last, so that the service is not empty between two rounds.
		changes.addAll(registered.stream().filter((key) -> !desired.containsKey(key)).toList());
		int requiredCapacity = this.registrations.size() + this.removals.size() + changes.size() + retries.size();
		if (requiredCapacity > this.capacity) {
			flush();
		}
		// Refused instances do not count, or they could fill the batch in every round.
		retries.forEach((key) -> addChange(key, desired.get(key)));
		List<RegistrationKey> accepted = changes.stream().limit(this.capacity).toList();
		accepted.forEach((key) -> addChange(key, desired.get(key)));
		if (accepted.size() == changes.size()) {
			return false;
		}
		flush();
		return accepted.stream().anyMatch((key) -> isWritten(key, desired.get(key)));
	}

	private void addChange(RegistrationKey key, @Nullable ClientRegistration registration) {
		if (registration != null) {
			this.registrations.put(key, registration);
		}
		else {
			this.removals.add(key);
		}
	}

	private boolean isWritten(RegistrationKey key, @Nullable ClientRegistration registration) {
		return registration != null && this.instances.hasImported(key, registration.data());
	}

	/** Blocks until the writes have ended. */
	private void flush() {
		this.instances.reconcile(this.registrations, this.removals);
		this.registrations.clear();
		this.removals.clear();
	}

	/**
	 * Writes the last batch, and publishes which instances were rejected in this round.
	 * Blocks until the writes have ended.
	 */
	void endRound() {
		this.instances.reconcileAndEndRound(this.registrations, this.removals);
	}

}
