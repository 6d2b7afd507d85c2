package io.roster.registry.instances.registration;

import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.StatusSetting;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The latest data that the client has submitted, and the operators' edits. Together they
 * determine the data of the instance znode. An operator may also write to that znode
 * directly. Such an edit is detected by comparison when the client registers again.
 *
 * @param status the client's own status
 * @param override the status that overrides the client's own, or {@code null} if there is
 * none
 * @param metadata the client's own metadata
 * @param fields the fields that are visible only to clients of the same protocol
 * @param checks the health checks of the instance
 * @param edits the metadata entries that operators have changed, with a {@code null}
 * value for a removed entry
 * @param away {@code true} if the instance has expired and only the operators' edits
 * remain, which apply again when the client returns
 * @param overrideText the name of the override in the client's protocol, or {@code null}
 * for the default name
 * @param failedAt when each failing check began to fail, in epoch milliseconds by check
 * id. Records stored up to 0.1.0-preview.10 have no times, so a time can be missing, but
 * it never belongs to an earlier failure
 */
public record ClientData(InstanceStatus status, @Nullable InstanceStatus override, Map<String, String> metadata,
		JsonNode fields, @JsonInclude(JsonInclude.Include.NON_EMPTY) List<HealthCheck> checks,
		@JsonInclude(value = JsonInclude.Include.NON_EMPTY,
				content = JsonInclude.Include.ALWAYS) Map<String, @Nullable String> edits,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean away,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String overrideText,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> failedAt) {

	/**
	 * Requires the status, the metadata and the fields, and replaces missing checks,
	 * edits and times with empty collections.
	 */
	public ClientData {
		Objects.requireNonNull(status);
		Objects.requireNonNull(metadata);
		Objects.requireNonNull(fields);
		// Empty collections are omitted from the JSON, and are read as null.
		checks = (checks != null) ? List.copyOf(checks) : List.of();
		edits = (edits != null) ? edits : Map.of();
		failedAt = (failedAt != null) ? failedAt : Map.of();
	}

	/**
	 * Creates client data from the submitted status, metadata, fields and checks, without
	 * an override or edits.
	 */
	static ClientData of(ClientRegistration requested) {
		return new ClientData(requested.data().status(), null, requested.data().metadata(), requested.fields(),
				requested.checks(), Map.of(), null, null, Map.of());
	}

	/**
	 * A client of Roster's own API without checks has no status of its own, so any status
	 * other than {@code UP} becomes an override. If the instance znode is gone,
	 * {@code published} is {@code null}.
	 */
	static ClientData ofStatus(@Nullable InstanceData published) {
		ClientData none = new ClientData(InstanceStatus.UP, null, Map.of(), JsonNodeFactory.instance.objectNode(),
				List.of(), Map.of(), null, null, Map.of());
		if (published == null || published.status() == InstanceStatus.UP) {
			return none;
		}
		Map<String, String> setting = new TreeMap<>(published.metadata());
		setting.keySet().retainAll(StatusSetting.KEYS);
		return none.withOperatorEdits(published.status(), null, setting);
	}

	/**
	 * Returns whether the instance has expired and only the operators' edits remain.
	 */
	boolean isAway() {
		return Boolean.TRUE.equals(this.away);
	}

	/**
	 * Returns the status for the instance znode: the override if there is one, and
	 * otherwise the client's own status.
	 */
	InstanceStatus effectiveStatus() {
		return (this.override != null) ? this.override : this.status;
	}

	/**
	 * Returns the data for the instance znode, with the effective status and with the
	 * operators' edits applied to the client's metadata.
	 * @param own the data that provides the address of the instance
	 */
	InstanceData toInstanceData(InstanceData own) {
		return own.withStatus(effectiveStatus()).withMetadata(applyEdits(this.metadata, this.edits));
	}

	/**
	 * Returns the client data after the client has registered again. Operators' edits are
	 * preserved, except that an override of {@code UP} ends when the client's own status
	 * changes.
	 * @param requested the data that the client has now submitted
	 * @param published the data in the instance znode, whose direct edits are preserved
	 * too, or {@code null} if the znode is gone
	 */
	ClientData afterRegistration(ClientRegistration requested, @Nullable InstanceData published) {
		ClientData before = withDirectEdits(published);
		// Only Eureka's API can override the client's status with UP.
		boolean endsOverride = before.override == InstanceStatus.UP && !hasSameStatus(requested);
		Map<String, String> newMetadata = applyEdits(requested.data().metadata(), before.edits);
		if (endsOverride) {
			return of(requested).withOperatorEdits(null, null, newMetadata);
		}
		return of(requested).withOperatorEdits(before.override, before.overrideText, newMetadata);
	}

	/**
	 * Only the protocol-specific status field reveals a change from
	 * {@code OUT_OF_SERVICE} to {@code DOWN}.
	 */
	private boolean hasSameStatus(ClientRegistration requested) {
		return requested.data().status() == this.status
				&& requested.fields().path("status").equals(this.fields.path("status"));
	}

	/**
	 * Adopts what operators have written directly to the instance znode. If that znode is
	 * gone, {@code published} is {@code null}.
	 */
	ClientData withDirectEdits(@Nullable InstanceData published) {
		if (published == null) {
			return this;
		}
		if (published.status() == effectiveStatus()) {
			return withOperatorEdits(this.override, this.overrideText, published.metadata());
		}
		// An operator's UP ends the override.
		InstanceStatus newOverride = (published.status() != InstanceStatus.UP) ? published.status() : null;
		return withOperatorEdits(newOverride, null, published.metadata());
	}

	/**
	 * Returns a copy with the given override, and with the edits that turn the client's
	 * metadata into the given metadata. The copy is not marked as expired.
	 * @param status the status that overrides the client's own, or {@code null} for none
	 * @param text the name of the status in the client's protocol, or {@code null} for
	 * the default name
	 * @param published the complete metadata for the instance znode
	 */
	ClientData withOperatorEdits(@Nullable InstanceStatus status, @Nullable String text,
			Map<String, String> published) {
		return copy(status, text, this.checks, diff(this.metadata, published), null);
	}

	ClientData copy(@Nullable InstanceStatus override, @Nullable String overrideText, List<HealthCheck> checks,
			Map<String, @Nullable String> edits, @Nullable Boolean away) {
		return new ClientData(this.status, override, this.metadata, this.fields, checks, edits, away, overrideText,
				checks.isEmpty() ? Map.of() : this.failedAt);
	}

	/**
	 * Returns a copy with the times of the failures. A check that has already failed in
	 * the earlier data keeps its time.
	 */
	ClientData withFailureTimes(ClientData before, Instant now) {
		Map<String, Long> times = new TreeMap<>();
		for (HealthCheck check : this.checks) {
			if (!check.hasFailed()) {
				continue;
			}
			if (!before.hasFailed(check.id())) {
				times.put(check.id(), now.toEpochMilli());
			}
			else if (before.failedAt.containsKey(check.id())) {
				times.put(check.id(), before.failedAt.get(check.id()));
			}
		}
		return new ClientData(this.status, this.override, this.metadata, this.fields, this.checks, this.edits,
				this.away, this.overrideText, times);
	}

	private boolean hasFailed(String checkId) {
		return this.checks.stream().anyMatch((check) -> check.id().equals(checkId) && check.hasFailed());
	}

	/** A {@code null} value marks a removed entry. */
	private static Map<String, @Nullable String> diff(Map<String, String> own, Map<String, String> published) {
		Map<String, @Nullable String> edits = new TreeMap<>();
		Set<String> keys = new HashSet<>(own.keySet());
		keys.addAll(published.keySet());
		for (String key : keys) {
			if (!Objects.equals(own.get(key), published.get(key))) {
				edits.put(key, published.get(key));
			}
		}
		return edits;
	}

	/**
	 * Returns a copy of the metadata with the edits applied. An edit with a {@code null}
	 * value removes the entry.
	 */
	static Map<String, String> applyEdits(Map<String, String> metadata, Map<String, @Nullable String> edits) {
		Map<String, String> edited = new LinkedHashMap<>(metadata);
		edits.forEach((key, value) -> {
			if (value != null) {
				edited.put(key, value);
			}
			else {
				edited.remove(key);
			}
		});
		return edited;
	}

}
