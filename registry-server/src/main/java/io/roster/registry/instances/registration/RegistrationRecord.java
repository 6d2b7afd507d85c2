package io.roster.registry.instances.registration;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.coordination.NodeChange;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What is written of a registration beside its instance, where no caller of the service
 * looks. A heartbeat writes the same again: only the version of the znode tells.
 *
 * @param ttlMs how long the instance stays after the last write, in milliseconds
 * @param principal to whom it belongs, {@code null} for anybody
 * @param principalType the type of the principal's credentials. It is {@code null} if a
 * replica of 0.1.0-preview.2 or older has written the record: then the name alone counts
 * @param client what the client and operators have said, {@code null} for an instance of
 * Roster's own API without checks
 * @param former where the instance stood, if it has expired. It is {@code null} if a
 * replica of 0.1.0-preview.2 or older has written the record
 */
record RegistrationRecord(long ttlMs, @Nullable String principal,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String principalType,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ClientData client,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Former former) {

	/** Below it the records stand, by their registration ids. */
	static final String ROOT = "/roster/registrations";

	/** For a client that never comes back. */
	private static final Duration OPERATOR_DATA_KEPT = Duration.ofDays(30);

	/** For a record that cannot be read. */
	private static final Duration UNREADABLE_KEPT = Duration.ofDays(1);

	/** An upgrade of all replicas does not take longer. */
	private static final Duration LONGEST_UPGRADE = Duration.ofDays(30);

	private static final long LONGEST_TTL = Duration.ofDays(3_650).toMillis();

	/** Ignores unknown fields, which a later version may write. */
	private static final JsonMapper JSON = JsonMapper.shared();

	RegistrationRecord(long ttlMs, @Nullable String principal, @Nullable String principalType,
			@Nullable ClientData client) {
		this(ttlMs, principal, principalType, client, null);
	}

	static String path(String registrationId) {
		return ROOT + "/" + registrationId;
	}

	static boolean isPath(String path) {
		return path.startsWith(ROOT + "/");
	}

	static String id(String path) {
		return path.substring(ROOT.length() + 1);
	}

	/** Whether the record at a path is of a registration over Roster's own API. */
	static boolean isOfOwnApi(String path) {
		return RegistrationKey.clientOf(id(path)).equals(RegistrationKey.REST);
	}

	/** The record as it names the owner of the instance, also after the expiry. */
	RegistrationRecord withFormerOwner() {
		if (this.former == null) {
			return this;
		}
		return copy(this.ttlMs, this.former.principal, this.former.principalType, this.client, null);
	}

	/** Returns a copy for an instance that has not expired. */
	RegistrationRecord with(Duration ttl, RegistrationOwner owner, ClientData client) {
		return copy(ttl.toMillis(), owner.name(), owner.type(), client, null);
	}

	/** Every copy is created here, so that none drops a new component. */
	private RegistrationRecord copy(long ttlMs, @Nullable String principal, @Nullable String principalType,
			@Nullable ClientData client, @Nullable Former former) {
		return new RegistrationRecord(ttlMs, principal, principalType, client, former);
	}

	/** The owner, who keeps the registration if an operator changes it. */
	RegistrationOwner owner() {
		return new RegistrationOwner(this.principal, this.principalType, false);
	}

	Duration ttl() {
		return Duration.ofMillis(this.ttlMs);
	}

	byte[] bytes() {
		return JSON.writeValueAsBytes(this);
	}

	/**
	 * Reads a record.
	 * @param data what stands in a znode
	 * @return the record; {@code null} if it is none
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
			// Somebody else's data.
			return null;
		}
	}

	/** A heartbeat writes the same again. */
	static boolean isHeartbeat(NodeChange change) {
		return change instanceof NodeChange.Updated updated
				&& Arrays.equals(updated.before().data(), updated.after().data());
	}

	/**
	 * Stands in for a record that cannot be read. A client that sends heartbeats, and is
	 * alive, registers again, because the heartbeats find no record. A later version may
	 * also have written a record that needs no heartbeats, and can read it.
	 * @param data what stands in a znode
	 * @return a record with nothing but a time to live
	 */
	static RegistrationRecord unreadable(byte @Nullable [] data) {
		long ttl = UNREADABLE_KEPT.toMillis();
		try {
			JsonNode later = JSON.readTree((data != null) ? data : new byte[0]);
			ttl = Math.max(ttl, Math.min(later.path("ttlMs").asLong(0), LONGEST_TTL));
			if (!later.path("client").path("checks").isEmpty()) {
				ttl = Math.max(ttl, LONGEST_UPGRADE.toMillis());
			}
		}
		catch (JacksonException ex) {
			// No version of Roster has written it.
		}
		return new RegistrationRecord(ttl, null, null, null);
	}

	/**
	 * What stays when the instance has expired.
	 * @param shown what is in the znode of the instance, {@code null} if it is gone
	 * @param address where the instance stood, {@code null} if that is not known
	 * @return the record with what operators have said; {@code null} if nothing stays
	 */
	@Nullable RegistrationRecord expired(@Nullable InstanceData shown, @Nullable ServiceAddress address) {
		if (this.client != null && this.client.isAway()) {
			return null;
		}
		ClientData said = (this.client != null) ? this.client.withOperatorsOf(shown) : ClientData.ofStatus(shown);
		// UP keeps nothing from the callers that would have to stay.
		InstanceStatus override = (said.override != InstanceStatus.UP) ? said.override : null;
		if (override == null && said.edits.isEmpty()) {
			return null;
		}
		ClientData away = said.copy(override, said.overrideText, List.of(), said.edits, true);
		return copy(OPERATOR_DATA_KEPT.toMillis(), null, null, away,
				new Former(address, this.principal, this.principalType));
	}

	/**
	 * An instance that has expired. Its record belongs to nobody, so that any principal
	 * can register the id again.
	 *
	 * @param address where it stood, {@code null} if that is not known
	 * @param principal to whom it belonged, {@code null} for anybody
	 * @param principalType the type of the principal's credentials
	 */
	record Former(@Nullable ServiceAddress address, @Nullable String principal, @Nullable String principalType) {
	}

	/**
	 * What the client of an instance has said last, and what operators have changed.
	 * Together they make the data in the znode of the instance. An operator may also
	 * write there: the difference tells when the client registers again.
	 *
	 * @param status the client's own status
	 * @param override the status that stands above it, {@code null} for none
	 * @param metadata the client's own metadata
	 * @param fields what only clients of the same protocol see
	 * @param checks the checks of the instance
	 * @param edits what operators have changed in the metadata: by key the value,
	 * {@code null} for an entry that they have removed
	 * @param away {@code true} if the instance has expired and only what operators have
	 * said is left, which counts again when the client comes back
	 * @param overrideText the word of the client's protocol for the override,
	 * {@code null} for the usual one
	 */
	record ClientData(InstanceStatus status, @Nullable InstanceStatus override, Map<String, String> metadata,
			JsonNode fields, @JsonInclude(JsonInclude.Include.NON_EMPTY) List<HealthCheck> checks,
			@JsonInclude(value = JsonInclude.Include.NON_EMPTY,
					content = JsonInclude.Include.ALWAYS) Map<String, @Nullable String> edits,
			@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean away,
			@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String overrideText) {

		ClientData {
			Objects.requireNonNull(status);
			Objects.requireNonNull(metadata);
			Objects.requireNonNull(fields);
			// Without checks, none are written.
			checks = (checks != null) ? List.copyOf(checks) : List.of();
			edits = (edits != null) ? edits : Map.of();
		}

		static ClientData of(ClientRegistration said) {
			return new ClientData(said.data().status(), null, said.data().metadata(), said.fields(), said.checks(),
					Map.of(), null, null);
		}

		/**
		 * Reads an instance of Roster's own API without checks. Its client has no status
		 * of its own, so each status but UP is an operator's.
		 * @param shown what is in the znode of the instance, {@code null} if it is gone
		 */
		private static ClientData ofStatus(@Nullable InstanceData shown) {
			ClientData none = new ClientData(InstanceStatus.UP, null, Map.of(), JSON.createObjectNode(), List.of(),
					Map.of(), null, null);
			if (shown == null || shown.status() == InstanceStatus.UP) {
				return none;
			}
			Map<String, String> setting = new TreeMap<>(shown.metadata());
			setting.keySet().retainAll(StatusSetting.KEYS);
			return none.with(shown.status(), null, setting);
		}

		boolean isAway() {
			return Boolean.TRUE.equals(this.away);
		}

		/** The status in the znode of the instance. */
		InstanceStatus effectiveStatus() {
			return (this.override != null) ? this.override : this.status;
		}

		/**
		 * The data for the znode of the instance.
		 * @param own the address of the instance
		 */
		InstanceData withOperatorData(InstanceData own) {
			return own.withStatus(effectiveStatus()).withMetadata(edited(this.metadata, this.edits));
		}

		/**
		 * Follows when the client registers again. What operators have said stays.
		 * @param said what the client says now
		 * @param shown what is in the znode of the instance, {@code null} if it is gone
		 */
		ClientData next(ClientRegistration said, @Nullable InstanceData shown) {
			ClientData before = withOperatorsOf(shown);
			// Only Eureka's API can set UP above the own status of the client, and that
			// UP ends when the own status changes, also from OUT_OF_SERVICE to DOWN,
			// which only the fields show.
			boolean kept = before.override != InstanceStatus.UP || (said.data().status() == this.status
					&& said.fields().path("status").equals(this.fields.path("status")));
			return of(said).with(kept ? before.override : null, kept ? before.overrideText : null,
					edited(said.data().metadata(), before.edits));
		}

		/**
		 * Adds what operators have written into the znode of the instance alone.
		 * @param shown what is there, {@code null} if it is gone
		 */
		private ClientData withOperatorsOf(@Nullable InstanceData shown) {
			if (shown == null) {
				return this;
			}
			if (shown.status() == effectiveStatus()) {
				return with(this.override, this.overrideText, shown.metadata());
			}
			// An operator's UP ends the override.
			return with((shown.status() != InstanceStatus.UP) ? shown.status() : null, null, shown.metadata());
		}

		/**
		 * Follows when an operator says something.
		 * @param status the status above the client's own, {@code null} for none
		 * @param text the word of the client's protocol for the status, {@code null} for
		 * the usual one
		 * @param shown the metadata for the znode of the instance
		 */
		ClientData with(@Nullable InstanceStatus status, @Nullable String text, Map<String, String> shown) {
			return copy(status, text, this.checks, edits(this.metadata, shown), null);
		}

		private ClientData copy(@Nullable InstanceStatus override, @Nullable String overrideText,
				List<HealthCheck> checks, Map<String, @Nullable String> edits, @Nullable Boolean away) {
			return new ClientData(this.status, override, this.metadata, this.fields, checks, edits, away, overrideText);
		}

		private static Map<String, @Nullable String> edits(Map<String, String> own, Map<String, String> shown) {
			Map<String, @Nullable String> edits = new TreeMap<>();
			Stream.concat(own.keySet().stream(), shown.keySet().stream())
				.filter((key) -> !Objects.equals(own.get(key), shown.get(key)))
				.forEach((key) -> edits.put(key, shown.get(key)));
			return edits;
		}

		/** Sets entries, and removes those with the value {@code null}. */
		static Map<String, String> edited(Map<String, String> metadata, Map<String, @Nullable String> edits) {
			Map<String, String> edited = new LinkedHashMap<>(metadata);
			edits.forEach((key, value) -> edited.compute(key, (same, before) -> value));
			return edited;
		}

	}

}
