package io.roster.discovery;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A change that an operator makes to an instance. The change takes precedence over the
 * application's own data and survives the application's later writes. A status applies
 * until an operator sets {@code UP}.
 *
 * @param status the new status, or {@code null} to leave the status unchanged
 * @param metadata the entries to set; a {@code null} value removes the entry. All other
 * entries are retained
 */
public record InstanceEdit(@Nullable InstanceStatus status, Map<String, @Nullable String> metadata) {

	/**
	 * Validates that the metadata does not set the status.
	 * @throws IllegalArgumentException if the metadata contains a key that is reserved
	 * for the status
	 */
	public InstanceEdit {
		for (String key : List.of(InstanceData.STATUS_KEY, InstanceData.STATUS_SET_KEY)) {
			if (metadata.containsKey(key)) {
				throw new IllegalArgumentException(key + " is set by the status, and not as an entry of the metadata");
			}
		}
	}

}
