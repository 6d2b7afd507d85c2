package io.roster.registry.instances.registration;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.shared.changes.Author;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * How an operator has set the status of an instance. It stands in the metadata of the
 * instance for as long as the status does.
 */
@Schema(name = "StatusSetting", description = "The operator who has set the status of an instance.")
public record StatusSetting(@Schema(description = "When") @Nullable Instant at,
		@Schema(description = "The principal. anonymous if the server has no credentials", example = "ann") String by,
		@Schema(description = "The reason. null if none was given", example = "new disk") @Nullable String reason) {

	private static final String AT = "instance_status_at";

	private static final String BY = "instance_status_by";

	private static final String REASON = "instance_status_reason";

	static final List<String> KEYS = List.of(AT, BY, REASON);

	/**
	 * The metadata of an instance as its clients know it.
	 * @param instance the instance
	 * @return its metadata without what belongs to its status
	 */
	public static Map<String, String> metadataOf(Instance instance) {
		if (!instance.metadata().containsKey(BY)) {
			return instance.metadata();
		}
		Map<String, String> metadata = new LinkedHashMap<>(instance.metadata());
		KEYS.forEach(metadata::remove);
		return metadata;
	}

	/**
	 * Who has set the status of an instance.
	 * @param instance the instance
	 * @return the setting; {@code null} if no operator has set the status
	 */
	public static @Nullable StatusSetting of(Instance instance) {
		String by = instance.metadata().get(BY);
		return (by != null && instance.status() != InstanceStatus.UP)
				? new StatusSetting(time(instance.metadata().get(AT)), by, instance.metadata().get(REASON)) : null;
	}

	private static @Nullable Instant time(@Nullable String text) {
		try {
			return (text != null) ? Instant.parse(text) : null;
		}
		catch (DateTimeException ex) {
			// Anybody may write there.
			return null;
		}
	}

	/** The entries to set with a status; UP ends it. An entry that is null is removed. */
	static Map<String, @Nullable String> entries(InstanceStatus status, Author author, Instant now) {
		Map<String, @Nullable String> entries = none();
		if (status != InstanceStatus.UP) {
			entries.put(AT, now.toString());
			entries.put(BY, author.by());
			entries.put(REASON, author.reason());
		}
		return entries;
	}

	/** The entries to set with a status of which nobody is known who has set it. */
	static Map<String, @Nullable String> none() {
		Map<String, @Nullable String> entries = new HashMap<>();
		KEYS.forEach((key) -> entries.put(key, null));
		return entries;
	}

}
