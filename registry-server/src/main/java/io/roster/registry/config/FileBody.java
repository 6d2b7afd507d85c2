package io.roster.registry.config;

import io.roster.http.problem.InvalidRequestException;
import io.roster.http.problem.ProblemException;
import io.roster.registry.config.file.ConfigFile;
import io.roster.registry.config.file.FileFormat;
import io.roster.registry.config.file.PropertiesMistakes;
import io.roster.registry.config.file.YamlDuplicates;
import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to compare a file with the stored values.
 */
@Schema(name = "ConfigurationFile", description = "A YAML or properties file.")
record FileBody(@Schema(description = "The file.", example = "ride.price: 2.75") @Nullable String text,
		@Schema(description = "YAML or PROPERTIES. By default detected.") @Nullable FileFormat format) {

	/**
	 * Parses the text as a configuration file, rejecting a missing or invalid text.
	 * @param unique whether to reject a YAML document with two values for a property
	 * @param checkProperties whether to reject the {@link PropertiesMistakes}
	 */
	ConfigFile read(boolean unique, boolean checkProperties) {
		if (this.text == null) {
			throw new InvalidRequestException("text", "text is missing: the content of a YAML or properties file.");
		}
		FileFormat actualFormat = this.format;
		if (checkProperties && actualFormat == null) {
			actualFormat = FileFormat.detectWithEscapes(this.text);
		}
		if (checkProperties && actualFormat == FileFormat.PROPERTIES) {
			PropertiesMistakes.find(this.text).ifPresent(FileBody::reject);
		}
		if (unique) {
			YamlDuplicates.reject(this.text, actualFormat);
		}
		return ConfigFile.read(this.text, actualFormat);
	}

	private static void reject(PropertiesMistakes.Mistake mistake) {
		ProblemException problem = Problem.INVALID_REQUEST.exception(mistake.reason()).with("field", "text");
		mistake.members().forEach(problem::with);
		throw problem;
	}

}
