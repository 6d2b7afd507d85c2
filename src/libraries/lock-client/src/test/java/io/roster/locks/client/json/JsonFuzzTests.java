package io.roster.locks.client.json;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** The client rejects a text, or reads the same value as Jackson. */
class JsonFuzzTests {

	private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
		.maxNestingDepth(Integer.MAX_VALUE)
		.maxNumberLength(Integer.MAX_VALUE)
		.build();

	private static final JsonMapper JACKSON = new JsonMapper(
			JsonFactory.builder().streamReadConstraints(LIMITS).build());

	static Stream<byte[]> seeds() {
		return Stream
			.of("", "[{\"id\":1,\"body\":{\"token\":9223372036854775807}}]", " [ true, false, null, -0.5E+3, {} ] ",
					"\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u00e9\\uD800\"", "{\"a\":1,\"a\":2}", "{\"\\uD800l\":1}", "[01]",
					"{\"a\":1,}")
			.map((text) -> text.getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void isReadOrRejected(byte[] data) {
		String text = new String(data, StandardCharsets.UTF_8);
		Object value;
		try {
			value = JsonReader.read(text);
		}
		catch (IllegalArgumentException ex) {
			assertThat(ex).hasMessageStartingWith("this is not JSON");
			return;
		}
		JsonNode expected;
		try {
			expected = JACKSON.readTree(text);
		}
		catch (StreamReadException ex) {
			// RFC 8259, section 8.2, allows a lone surrogate. Jackson rejects it in a
			// name.
			assertThat(ex).hasMessageContaining("surrogate");
			return;
		}
		assertThat(JACKSON.readTree(JsonWriter.write(value))).isEqualTo(expected);
	}

}
