package io.roster.registry.config;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import io.roster.http.problem.InvalidRequestException;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to compare the files of several applications with the stored
 * values.
 */
@Schema(name = "ConfigurationRepository", description = "The files of several applications.")
record RepositoryBody(@Schema(
		description = "The files of each application, by its name") @Nullable Map<String, FilesBody> applications,
		@Schema(description = "Shared files that are added to those of each application",
				example = "{\"application.yml\": \"ride.price: 2.50\"}") @Nullable Map<String, String> shared) {

	Map<String, FilesBody> requireApplications() {
		if (this.applications == null || this.applications.containsValue(null)) {
			throw new InvalidRequestException("applications",
					"applications needs the files of each application, by its name.");
		}
		return this.applications;
	}

	FilesBody withSharedFiles(FilesBody own) {
		Map<String, String> files = new HashMap<>(Objects.requireNonNullElse(this.shared, Map.of()));
		files.putAll(Objects.requireNonNullElse(own.files(), Map.of()));
		return new FilesBody(files, own.prune(), own.profiles());
	}

}
