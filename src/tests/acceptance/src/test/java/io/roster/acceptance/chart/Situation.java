package io.roster.acceptance.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.yaml.snakeyaml.Yaml;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Stretches scrapes over time, and runs the chart's alerts on these series with
 * {@code promtool test rules}. The first scrape lasts until the situation begins.
 */
final class Situation {

	/** The interval of the chart's ServiceMonitors. */
	private static final Duration INTERVAL = Duration.ofSeconds(15);

	/** As in a real Prometheus, rules also run between two scrapes. */
	private static final String EVALUATION_INTERVAL = "10s";

	private static final Duration BEGIN = Duration.ofMinutes(30);

	/** Longer than any rule needs to fire. */
	private static final Duration LENGTH = Duration.ofMinutes(70);

	private static final int STEPS = (int) LENGTH.dividedBy(INTERVAL) + 1;

	private final Scrape before;

	/** What each scrape finds, from the beginning of the situation. */
	private final List<Scrape> scrapes;

	private final Duration period;

	private Situation(Scrape before, List<Scrape> scrapes, Duration period) {
		this.before = before;
		this.scrapes = scrapes;
		this.period = period;
	}

	/**
	 * Creates a situation in which all series change once, and then keep their values.
	 */
	static Situation once(Scrape before, Scrape during) {
		return every(LENGTH.plus(INTERVAL), before, during);
	}

	/** Creates a situation in which the counters grow again in each period. */
	static Situation every(Duration period, Scrape before, Scrape during) {
		return new Situation(before, Collections.nCopies(STEPS, during), period);
	}

	/** Creates a situation that goes through phases once, and then is as before. */
	static Situation passing(Scrape before, Phase... phases) {
		return of(before, Stream.concat(Stream.of(phases), Stream.of(new Phase(LENGTH.plus(INTERVAL), before))));
	}

	/** Creates a situation that goes through phases again and again. */
	static Situation flapping(Scrape before, Phase... phases) {
		return of(before, Collections.nCopies(STEPS, List.of(phases)).stream().flatMap(List::stream));
	}

	private static Situation of(Scrape before, Stream<Phase> phases) {
		List<Scrape> scrapes = phases
			.flatMap((phase) -> Collections.nCopies((int) phase.length().dividedBy(INTERVAL), phase.scrape()).stream())
			.limit(STEPS)
			.toList();
		return new Situation(before, scrapes, LENGTH.plus(INTERVAL));
	}

	/** Asserts that an alert is silent before the situation, and fires after a time. */
	void assertFires(String alert, Duration after) throws IOException, InterruptedException {
		String firing = "group(ALERTS{alertstate='firing', alertname='%s'})".formatted(alert);
		run(List.of(expect(firing, BEGIN.minus(INTERVAL), List.of()),
				expect(firing, BEGIN.plus(after), List.of(Map.of("labels", "{}", "value", 1)))));
	}

	/** Asserts that, at each moment of a span, an alert whose name matches fires. */
	void assertFiresThroughout(String alerts, Duration from, Duration to) throws IOException, InterruptedException {
		run(List.of(expectNever("absent(%s)".formatted(firing(alerts)), from, to)));
	}

	/** Asserts that no alert whose name matches fires from a time on. */
	void assertNoneFires(String alerts, Duration from) throws IOException, InterruptedException {
		run(List.of(expectNever(firing(alerts), from, LENGTH)));
	}

	private static String firing(String alerts) {
		return "ALERTS{alertstate='firing', alertname=~'%s'}".formatted(alerts);
	}

	private static Map<String, ?> expectNever(String expression, Duration from, Duration to) {
		return expect(
				"count_over_time((%s)[%ds:%s])".formatted(expression, to.minus(from).toSeconds(), EVALUATION_INTERVAL),
				BEGIN.plus(to), List.of());
	}

	/** Asserts that no alert is pending or firing at any time. */
	void assertAllSilent() throws IOException, InterruptedException {
		assertSilent(".+");
	}

	/** Asserts that no alert whose name matches is pending or firing at any time. */
	void assertSilent(String alerts) throws IOException, InterruptedException {
		run(List
			.of(expect("max_over_time(ALERTS{alertname=~'%s'}[1d])".formatted(alerts), BEGIN.plus(LENGTH), List.of())));
	}

	private static Map<String, ?> expect(String expression, Duration time, List<?> samples) {
		return Map.of("expr", expression, "eval_time", time.toSeconds() + "s", "exp_samples", samples);
	}

	private void run(List<?> expectations) throws IOException, InterruptedException {
		Manifests manifests = Manifests.rendered("roster", "1.33", ChartTests.ENCRYPTED);
		String rules = new Yaml().dump(manifests.object("PrometheusRule", "roster-alerts").get("spec"));
		String interval = INTERVAL.toSeconds() + "s";
		Map<String, ?> test = Map.of("interval", interval, "input_series", seriesFor(rules), "promql_expr_test",
				expectations);
		Path folder = Files.createTempDirectory(Path.of("target"), "alerts");
		Files.writeString(folder.resolve("rules.yaml"), rules);
		Files.writeString(folder.resolve("test.yaml"), new Yaml().dump(Map.of("rule_files", List.of("rules.yaml"),
				"evaluation_interval", EVALUATION_INTERVAL, "tests", List.of(test))));
		Path log = folder.resolve("promtool.log");
		Process promtool = new ProcessBuilder("promtool", "test", "rules", "test.yaml").directory(folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			assertThat(promtool.waitFor(2, TimeUnit.MINUTES)).as("promtool has ended").isTrue();
			assertThat(promtool.exitValue()).as("%s: %s", folder, Files.readString(log)).isZero();
		}
		finally {
			promtool.destroyForcibly();
		}
	}

	private List<Map<String, String>> seriesFor(String rules) {
		List<Map<String, String>> input = new ArrayList<>();
		for (String series : this.scrapes.stream().distinct().reduce(this.before, Scrape::and).samples().keySet()) {
			if (rules.contains(Scrape.metricOf(series))) {
				input.add(Map.of("series", series, "values", valuesBefore(series) + " " + valuesDuring(series)));
			}
		}
		return input;
	}

	private String valuesBefore(String series) {
		Double value = this.before.samples().get(series);
		String sample = (value != null) ? value + " " : "_ ";
		return sample.repeat((int) BEGIN.dividedBy(INTERVAL)).strip();
	}

	private String valuesDuring(String series) {
		boolean counter = Scrape.metricOf(series).matches(".*_(total|count|sum|bucket)");
		StringJoiner values = new StringJoiner(" ");
		for (int step = 0; step < STEPS; step++) {
			Double value = this.scrapes.get(step).samples().get(series);
			if (value == null) {
				values.add("stale");
				continue;
			}
			double growth = counter ? value - this.before.samples().getOrDefault(series, 0.0) : 0;
			long repetitions = INTERVAL.multipliedBy(step).dividedBy(this.period);
			values.add(String.valueOf(value + growth * repetitions));
		}
		return values.toString();
	}

	/** A time in which each scrape finds the same. */
	record Phase(Duration length, Scrape scrape) {
	}

}
