package io.roster.registry.instances.imports;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.roster.http.client.EventStreamParser;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the parser for the event streams of other servers with arbitrary bytes. */
class EventStreamParserFuzzTests {

	private static final int MAX_LINE_BYTES = 64;

	static Stream<byte[]> seeds() {
		return Stream.of("", "data:\n", "event: a\r\ndata: Zürich\r\n\r\n:\n", "data:" + "ü".repeat(100) + "\ndata")
			.map((text) -> text.getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void eventsDoNotDependOnTheSizeOfTheChunks(byte[] data) {
		assertThat(parse(data, 1)).isEqualTo(parse(data, data.length));
	}

	private static List<List<String>> parse(byte[] data, int chunkSize) {
		List<List<String>> events = new ArrayList<>();
		EventStreamParser parser = new EventStreamParser((name, text) -> events.add(List.of(name, text)));
		for (int start = 0; start < data.length; start += chunkSize) {
			parser.parseChunk(Arrays.copyOfRange(data, start, start + chunkSize), MAX_LINE_BYTES);
		}
		return events;
	}

}
