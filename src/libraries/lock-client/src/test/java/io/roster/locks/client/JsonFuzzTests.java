package io.roster.locks.client;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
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
					"[-0,1e999]", "{\"a\":1,}")
			.map((text) -> text.getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void isReadOrRejected(byte[] data) {
		String text = new String(data, StandardCharsets.UTF_8);
		Json value;
		try {
			value = Json.read(text);
		}
		catch (IllegalArgumentException ex) {
			assertThat(ex).hasMessageStartingWith("this is not JSON");
			return;
		}
		if (text.isBlank()) {
			assertThat(value.isMissing()).isTrue();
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
		assertSameValue(value, expected);
	}

	private static void assertSameValue(Json actual, JsonNode expected) {
		if (expected.isObject()) {
			assertThat((Map<?, ?>) actual.value()).hasSize(expected.size());
			expected.forEachEntry((name, field) -> assertSameValue(actual.field(name), field));
		}
		else if (expected.isArray()) {
			List<Json> elements = actual.elements();
			assertThat(elements).hasSize(expected.size());
			for (int i = 0; i < elements.size(); i++) {
				assertSameValue(elements.get(i), expected.get(i));
			}
		}
		else if (expected.isNumber()) {
			assertThat(actual.number()).isEqualTo(expected.numberValue().longValue());
		}
		else {
			assertThat(JACKSON.readTree(actual.toString())).isEqualTo(expected);
		}
	}

}
