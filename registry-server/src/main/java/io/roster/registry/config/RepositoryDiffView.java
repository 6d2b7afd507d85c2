package io.roster.registry.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The differences between the files of several applications and the stored values.
 */
@Schema(name = "ConfigurationRepositoryDiff", description = "What the files of several applications would change.")
record RepositoryDiffView(@Schema(description = "The differences, by application") Map<String, DiffView> applications,
		@Schema(description = "Why the files of an application are rejected, with a line for each problem",
				example = "{\"pay\": \"pay.yml:2: The placeholders of the value lead back to 'a' itself.\"}") Map<String, String> problems,
		@Schema(description = "The profiles that the compared files and their documents name, selected or not",
				example = "[\"dev\", \"prod\"]") Set<String> profiles)
		implements
			Maskable {

	@Override
	public RepositoryDiffView maskedFor(SecretAccess access) {
		Map<String, DiffView> masked = new LinkedHashMap<>();
		this.applications.forEach((name, diff) -> masked.put(name, diff.maskedFor(access)));
		return new RepositoryDiffView(masked, this.problems, this.profiles);
	}

}
