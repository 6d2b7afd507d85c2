package io.roster.registry.instances.findings;

import java.time.Instant;
import java.util.List;

import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.shared.findings.Level;
import io.roster.registry.shared.findings.Sentences;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A service that is down or partly down.
 */
@Schema(name = "ServiceFinding", description = "A service that is down or partly down.")
public record ServiceFinding(@Schema(description = "The name of the service", example = "search") String service,
		@Schema(description = "CRITICAL: no instance is up, and a lane has no normal instance to fall back to. WARNING: a third or more of the instances are down or "
				+ "have died. NOTICE: fewer, or nothing shows that an instance has failed",
				implementation = String.class, allowableValues = {
						"NOTICE", "WARNING", "CRITICAL" }) Level level,
		@Schema(description = "The instances that are registered, with any status", example = "3") int registered,
		@Schema(description = "The instances that are up", example = "1") int up,
		@Schema(description = "The registered instances that are down, and not by plan", example = "2") int down,
		@Schema(description = "The instances that have died in the last hour, and are not replaced",
				example = "0") int died,
		@Schema(description = "The registered instances that get no requests by plan, as after a drain",
				example = "0") int takenOut,
		@Schema(description = "The most common reason. null if no instance is up, but none has "
				+ "failed, as after a drain of all") @Nullable Reason reason,
		@Schema(description = "The instances that have died or may have, and are not replaced. The latest 20, newest first") List<Loss> losses){

	static final int MAX_LOSSES = 20;

	/**
	 * Returns the share of the instances that are down or have died, from 0 to 1.
	 * Instances that get no requests by plan do not count.
	 */
	double failedShare() {
		int failed = this.down + this.died;
		return (failed > 0) ? failed / (double) (failed + this.up) : 0;
	}

	/**
	 * An instance that has left without a sign of a normal stop.
	 */
	@Schema(name = "ServiceFindingLoss", description = "An instance that has left without a sign of a normal stop.")
	public record Loss(
			@Schema(description = "Its address and port, or its id if it has no address",
					example = "10.0.4.62:8080") String address,
			@Schema(description = "When it left the registry") Instant at) {

		static Loss of(HistoryEvent departure) {
			return new Loss(Sentences.address(departure.address(), departure.port(), departure.instance()),
					departure.at());
		}

	}

	/**
	 * Why instances are missing.
	 */
	public enum Cause {

		CHECK_FAILED, OWN_STATUS, DIED, LEFT, REPLACED;

		/** Ordinary work has the other causes, too, so they give only a notice. */
		boolean isFailure() {
			return this != LEFT && this != REPLACED;
		}

	}

	/**
	 * The reason that applies to most of the missing instances.
	 */
	@Schema(name = "ServiceFindingReason", description = "Why most of the missing instances are missing.")
	public record Reason(
			@Schema(description = "CHECK_FAILED: their health check fails. OWN_STATUS: they report themselves as "
					+ "down. DIED: they have left without a normal stop. LEFT: they have stopped or died, and their "
					+ "client announces neither. REPLACED: they do not answer, and others have replaced them") Cause cause,
			@Schema(description = "The number of instances with this cause", example = "2") int instances,
			@Schema(description = "The most common detail, as in a status reason. For DIED and LEFT, the cause of the "
					+ "event, such as EXPIRED", example = "status 503") @Nullable String detail,
			@Schema(description = "When the latest of these instances failed. null if that is "
					+ "unknown") @Nullable Instant since) {
	}

}
