package io.roster.registry.shared;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

class ConsulTagsTests {

	@Test
	void tagsSurviveTheWayThroughTheMetadata() {
		for (List<String> tags : List.of(List.of("a"), List.of("a", "b c"), List.of("a,b"), List.of("[x"),
				List.of("", "a"), List.of(" a "), List.of("Host(`a`, `b`)", "c"))) {
			String text = ConsulTags.write(tags);
			assertThat(ConsulTags.read(Map.of(ConsulTags.KEY, text))).as(text).isEqualTo(tags);
		}
		assertThat(ConsulTags.write(List.of("v1", "blue"))).isEqualTo("v1,blue");
		assertThat(ConsulTags.read(Map.of())).isEmpty();
	}

	@Test
	@Timeout(5)
	void manySpacesTakeNoLongerThanOtherText() {
		assertThat(ConsulTags.read(Map.of(ConsulTags.KEY, "a" + " ".repeat(95_000) + "b, c"))).hasSize(2);
	}

}
