package io.roster.discovery.registration;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import org.jspecify.annotations.Nullable;

/**
 * What an operator has changed about an instance by writing into its znode. It has
 * priority over what the application says, until the operator takes it back.
 *
 * @param status the operator's status, {@code null} for none. UP takes the status back,
 * and is never kept here
 * @param metadata the entries that the operator has set, or removed
 */
record OperatorOverride(@Nullable InstanceStatus status, Map<String, Optional<String>> metadata) {

	static final OperatorOverride NONE = new OperatorOverride(null, Map.of());

	/**
	 * Makes the data for the znode. Only the application's own DRAINING has priority over
	 * the operator's status.
	 */
	InstanceData applyTo(InstanceData own) {
		Map<String, String> merged = new LinkedHashMap<>(own.metadata());
		this.metadata.forEach((key, value) -> merged.compute(key, (same, before) -> value.orElse(null)));
		InstanceData data = own.withMetadata(merged);
		return (this.status != null && own.status() != InstanceStatus.DRAINING) ? data.withStatus(this.status) : data;
	}

	/**
	 * Adds what an operator has written. A write sets the status if the status is another
	 * one, or if the data says that the status was set.
	 * @param before the data before the write
	 * @param written the data that was written
	 * @param statusSet whether the data says that the status was set
	 * @param own what the application says
	 * @return the override from now on
	 */
	OperatorOverride mergeForeignWrite(InstanceData before, InstanceData written, boolean statusSet, InstanceData own) {
		boolean setsStatus = statusSet || written.status() != before.status();
		InstanceStatus said = (written.status() != InstanceStatus.UP) ? written.status() : null;
		return new OperatorOverride(setsStatus ? said : this.status, mergeMetadata(before, written, own));
	}

	private Map<String, Optional<String>> mergeMetadata(InstanceData before, InstanceData written, InstanceData own) {
		Map<String, Optional<String>> result = new LinkedHashMap<>(this.metadata);
		Set<String> keys = new HashSet<>(before.metadata().keySet());
		keys.addAll(written.metadata().keySet());
		for (String key : keys) {
			Optional<String> said = Optional.ofNullable(written.metadata().get(key));
			if (!said.equals(Optional.ofNullable(before.metadata().get(key)))) {
				result.put(key, said);
			}
		}
		result.entrySet()
			.removeIf((entry) -> entry.getValue().equals(Optional.ofNullable(own.metadata().get(entry.getKey()))));
		return Map.copyOf(result);
	}

	OperatorOverride withoutMetadata() {
		return new OperatorOverride(this.status, Map.of());
	}

}
