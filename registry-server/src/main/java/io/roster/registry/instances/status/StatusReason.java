package io.roster.registry.instances.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.instances.model.Probe;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.model.StatusSetting;
import io.roster.registry.instances.registration.ClientData;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * One reason why an instance is not {@code UP}, beside its {@link StatusSetting}.
 */
@Schema(name = "StatusReason", description = "One reason why an instance is not UP.")
public record StatusReason(@Schema(description = "The name of the service", example = "bikesvc") String service,
		@Schema(description = "The id of the instance", example = "bikesvc0000000010") String instance,
		@Schema(description = "The status of the instance") InstanceStatus status,
		@Schema(description = "CHECK_FAILED: a health check fails. CHECK_PENDING: a health check has no result yet. "
				+ "OVERRIDE: somebody has set the status over the API of another registry. "
				+ "OWN_STATUS: the instance reports the status itself") Cause cause,
		@Schema(description = "The call of the health check, or the id of a check with a TTL. null for other causes",
				example = "GET /health at 10.0.0.7:8080") @Nullable String check,
		@Schema(description = "The stored result of the failing check, the own status of a client of "
				+ "Eureka, or the reason that the instance gives, in up to 200 characters. null if there is none",
				example = "status 503") @Nullable String detail,
		@Schema(description = "When the check began to fail, or the instance took its own status. "
				+ "null if that is unknown") @Nullable Instant since) {

	private static final int MAX_DETAIL_LENGTH = 200;

	private static final String REPORTED = "reported by the instance";

	private static final String STATUS = "status ";

	/**
	 * Returns whether a health check fails without an answer of the instance, as it does
	 * after the instance has been killed.
	 * @return {@code false} if the instance answers with a status, or reports the failure
	 */
	public boolean lacksAnswer() {
		boolean hasAnswer = this.detail != null && (this.detail.startsWith(STATUS) || this.detail.equals(REPORTED));
		return this.cause == Cause.CHECK_FAILED && !hasAnswer;
	}

	/**
	 * Returns the reasons of an instance that is not {@code UP}. A failing check is also
	 * a reason while an operator's status hides it.
	 * @param client the data in the record of the instance, if there is any
	 */
	static List<StatusReason> allOf(Instance instance, @Nullable ClientData client) {
		List<StatusReason> reasons = new ArrayList<>();
		boolean hasAuthor = StatusSetting.of(instance) != null;
		if (client != null) {
			if (!hasAuthor && client.override() == instance.status()) {
				reasons.add(of(instance, Cause.OVERRIDE, null));
			}
			for (HealthCheck check : client.checks()) {
				if (check.fails()) {
					reasons.add(ofCheck(instance, check, client.failedAt().get(check.id())));
				}
			}
		}
		if (!hasAuthor && reasons.isEmpty() && reportsOwnStatus(instance, client)) {
			reasons.add(ofOwnStatus(instance, client));
		}
		return reasons;
	}

	/** A copy has the status that another registry has given it, for any reason. */
	private static boolean reportsOwnStatus(Instance instance, @Nullable ClientData client) {
		if (RegistrationKey.clientOf(instance.registrationId()).equals(RegistrationKey.IMPORT)) {
			return false;
		}
		return client == null || client.status() == instance.status();
	}

	private static StatusReason ofOwnStatus(Instance instance, @Nullable ClientData client) {
		String statusName = (client != null) ? ownStatusName(client) : null;
		if (statusName != null) {
			return of(instance, Cause.OWN_STATUS, statusName);
		}
		Instant since = StatusSetting.parseTime(instance.metadata().get(StatusSetting.AT));
		return new StatusReason(instance.name(), instance.id(), instance.status(), Cause.OWN_STATUS, null,
				ownReason(instance), since);
	}

	/** Any program can write the reason, so its length is limited here. */
	private static @Nullable String ownReason(Instance instance) {
		String reason = instance.metadata().getOrDefault(StatusSetting.REASON, "").strip();
		if (reason.codePointCount(0, reason.length()) > MAX_DETAIL_LENGTH) {
			return reason.substring(0, reason.offsetByCodePoints(0, MAX_DETAIL_LENGTH - 3)) + "...";
		}
		return reason.isEmpty() ? null : reason;
	}

	private static @Nullable String ownStatusName(ClientData client) {
		String name = client.fields().path("status").asString("");
		return name.matches("[A-Z_]{1,20}") ? name : null;
	}

	private static StatusReason of(Instance instance, Cause cause, @Nullable String detail) {
		return new StatusReason(instance.name(), instance.id(), instance.status(), cause, null, detail, null);
	}

	private static StatusReason ofCheck(Instance instance, HealthCheck check, @Nullable Long failedAt) {
		Probe probe = check.probe();
		String name = (probe != null) ? probe.toString() : check.id();
		if (!check.hasFailed()) {
			return new StatusReason(instance.name(), instance.id(), instance.status(), Cause.CHECK_PENDING, name, null,
					null);
		}
		Instant since = (failedAt != null) ? Instant.ofEpochMilli(failedAt) : null;
		return new StatusReason(instance.name(), instance.id(), instance.status(), Cause.CHECK_FAILED, name,
				describeFailure(check), since);
	}

	/**
	 * Omits the output that a client reports, because it may be the body of a response.
	 */
	private static String describeFailure(HealthCheck check) {
		String output = check.output();
		if (check.probe() == null) {
			return output.equals(HealthCheck.TIMEOUT_OUTPUT) ? output : REPORTED;
		}
		String prefix = check.probe() + ": ";
		if (!output.startsWith(prefix)) {
			return "result of an earlier check";
		}
		String result = output.substring(prefix.length());
		if (result.matches("\\d{3}")) {
			return STATUS + result;
		}
		return result.replaceFirst("^Connection ", "connection ");
	}

	/**
	 * The kind of reason.
	 */
	public enum Cause {

		CHECK_FAILED, CHECK_PENDING, OVERRIDE, OWN_STATUS

	}

}
