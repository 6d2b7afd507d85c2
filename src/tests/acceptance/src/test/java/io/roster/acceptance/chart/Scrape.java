package io.roster.acceptance.chart;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;

/**
 * The samples of one moment, with the labels that the chart's ServiceMonitors add.
 *
 * @param samples the value of each series
 */
record Scrape(Map<String, Double> samples) {

	private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(?:\\{(.*)\\})? (\\S+)$");

	private static final String TARGET = "namespace=\"team\",app_kubernetes_io_instance=\"roster\","
			+ "app_kubernetes_io_name=\"%1$s\",service=\"%1$s\",pod=\"%1$s-%2$d\"";

	/** Scrapes a process. A process that does not answer has only the series "up". */
	static Scrape of(RunningApplication application) {
		Http.Answer answer = Http.get(application.uri("/actuator/prometheus"));
		return ofPod(application.name(), 0, answer.is(200) ? "up 1\n" + answer.body() : "up 0");
	}

	/** Parses the metrics of a pod, in Prometheus' text format. */
	static Scrape ofPod(String component, int ordinal, String text) {
		Map<String, Double> samples = new TreeMap<>();
		Matcher sample = SAMPLE.matcher(text);
		while (sample.find()) {
			String labels = TARGET.formatted(component, ordinal);
			if (sample.group(2) != null) {
				labels += "," + sample.group(2).replaceAll("\\b(namespace|service|pod)=\"", "exported_$0");
			}
			samples.put(sample.group(1) + "{" + labels + "}",
					Double.valueOf(sample.group(3).replace("Inf", "Infinity")));
		}
		return new Scrape(samples);
	}

	/** Returns the series of both scrapes. The values of the other scrape win. */
	Scrape and(Scrape other) {
		Map<String, Double> both = new TreeMap<>(this.samples);
		both.putAll(other.samples);
		return new Scrape(both);
	}

	/** Returns the sum of all series of a metric. */
	double sum(String metric) {
		return this.samples.keySet()
			.stream()
			.filter((series) -> metricOf(series).equals(metric))
			.mapToDouble(this.samples::get)
			.sum();
	}

	static String metricOf(String series) {
		return series.substring(0, series.indexOf('{'));
	}

}
