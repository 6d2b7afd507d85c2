package io.roster.config.spring.beans;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

@NullMarked
class CopiedPropertiesTests {

	@Test
	void aChangeOfOneEntryKeepsEntriesWithoutAValue() {
		Plans bean = new Plans(10);
		CopiedProperties.transfer(bean, new Plans(20), ConfigurationPropertyName.of("limits.free"), 0, () -> "1");
		assertThat(bean.getLimits()).containsExactly(entry("unlimited", null), entry("free", 20));
	}

	static class Plans {

		private final Map<String, @Nullable Integer> limits = new LinkedHashMap<>();

		Plans(int free) {
			this.limits.put("unlimited", null);
			this.limits.put("free", free);
		}

		public Map<String, @Nullable Integer> getLimits() {
			return this.limits;
		}

	}

}
