package io.roster.http.config;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ConfigurationFileTests {

	@ParameterizedTest
	@ValueSource(strings = { "application.yml", "application-default.yaml", "imported.yml" })
	void invalidUtf8FailsTheStartAndNamesTheFile(String name, @TempDir Path folder, CapturedOutput output)
			throws IOException {
		Files.writeString(folder.resolve("application.properties"), "spring.config.import=optional:imported.yml");
		Path file = Files.writeString(folder.resolve(name), "# Büro\ncity: Bonn", Charset.forName("windows-1252"));
		assertThatRuntimeException().isThrownBy(() -> readCity(folder));
		assertThat(output).contains(file + " is not valid UTF-8", "Save the file as UTF-8");
	}

	@ParameterizedTest
	@CsvSource({ "application.yml,UTF-8", "application.yml,UTF-16", "application.properties,windows-1252" })
	void encodingsThatSpringBootSupportsAreRead(String name, Charset charset, @TempDir Path folder) throws IOException {
		Files.writeString(folder.resolve(name), "# Büro\ncity: Köln", charset);
		assertThat(readCity(folder)).isEqualTo("Köln");
	}

	@Test
	void propertiesOverrideYaml(@TempDir Path folder) throws IOException {
		Files.writeString(folder.resolve("application.yml"), "city: Bonn");
		Files.writeString(folder.resolve("application.properties"), "city=Ulm");
		assertThat(readCity(folder)).isEqualTo("Ulm");
	}

	private static String readCity(Path folder) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Object.class)
			.web(WebApplicationType.NONE)
			.run("--spring.config.location=" + folder + "/")) {
			return context.getEnvironment().getRequiredProperty("city");
		}
	}

}
