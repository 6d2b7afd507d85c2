package io.roster.registry.config;

import java.util.Map;
import java.util.Set;

import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.config.file.Expansion;
import io.roster.registry.config.file.RepositoryFiles;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to compare the files of a repository with the stored values of
 * one application.
 */
@Schema(name = "ConfigurationFiles", description = "The files of one application.")
record FilesBody(
		@Schema(description = "The text of each file, by a name such as bikesvc.yml or bikesvc-dev.properties.",
				example = "{\"bikesvc.yml\": \"ride.price: 2.75\"}") @Nullable Map<String, String> files,
		@Schema(description = "Whether stored values that the files lack are listed as deletions, in all selected profiles.") @Nullable Boolean prune,
		@Schema(description = "The profiles to compare, besides the values without a profile. By default all.",
				example = "[\"dev\"]") @Nullable Set<String> profiles) {

	/**
	 * Returns the files as the {@link RepositoryFiles} of the application. Rejects the
	 * request if the files or any of their texts are missing.
	 */
	RepositoryFiles read(String application, Expansion expansion) {
		if (this.files == null || this.files.containsValue(null)) {
			throw new InvalidRequestException("files", "files needs the text of each file, by the file's name.");
		}
		return new RepositoryFiles(application, this.files, this::isSelected, expansion);
	}

	private boolean isSelected(String profile) {
		return this.profiles == null || this.profiles.contains(profile);
	}

}
