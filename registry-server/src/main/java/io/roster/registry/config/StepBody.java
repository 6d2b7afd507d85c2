package io.roster.registry.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.roster.discovery.report.HiddenList;
import io.roster.http.problem.InvalidRequestException;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to change several properties atomically.
 */
@Schema(name = "ConfigurationStep", description = "Changes that are made together.")
record StepBody(@Schema(description = "Each property once.") @Nullable List<@Nullable Item> changes,
		@Schema(description = "Why.", example = "new tariff") @Nullable String reason,
		@Schema(description = "The versions that lists must have, if the changes touch them.") @Nullable List<@Nullable ListVersion> lists) {

	/**
	 * Converts the changes to edits.
	 * @throws InvalidRequestException if there are no changes, a change is invalid, or a
	 * property occurs twice
	 */
	List<Edit> toEdits(String application) {
		if (this.changes == null || this.changes.isEmpty()) {
			throw new InvalidRequestException("changes", "changes is a list of at least one change.");
		}
		Map<PropertyKey, String> listVersions = listVersions(application);
		List<Edit> edits = new ArrayList<>();
		Set<PropertyKey> keys = new HashSet<>();
		for (Item item : this.changes) {
			String field = "changes[" + edits.size() + "]";
			if (item == null || item.key() == null || !hasEitherValueOrDelete(item)) {
				throw new InvalidRequestException(field, field + " needs a key, and either a value or delete: true.");
			}
			PropertyKey key = PropertyKey.createValidated(PropertyKey.withProfile(application, item.profile()),
					item.key());
			if (!keys.add(key)) {
				throw new InvalidRequestException(field, key + " is changed twice. Name each property once.");
			}
			String list = HiddenList.listOf(key.key());
			String listVersion = (list != null) ? listVersions.get(new PropertyKey(key.application(), list)) : null;
			Precondition condition = Precondition.ofVersion(field + ".version", item.version());
			edits.add(new Edit(key, item.value(), condition.withListVersion("lists", listVersion)));
		}
		return edits;
	}

	private Map<PropertyKey, String> listVersions(String application) {
		Map<PropertyKey, String> versions = new HashMap<>();
		if (this.lists == null) {
			return versions;
		}
		for (ListVersion list : this.lists) {
			if (list == null || list.name() == null || list.version() == null) {
				throw new InvalidRequestException("lists", "Each entry of lists needs a name and a version.");
			}
			versions.put(new PropertyKey(PropertyKey.withProfile(application, list.profile()), list.name()),
					list.version());
		}
		return versions;
	}

	private static boolean hasEitherValueOrDelete(Item item) {
		if (Boolean.TRUE.equals(item.delete())) {
			return item.value() == null;
		}
		return item.value() != null;
	}

	/**
	 * A new value for one property, or its deletion.
	 */
	@Schema(name = "ConfigurationStepChange", description = "A new value, or a deletion.")
	record Item(@Schema(description = "The property.", example = "ride.price") @Nullable String key,
			@Schema(description = "Its new value.", example = "2.75") @Nullable String value,
			@Schema(description = "Instead of a value.") @Nullable Boolean delete,
			@Schema(description = "By default none.", example = "dev") @Nullable String profile,
			@Schema(description = "The version that must be current, 0 for none.",
					example = "4294967311") @Nullable String version) {
	}

}
