package io.roster.registry.instances.hosts;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.registry.instances.model.InstanceView;
import io.roster.registry.instances.model.StatusSetting;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The result of draining a host, or of putting it back into service.
 */
@Schema(name = "HostChange", description = "What has happened to each instance of a host.")
record HostChangeView(@Schema(description = "The address", example = "10.20.1.3") String host,
		@Schema(description = "Whether the changes were only tried") boolean dryRun,
		@Schema(description = "Identifies these changes, for the parameter fingerprint",
				example = "5d41402abc4b2a76b9719d911017c592") String fingerprint,
		@Schema(description = "The wanted status") InstanceStatus status,
		@Schema(description = "The services that a forced drain leaves without a usable instance",
				example = "[]") List<String> lastOf,
		@Schema(description = "All instances of the host, by service and port") List<Line> instances,
		@Schema(description = "The instances that had expired with the status of an operator. Empty for a drain") List<AbsentLine> absent) {

	/**
	 * What has happened to one instance.
	 */
	@Schema(name = "HostChangeLine", description = "What has happened to one instance.")
	record Line(@Schema(description = "In a dry run, what would happen") Outcome outcome, @Schema(
			description = "Why it has failed",
			example = "The instance is no longer registered.") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String problem,
			InstanceView instance,
			@Schema(description = "The operator whose status is removed. null if none is") @Nullable StatusSetting removedSetting) {

		static Line unchanged(Instance instance) {
			return new Line(Outcome.UNCHANGED, null, InstanceView.of(instance, MetadataAccess.REAL), null);
		}

		static Line changed(Instance before, Instance after) {
			return new Line(Outcome.CHANGED, null, InstanceView.of(after, MetadataAccess.REAL),
					StatusSetting.of(before));
		}

		static Line failed(Instance instance, String problem) {
			return new Line(Outcome.FAILED, problem, InstanceView.of(instance, MetadataAccess.REAL), null);
		}

	}

	/**
	 * What has happened to one absent instance.
	 */
	@Schema(name = "HostChangeAbsentLine", description = "What has happened to one absent instance.")
	record AbsentLine(@Schema(description = "In a dry run, what would happen") Outcome outcome, @Schema(
			description = "Why it has failed",
			example = "ZooKeeper has not confirmed the change.") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String problem,
			AbsentInstanceView instance,
			@Schema(description = "The operator whose status is removed. null if none is") @Nullable StatusSetting removedSetting) {
	}

	enum Outcome {

		/**
		 * The operator's status was set or removed. After a removal, the instance has its
		 * own status, or that of its health check.
		 */
		CHANGED,

		/** The instance was left alone, because of the status that it had. */
		UNCHANGED,

		/** The instance should have the wanted status, and may not have it. */
		FAILED

	}

}
