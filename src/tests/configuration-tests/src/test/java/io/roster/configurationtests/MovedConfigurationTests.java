package io.roster.configurationtests;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import io.roster.ensemble.LocalEnsemble;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Moves the values of an application from a file to Roster, and then changes them. The
 * start with the file shows what the stored values must do. A restart shows what the
 * pushed values must do.
 */
@ExtendWith(SoftAssertionsExtension.class)
class MovedConfigurationTests {

	@TempDir
	static Path folder;

	private static LocalEnsemble ensemble;

	private static Registry registry;

	private static Upstream upstream;

	@InjectSoftAssertions
	private SoftAssertions softly = new SoftAssertions();

	@BeforeAll
	static void startServers() throws IOException {
		ensemble = LocalEnsemble.start(1);
		upstream = new Upstream();
		registry = new Registry(ensemble.connectString(), folder);
	}

	@AfterAll
	static void stopServers() {
		registry.close();
		upstream.close();
		ensemble.close();
	}

	@Test
	void webMvcApplicationBehavesAsReported() throws IOException {
		compare("webmvc", Pushes.webMvc());
	}

	@Test
	@Tag("variant")
	void webFluxApplicationBehavesAsReported() throws IOException {
		compare("webflux", Pushes.webFlux());
	}

	private void compare(String name, List<Push> pushes) throws IOException {
		String yaml = values("common") + "---\n" + values(name);
		Path file = Files.writeString(folder.resolve(name + ".yml"), yaml);
		Map<String, String> bound;
		Map<String, String> before;
		try (Instance instance = start(name, file.toUri().toString())) {
			before = observe(instance, pushes);
			bound = instance.boundProperties();
			assertThat(bound).containsEntry("address.city", "Tromsø");
		}

		registry.importFile(name, yaml);
		Map<String, String> states = new TreeMap<>();
		Map<String, String> after;
		try (Instance instance = start(name, "zookeeper:")) {
			this.softly.assertThat(registry.awaitStates(name))
				.as("The states at the start")
				.doesNotContainValue("REFUSED");
			assertSameEntries(observe(instance, pushes), before);
			assertSameEntries(instance.boundProperties(), bound);
			for (Push push : pushes) {
				states.put(push.key(), push(name, instance, push));
			}
			// Observing last also finds a value that a later push has put into effect.
			after = observe(instance, pushes);
		}

		try (Instance instance = start(name, "zookeeper:")) {
			this.softly.assertThat(registry.awaitStates(name))
				.as("The states at the start")
				.doesNotContainValue("REFUSED");
			for (Push push : pushes) {
				String key = push.key();
				new Outcome(key, states.get(key), before.get(key), after.get(key), push.observe(instance))
					.verify(this.softly, push.hasEffect());
				if (push.promised() != null) {
					this.softly.assertThat(states.get(key)).as(key).isEqualTo(push.promised());
				}
			}
		}
	}

	/**
	 * Returns the reported state. A value that is in use must act without a further push.
	 */
	private static String push(String name, Instance instance, Push push) {
		String before = push.observe(instance);
		String state = registry.push(name, push.key(), push.value());
		if (state.equals("IN_USE") && push.hasEffect()) {
			await(push.key() + " is in use, and has an effect").pollDelay(Duration.ZERO)
				.atMost(Duration.ofSeconds(30))
				.until(() -> !push.observe(instance).equals(before));
		}
		return state;
	}

	private static Instance start(String name, String source) {
		return new Instance("--spring.application.name=" + name, "--spring.profiles.active=" + name,
				"--spring.config.import=" + source,
				"--spring.cloud.zookeeper.config.enabled=" + source.equals("zookeeper:"),
				"--spring.cloud.zookeeper.connect-string=" + ensemble.connectString(), "--upstream=" + upstream.url());
	}

	private static String values(String name) throws IOException {
		return new ClassPathResource("values/" + name + ".yml").getContentAsString(StandardCharsets.UTF_8);
	}

	private static Map<String, String> observe(Instance instance, List<Push> pushes) {
		Map<String, String> observations = new TreeMap<>();
		for (Push push : pushes) {
			observations.put(push.key(), push.observe(instance));
		}
		return observations;
	}

	/** Fails with only the entries that differ, because there are many hundreds. */
	private void assertSameEntries(Map<String, String> withRoster, Map<String, String> withFile) {
		Map<String, String> onlyWithRoster = new TreeMap<>(withRoster);
		onlyWithRoster.entrySet().removeAll(withFile.entrySet());
		Map<String, String> onlyWithFile = new TreeMap<>(withFile);
		onlyWithFile.entrySet().removeAll(withRoster.entrySet());
		this.softly.assertThat(onlyWithRoster).isEqualTo(onlyWithFile);
	}

	/**
	 * The reported state of a push, and what its probe saw before it, after it, and after
	 * a restart.
	 */
	private record Outcome(String key, @Nullable String state, @Nullable String before, @Nullable String after,
			String restarted) {

		void verify(SoftAssertions softly, boolean hasEffect) {
			boolean unchanged = Objects.equals(this.after, this.before);
			boolean applied = this.restarted.equals(this.after);
			boolean stateIsTrue = switch (String.valueOf(this.state)) {
				case "IN_USE" -> hasEffect ? applied && !unchanged : unchanged && !applied;
				case "RESTART" -> unchanged && !applied;
				case "UNREAD" -> unchanged && applied;
				// If both were true, the probe could not see the effect of the value.
				case "UNKNOWN" -> unchanged != applied;
				default -> false;
			};
			softly.assertThat(stateIsTrue)
				.withFailMessage("The report does not match the behaviour: %s", this)
				.isTrue();
		}

	}

}
