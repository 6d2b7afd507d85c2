package io.roster.acceptance.chart;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.roster.http.openapi.ReleasedLines;
import org.jspecify.annotations.Nullable;

import static io.roster.acceptance.chart.Manifests.at;
import static io.roster.acceptance.chart.Manifests.list;
import static io.roster.acceptance.chart.Manifests.map;
import static io.roster.acceptance.chart.Manifests.text;

/**
 * What an upgrade of the chart must not change: the fields that Kubernetes never updates,
 * and the names and ports that others call.
 */
public final class ChartLines {

	/** Kubernetes rejects a change of every other field. */
	private static final Set<String> UPDATED_IN_STATEFUL_SETS = Set.of("replicas", "ordinals", "template",
			"updateStrategy", "persistentVolumeClaimRetentionPolicy", "minReadySeconds", "revisionHistoryLimit");

	private static final Set<String> NAMED_BY_OTHERS = Set.of("StatefulSet", "Deployment", "Service", "Secret");

	private ChartLines() {
	}

	/**
	 * Renders a chart with everything in it, and writes the lines.
	 * @param chart the folder of the chart
	 * @param values the file with the values
	 * @return the lines, sorted
	 */
	public static SortedSet<String> of(Path chart, Path values) {
		return of(Manifests.withFile(chart, values, ChartTests.EVERYTHING));
	}

	/**
	 * The same with mutual TLS, observers and sign-in.
	 * @param chart the folder of the chart
	 * @param values the file with the values
	 * @return the lines, sorted
	 */
	public static SortedSet<String> withTls(Path chart, Path values) {
		Map<String, Object> all = new TreeMap<>(ChartTests.BY_CERTIFICATE);
		all.putAll(ChartTests.SIGN_IN);
		return of(Manifests.withFile(chart, values, all));
	}

	private static SortedSet<String> of(Manifests manifests) {
		SortedSet<String> lines = new TreeSet<>();
		manifests.all()
			.filter((object) -> NAMED_BY_OTHERS.contains(text(object, "kind")))
			.forEach((object) -> lines.add(name(object)));
		manifests.all("StatefulSet").forEach((set) -> {
			Map<String, Object> fixed = new TreeMap<>(map(set, "spec"));
			fixed.keySet().removeAll(UPDATED_IN_STATEFUL_SETS);
			lines.add(name(set) + ReleasedLines.OF + sorted(fixed));
		});
		manifests.all("Deployment")
			.forEach((deployment) -> lines.add(
					name(deployment) + ReleasedLines.OF + "selector is " + sorted(at(deployment, "spec", "selector"))));
		manifests.all("Service").forEach((service) -> {
			lines.add(name(service) + ReleasedLines.OF + "clusterIP is " + text(service, "spec", "clusterIP"));
			list(service, "spec", "ports").forEach((port) -> lines
				.add(name(service) + ReleasedLines.OF + "port " + text(port, "name") + " is " + text(port, "port")));
		});
		manifests.all("Secret")
			.forEach((secret) -> map(secret, secret.containsKey("stringData") ? "stringData" : "data").keySet()
				.forEach((key) -> lines.add(name(secret) + ReleasedLines.OF + "has " + key)));
		return lines;
	}

	private static String name(Map<String, Object> object) {
		return object.get("kind") + " " + text(object, "metadata", "name");
	}

	private static String sorted(@Nullable Object value) {
		if (value instanceof Map<?, ?> map) {
			return map.entrySet()
				.stream()
				.map((entry) -> entry.getKey() + "=" + sorted(entry.getValue()))
				.sorted()
				.collect(Collectors.joining(", ", "{", "}"));
		}
		if (value instanceof Iterable<?> list) {
			StringBuilder text = new StringBuilder("[");
			list.forEach((each) -> text.append(sorted(each)).append(';'));
			return text.append(']').toString();
		}
		return String.valueOf(value);
	}

}
