package io.roster.registry.config.file;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.roster.http.problem.InvalidRequestException;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any text is rejected, or has values. */
class ConfigFileFuzzTests {

	static Stream<byte[]> seeds() {
		return Stream
			.of("", "a:\n  - b: &c {d: 1}\n  - *c\n---\nspring.config.activate.on-profile: [x]\n[0]: ~",
					"a[]=1,2\n#---\nb=\\u00e9\\\n c", "? [a]\n: !!set {b}")
			.map((text) -> text.getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void isRejectedOrHasValues(byte[] data) {
		String text = new String(data, StandardCharsets.UTF_8);
		try {
			PropertiesMistakes.find(text);
			YamlDuplicates.reject(text);
			ConfigFile.read(text, null)
				.profiles()
				.values()
				.forEach((values) -> assertThat(values.values()).doesNotContainNull());
		}
		catch (InvalidRequestException ex) {
			assertThat(ex.field()).isEqualTo("text");
		}
	}

}
