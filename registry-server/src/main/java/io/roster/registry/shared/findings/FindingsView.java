package io.roster.registry.shared.findings;

import java.util.List;
import java.util.Map;

import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The API representation of all findings.
 */
@Schema(name = "StatusFindings", description = "All findings about the installation.")
public record FindingsView(@Schema(description = "The worst finding comes first") List<Finding> findings,
		@Schema(description = "An English line for each topic, such as Services",
				example = "{\"Locks\":\"3 held, 0 waiting\"}") Map<String, String> summary,
		@Schema(description = "True if a part could not be read. A finding names it") boolean incomplete,
		@Schema(description = "False until the server has read the instances") boolean loaded,
		@Schema(description = "True if the server has no current data from ZooKeeper") boolean stale,
		@Schema(description = "The age of stale data, in milliseconds") long ageMs) implements Maskable {

	@Override
	public FindingsView maskedFor(SecretAccess access) {
		return new FindingsView(this.findings.stream().map((finding) -> finding.maskedFor(access)).toList(),
				this.summary, this.incomplete, this.loaded, this.stale, this.ageMs);
	}

}
