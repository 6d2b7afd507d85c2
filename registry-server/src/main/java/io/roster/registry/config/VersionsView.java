package io.roster.registry.config;

import java.util.List;

import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The retained versions of a property, newest first.
 */
@Schema(name = "PropertyVersions", description = "The versions of a value that are kept, the latest first.")
record VersionsView(@Schema(example = "bikesvc") String application, @Schema(example = "ride.price") String key,
		@Schema(description = "Whether the data may be out of date, because ZooKeeper is unreachable") boolean stale,
		List<PropertyVersion> versions) implements Maskable {

	@Override
	public VersionsView maskedFor(SecretAccess access) {
		return new VersionsView(this.application, this.key, this.stale,
				this.versions.stream()
					.map((version) -> version.maskedFor(access, this.application, this.key))
					.toList());
	}

}
