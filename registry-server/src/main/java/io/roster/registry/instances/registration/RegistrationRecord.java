package io.roster.registry.instances.registration;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.coordination.NodeChange;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The private part of a registration, stored as JSON in a separate znode that the
 * consumers of the service do not read. A heartbeat writes the same data again, so only
 * the version of the znode changes.
 *
 * @param ttlMs how long the instance stays registered after the last write, in
 * milliseconds
 * @param principal the owner, or {@code null} if the registration has none
 * @param principalType the type of the principal's credentials. It is {@code null} if a
 * replica of 0.1.0-preview.2 or older wrote the record, in which case only the name is
 * compared
 * @param client the client's data and the operators' edits, or {@code null} for an
 * instance of Roster's own API without checks
 * @param former the last address and owner, if the instance has expired. It is
 * {@code null} if a replica of 0.1.0-preview.2 or older wrote the record
 */
record RegistrationRecord(long ttlMs, @Nullable String principal,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String principalType,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ClientData client,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FormerInstance former) {

	/**
	 * The parent znode of all records, which are named after their registration ids.
	 */
	static final String ROOT = "/roster/registrations";

	/**
	 * How long operators' edits are retained if the client never registers again.
	 */
	private static final Duration OPERATOR_DATA_RETENTION = Duration.ofDays(30);

	private static final Duration UNREADABLE_RETENTION = Duration.ofDays(1);

	/**
	 * The longest time that an upgrade of all replicas is assumed to take.
	 */
	private static final Duration LONGEST_UPGRADE = Duration.ofDays(30);

	/**
	 * The longest TTL of the placeholder for an unreadable record. Does not limit other
	 * records.
	 */
	private static final long MAX_TTL_MS = Duration.ofDays(3_650).toMillis();

	/** Ignores unknown fields, which a later version may write. */
	private static final JsonMapper JSON = JsonMapper.shared();

	RegistrationRecord(long ttlMs, @Nullable String principal, @Nullable String principalType,
			@Nullable ClientData client) {
		this(ttlMs, principal, principalType, client, null);
	}

	static String path(String registrationId) {
		return ROOT + "/" + registrationId;
	}

	/**
	 * Returns whether the path is below {@link #ROOT}.
	 */
	static boolean isPath(String path) {
		return path.startsWith(ROOT + "/");
	}

	/**
	 * Extracts the registration id from the path of a record.
	 */
	static String id(String path) {
		return path.substring(ROOT.length() + 1);
	}

	/**
	 * Returns whether the record path belongs to a registration through Roster's own API,
	 * whose ids do not name a type of client such as Eureka or Consul.
	 */
	static boolean isOfOwnApi(String path) {
		return RegistrationKey.clientOf(id(path)).equals(RegistrationKey.REST);
	}

	/**
	 * Returns a copy that belongs to the owner from before the expiry and has no
	 * {@link #former()} data, or this record if it has no such data.
	 */
	RegistrationRecord withFormerOwner() {
		if (this.former == null) {
			return this;
		}
		return copy(this.ttlMs, this.former.principal, this.former.principalType, this.client, null);
	}

	/**
	 * Returns a copy with the given values and without {@link #former()} data, for an
	 * instance that has not expired.
	 */
	RegistrationRecord with(Duration ttl, RegistrationOwner owner, ClientData client) {
		return copy(ttl.toMillis(), owner.name(), owner.type(), client, null);
	}

	/**
	 * All copies are created here, so that none of them drops a newly added component.
	 */
	private RegistrationRecord copy(long ttlMs, @Nullable String principal, @Nullable String principalType,
			@Nullable ClientData client, @Nullable FormerInstance former) {
		return new RegistrationRecord(ttlMs, principal, principalType, client, former);
	}

	/**
	 * Returns the owner, without operator rights. A change by an operator does not
	 * transfer the ownership.
	 */
	RegistrationOwner owner() {
		return new RegistrationOwner(this.principal, this.principalType, false);
	}

	Duration ttl() {
		return Duration.ofMillis(this.ttlMs);
	}

	/**
	 * Serializes this record as JSON.
	 */
	byte[] bytes() {
		return JSON.writeValueAsBytes(this);
	}

	/**
	 * Parses a record.
	 * @param data the data of a znode
	 * @return the record, or {@code null} if the data is not a valid record with a
	 * positive TTL
	 */
	static @Nullable RegistrationRecord read(byte @Nullable [] data) {
		if (data == null || data.length == 0) {
			return null;
		}
		try {
			RegistrationRecord record = JSON.readValue(new String(data, StandardCharsets.UTF_8),
					RegistrationRecord.class);
			return (record != null && record.ttlMs > 0) ? record : null;
		}
		catch (JacksonException ex) {
			// Another program has written the data.
			return null;
		}
	}

	/**
	 * Returns whether the change is an update that left the data unchanged, as a
	 * heartbeat does.
	 */
	static boolean isHeartbeat(NodeChange change) {
		return change instanceof NodeChange.Updated updated
				&& Arrays.equals(updated.before().data(), updated.after().data());
	}

	/**
	 * Creates a placeholder that determines when an unreadable record expires. The TTL is
	 * at least a day, and longer if the data specifies a longer TTL (up to
	 * {@link #MAX_TTL_MS}) or has checks (at least {@link #LONGEST_UPGRADE}).
	 * <p>
	 * A live client that sends heartbeats registers again, because its heartbeats find no
	 * record. But a later version of Roster may have written a record that needs no
	 * heartbeats, and can still read it, so such a record must outlast an upgrade.
	 * @param data the data of the znode
	 * @return a record that has only a TTL
	 */
	static RegistrationRecord placeholderFor(byte @Nullable [] data) {
		long ttl = UNREADABLE_RETENTION.toMillis();
		try {
			byte[] json = (data != null) ? data : new byte[0];
			JsonNode tree = JSON.readTree(json);
			long storedTtl = Math.min(tree.path("ttlMs").asLong(0), MAX_TTL_MS);
			ttl = Math.max(ttl, storedTtl);
			if (!tree.path("client").path("checks").isEmpty()) {
				ttl = Math.max(ttl, LONGEST_UPGRADE.toMillis());
			}
		}
		catch (JacksonException ex) {
			// The data is not JSON, so no version of Roster has written it.
		}
		return new RegistrationRecord(ttl, null, null, null);
	}

	/**
	 * Returns the record that retains the operators' edits for 30 days after the instance
	 * has expired. That record has no owner and no checks, but stores the former owner
	 * and address. An override of {@code UP} is not retained. For a record without client
	 * data, only the status and its {@link StatusSetting} count as edits.
	 * @param published the data in the instance znode, which may contain direct edits, or
	 * {@code null} if the znode is gone
	 * @param address the last address of the instance, or {@code null} if it is unknown
	 * @return the record to retain, or {@code null} if there are no edits or if this
	 * record is already a retained one
	 */
	@Nullable RegistrationRecord afterExpiry(@Nullable InstanceData published, @Nullable ServiceAddress address) {
		if (this.client != null && this.client.isAway()) {
			return null;
		}
		ClientData current = (this.client != null) ? this.client.withDirectEdits(published)
				: ClientData.ofStatus(published);
		// An override of UP keeps no traffic away, so it need not be retained.
		InstanceStatus override = (current.override != InstanceStatus.UP) ? current.override : null;
		if (override == null && current.edits.isEmpty()) {
			return null;
		}
		ClientData away = current.copy(override, current.overrideText, List.of(), current.edits, true);
		return copy(OPERATOR_DATA_RETENTION.toMillis(), null, null, away,
				new FormerInstance(address, this.principal, this.principalType));
	}

	/**
	 * Returns this record of an expired instance without the operator's status, or
	 * {@code null} if it retains no other edits.
	 */
	@Nullable RegistrationRecord withoutRetainedStatus() {
		ClientData away = Objects.requireNonNull(this.client);
		Map<String, @Nullable String> edits = new TreeMap<>(away.edits);
		StatusSetting.KEYS.forEach(edits::remove);
		if (edits.isEmpty()) {
			return null;
		}
		return copy(this.ttlMs, this.principal, this.principalType, away.copy(null, null, List.of(), edits, true),
				this.former);
	}

	/**
	 * The last address and owner of an expired instance. The record itself then has no
	 * owner, so that any principal can register the id again.
	 *
	 * @param address the last address, or {@code null} if it is unknown
	 * @param principal the former owner, or {@code null} if there was none
	 * @param principalType the type of the principal's credentials
	 */
	record FormerInstance(@Nullable ServiceAddress address, @Nullable String principal,
			@Nullable String principalType) {
	}

	/**
	 * The latest data that the client has submitted, and the operators' edits. Together
	 * they determine the data of the instance znode. An operator may also write to that
	 * znode directly. Such an edit is detected by comparison when the client registers
	 * again.
	 *
	 * @param status the client's own status
	 * @param override the status that overrides the client's own, or {@code null} if
	 * there is none
	 * @param metadata the client's own metadata
	 * @param fields the fields that are visible only to clients of the same protocol
	 * @param checks the health checks of the instance
	 * @param edits the metadata entries that operators have changed, with a {@code null}
	 * value for a removed entry
	 * @param away {@code true} if the instance has expired and only the operators' edits
	 * remain, which apply again when the client returns
	 * @param overrideText the name of the override in the client's protocol, or
	 * {@code null} for the default name
	 * @param failedAt when each failing check began to fail, in epoch milliseconds by
	 * check id. A replica of 0.1.0-preview.10 or older drops all times when it changes
	 * the record, so a time can be missing, but never belongs to an earlier failure
	 */
	record ClientData(InstanceStatus status, @Nullable InstanceStatus override, Map<String, String> metadata,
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
		ClientData {
			Objects.requireNonNull(status);
			Objects.requireNonNull(metadata);
			Objects.requireNonNull(fields);
			// Empty collections are omitted from the JSON, and are read as null.
			checks = (checks != null) ? List.copyOf(checks) : List.of();
			edits = (edits != null) ? edits : Map.of();
			failedAt = (failedAt != null) ? failedAt : Map.of();
		}

		/**
		 * Creates client data from the submitted status, metadata, fields and checks,
		 * without an override or edits.
		 */
		static ClientData of(ClientRegistration requested) {
			return new ClientData(requested.data().status(), null, requested.data().metadata(), requested.fields(),
					requested.checks(), Map.of(), null, null, Map.of());
		}

		/**
		 * A client of Roster's own API without checks has no status of its own, so any
		 * status other than {@code UP} becomes an override. If the instance znode is
		 * gone, {@code published} is {@code null}.
		 */
		private static ClientData ofStatus(@Nullable InstanceData published) {
			ClientData none = new ClientData(InstanceStatus.UP, null, Map.of(), JSON.createObjectNode(), List.of(),
					Map.of(), null, null, Map.of());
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
		 * Returns the client data after the client has registered again. Operators' edits
		 * are preserved, except that an override of {@code UP} ends when the client's own
		 * status changes.
		 * @param requested the data that the client has now submitted
		 * @param published the data in the instance znode, whose direct edits are
		 * preserved too, or {@code null} if the znode is gone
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
		 * Adopts what operators have written directly to the instance znode. If that
		 * znode is gone, {@code published} is {@code null}.
		 */
		private ClientData withDirectEdits(@Nullable InstanceData published) {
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
		 * Returns a copy with the given override, and with the edits that turn the
		 * client's metadata into the given metadata. The copy is not marked as expired.
		 * @param status the status that overrides the client's own, or {@code null} for
		 * none
		 * @param text the name of the status in the client's protocol, or {@code null}
		 * for the default name
		 * @param published the complete metadata for the instance znode
		 */
		ClientData withOperatorEdits(@Nullable InstanceStatus status, @Nullable String text,
				Map<String, String> published) {
			return copy(status, text, this.checks, diff(this.metadata, published), null);
		}

		private ClientData copy(@Nullable InstanceStatus override, @Nullable String overrideText,
				List<HealthCheck> checks, Map<String, @Nullable String> edits, @Nullable Boolean away) {
			return new ClientData(this.status, override, this.metadata, this.fields, checks, edits, away, overrideText,
					checks.isEmpty() ? Map.of() : this.failedAt);
		}

		/**
		 * Returns a copy with the times of the failures. A check that has already failed
		 * in the earlier data keeps its time.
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
		 * Returns a copy of the metadata with the edits applied. An edit with a
		 * {@code null} value removes the entry.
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

}
