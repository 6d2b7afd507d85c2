package io.roster.registry.instances.findings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

import io.roster.registry.shared.findings.Level;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The two properties of the rule for replacements, with random deployments. A failure
 * names its seed and its steps.
 */
class ReplacementsTests {

	private static final int SEEDS = Integer.getInteger("replacements.seeds", 1000);

	@Test
	void noWarningRemainsAfterADeploymentInAnyOrder() {
		for (int seed = 0; seed < SEEDS; seed++) {
			Story story = new Story(seed);
			for (int i = 0; i < 4; i++) {
				story.deploy();
				assertThat(story.warns()).as("%s", story).isFalse();
				story.pause(11);
				assertThat(story.warns()).as("%s", story).isFalse();
			}
		}
	}

	@Test
	void aLossOfAThirdWarnsEvenIfTheOthersAreDeployed() {
		for (int seed = 0; seed < SEEDS; seed++) {
			Story story = new Story(seed);
			for (int i = 0; i < seed % 4; i++) {
				story.deploy();
				story.pause(11);
			}
			story.loseAThird();
			assertThat(story.warns()).as("%s", story).isTrue();
			story.pass(story.random.nextInt(2700));
			if (!story.running.isEmpty()) {
				story.pass(11);
				story.deploy();
			}
			assertThat(story.warns()).as("%s", story).isTrue();
		}
	}

	private static final class Story {

		/**
		 * A deployment may end an instance up to two minutes after starting its
		 * successor.
		 */
		private static final int OVERLAP = 115;

		private final SimulatedService service = new SimulatedService();

		private final List<String> running = new ArrayList<>();

		private final List<String> log = new ArrayList<>();

		private final Random random;

		/** A killed instance with a health check stays registered. Any other expires. */
		private final String kill;

		private int lastId;

		Story(int seed) {
			this.random = new Random(new Random(seed).nextLong());
			this.log.add("seed " + seed);
			this.kill = this.random.nextBoolean() ? "kill" : "die";
			for (int i = this.random.nextInt(6); i >= 0; i--) {
				perform("join", newInstance());
				pass(this.random.nextInt(2));
			}
			pause(11);
		}

		/**
		 * Replaces some or all instances. Each is stopped or killed, before or after its
		 * successor joins.
		 */
		void deploy() {
			int length = List.of(1, 60, 600).get(this.random.nextInt(3));
			List<Step> steps = new ArrayList<>();
			for (String old : takeAtLeast(1)) {
				int join = OVERLAP + this.random.nextInt(length);
				String successor = newInstance();
				steps.add(new Step(join, "join", successor));
				int end = join + this.random.nextInt(-OVERLAP, OVERLAP);
				steps.add(new Step(end, this.random.nextBoolean() ? this.kill : "stop", old));
			}
			steps.sort(Comparator.comparingInt(Step::second));
			int second = steps.get(0).second();
			for (Step step : steps) {
				pass(step.second() - second);
				second = step.second();
				perform(step.verb(), step.id());
			}
		}

		void loseAThird() {
			takeAtLeast((this.running.size() + 2) / 3).forEach((id) -> perform(this.kill, id));
		}

		/** Lets seconds, minutes or hours pass, so that the events may be forgotten. */
		void pause(int atLeast) {
			pass(atLeast + this.random.nextInt(List.of(10, 300, 7200).get(this.random.nextInt(3))));
		}

		void pass(int seconds) {
			this.log.add(seconds + "s");
			this.service.pass(Duration.ofSeconds(seconds));
		}

		boolean warns() {
			ServiceFinding finding = this.service.find();
			return finding != null && finding.level() != Level.NOTICE;
		}

		private List<String> takeAtLeast(int count) {
			Collections.shuffle(this.running, this.random);
			List<String> chosen = this.running.subList(0, this.random.nextInt(count, this.running.size() + 1));
			List<String> taken = List.copyOf(chosen);
			chosen.clear();
			return taken;
		}

		private String newInstance() {
			String id = "i" + this.lastId++;
			this.running.add(id);
			return id;
		}

		private void perform(String verb, String id) {
			this.log.add(verb + " " + id);
			this.service.perform(verb, id);
		}

		@Override
		public String toString() {
			return String.join(", ", this.log);
		}

	}

	private record Step(int second, String verb, String id) {
	}

}
