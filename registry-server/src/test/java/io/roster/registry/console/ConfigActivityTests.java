package io.roster.registry.console;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.roster.registry.config.ConfigChange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ConfigActivityTests {

	private static final Instant NOW = Instant.parse("2026-01-02T12:00:00Z");

	private final List<ConfigChange> stored = new ArrayList<>();

	private final Set<String> read = new HashSet<>();

	private final ConfigActivity activity = new ConfigActivity((since, isWanted) -> {
		List<ConfigChange> found = this.stored.stream().filter((each) -> isWanted.test(each.application())).toList();
		found.forEach((each) -> this.read.add(each.application()));
		return found;
	}, Clock.fixed(NOW, ZoneOffset.UTC));

	@ParameterizedTest
	@CsvSource({ "1, 602", "7200, 500" })
	void onlyTheChangedApplicationIsReadAndTheLinesAreThoseOfAFreshStart(int secondsAgo, int expectedLines) {
		for (int i = 0; i < 600; i++) {
			write("app" + i % 20, "key" + i, NOW.minusSeconds(secondsAgo + i));
		}
		List<Activity> before = this.activity.update(List.of());
		this.read.clear();
		write("app3", "key3", NOW.minusMillis(1));
		write("app3", "new", NOW);
		List<Activity> after = this.activity.update(before);
		assertThat(this.read).containsExactly("app3");
		assertThat(ActivityDelta.between(before, after).changed()).hasSize(2);
		assertThat(after).hasSize(expectedLines).isEqualTo(this.activity.update(List.of()));
	}

	private void write(String application, String key, Instant at) {
		this.stored.add(new ConfigChange(application, key, null, "value", "ada", null, at));
		this.activity.markChanged(application);
	}

}
