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
	 */
	ConfigFile read() {
		return ConfigFile.read(requireText(), this.format);
	}

	/**
	 * Rejects {@link YamlDuplicates} or {@link PropertiesMistakes}, and returns this file
	 * with its format.
	 */
	FileBody checked() {
		String content = requireText();
		FileFormat actualFormat = (this.format != null) ? this.format : FileFormat.detectWithEscapes(content);
		if (actualFormat == FileFormat.YAML) {
			YamlDuplicates.reject(content);
			return new FileBody(content, actualFormat);
		}
		PropertiesMistakes.find(content).ifPresent(FileBody::reject);
		// Without a final line break, Spring Boot puts a last name without a value into
		// the next line.
		return new FileBody(content + "\n", actualFormat);
	}

	private String requireText() {
		if (this.text == null) {
			throw new InvalidRequestException("text", "text is missing: the content of a YAML or properties file.");
		}
		return this.text;
	}

	private static void reject(PropertiesMistakes.Mistake mistake) {
		ProblemException problem = Problem.INVALID_REQUEST.exception(mistake.reason()).with("field", "text");
		mistake.members().forEach(problem::with);
		throw problem;
	}

}
