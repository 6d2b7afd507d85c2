package io.roster.registry.shared.secrets;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class MetadataAccessTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			user.password | hunter                   | ******                   |
			queue         | amqp://ann:hunter@mq     | amqp://ann:******@mq     |
			tags          | v1,token=hunter,blue     | v1,token=******,blue     | v1,blue
			tags          | ["a,b","token=hun,ter"]  | ["a,b","token=******"]   | ["a,b"]
			tags          | token=hunter             | token=******             |
			""")
	void masksOrDropsASecret(String key, String value, String masked, @Nullable String rest) {
		Map<String, String> metadata = Map.of(key, value);
		Map<String, String> dropped = (rest != null) ? Map.of(key, rest) : Map.of();
		assertThat(MetadataAccess.REAL.show(metadata)).isSameAs(metadata);
		assertThat(MetadataAccess.MASKED.show(metadata)).isEqualTo(Map.of(key, masked));
		assertThat(MetadataAccess.withoutSecrets(metadata)).isEqualTo(dropped);
		assertThat(MetadataAccess.withoutMasks(Map.of(key, masked))).isEqualTo(dropped);
		assertThat(MetadataAccess.withoutMasks(metadata)).isSameAs(metadata);
	}

	@Test
	void doesNotCopyMetadataWithoutSecrets() {
		Map<String, String> metadata = Map.of("zone", "a", "tags", "v1, color=blue", "rating", "******");
		assertThat(MetadataAccess.MASKED.show(metadata)).isSameAs(metadata);
		assertThat(MetadataAccess.withoutSecrets(metadata)).isSameAs(metadata);
		assertThat(MetadataAccess.withoutMasks(metadata)).isSameAs(metadata);
	}

}
