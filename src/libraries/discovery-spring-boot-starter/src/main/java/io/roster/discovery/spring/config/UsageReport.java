package io.roster.discovery.spring.config;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.roster.discovery.lane.Lanes;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.json.JsonWriter;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/** What an instance tells registry-server about its values. znodes.md has the format. */
record UsageReport(ImportedConfig config, BeanUses uses) {

	/** One wrong type may concern a long list. */
	private static final int MOST = 100;

	private static final int MOST_HINTS = 20;

	/** Spring reads many of these without a bean. */
	private static final Pattern FRAMEWORK = Pattern.compile("(spring|logging|management|info)\\..*");

	String toJson() {
		Map<ValueAddress, String> refused = this.config.refused();
		Map<ValueAddress, Map<String, String>> notes = new LinkedHashMap<>();
		this.uses.behind()
			.forEach((key, user) -> notes.put(key, entry(key, "restart", user + " reads it only at the start")));
		this.config.stored()
			.lost()
			.forEach(
					(key) -> notes.put(key, entry(key, "restart", "ZooKeeper has lost it, and the instance keeps it")));
		List<Change> inUse = this.config.inUse();
		inUse.forEach((value) -> overriding(value.key())
			.ifPresent((source) -> notes.put(value.key(), entry(value.key(), "overridden", source + " has priority"))));
		boolean truncated = refused.size() > MOST || notes.size() > MOST;
		inUse.stream()
			.filter((value) -> Collections.disjoint(this.config.asked, value.names()))
			.map(Change::key)
			.filter((key) -> !FRAMEWORK.matcher(key.property()).matches())
			.limit(MOST_HINTS)
			.forEach((key) -> notes.putIfAbsent(key,
					entry(key, "unread", "no bean is known to read it" + nearest(key))));
		Map<String, Object> report = new LinkedHashMap<>();
		report.put("application",
				Lanes.registeredName(this.config.environment.getProperty("spring.application.name", "application"),
						Lanes.parse(this.config.environment.getProperty("roster.lane", ""))));
		report.put("instance", instance(this.config.environment));
		report.put("revision", Long.toString(this.config.stored().revision()));
		report.put("contexts", this.config.values.contexts());
		report.put("refused",
				refused.entrySet().stream().limit(MOST).map((each) -> entry(each.getKey(), each.getValue())).toList());
		report.put("notes", notes.values().stream().limit(MOST).toList());
		report.put("publicReasons", true);
		report.put("truncated", truncated);
		return JsonWriter.standard().writeToString(report);
	}

	private static Map<String, String> entry(ValueAddress key, String reason) {
		return new TreeMap<>(Map.of("context", key.context(), "property", key.property(), "reason", reason));
	}

	private static Map<String, String> entry(ValueAddress key, String kind, String reason) {
		Map<String, String> note = entry(key, reason);
		note.put("kind", kind);
		return note;
	}

	private static String instance(Environment environment) {
		String host = environment.getProperty("spring.cloud.zookeeper.discovery.instance-host",
				environment.getProperty("spring.cloud.client.ip-address", "localhost"));
		String port = environment.getProperty("local.server.port");
		return host + ((port != null) ? ":" + port : ", process " + ProcessHandle.current().pid());
	}

	/** The first source with this property, in any spelling, unless it is the key. */
	private Optional<String> overriding(ValueAddress key) {
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.config.environment)) {
			ConfigurationProperty found = source.getConfigurationProperty(key.name());
			if (found != null && source.getUnderlyingSource() instanceof PropertySource<?> first) {
				if (!ImportedValues.context(first.getName()).equals(key.context())) {
					return Optional.of(first.getName());
				}
				return Optional.of("another spelling of its name")
					.filter((other) -> !found.getValue().equals(first.getProperty(key.property())));
			}
		}
		return Optional.empty();
	}

	private String nearest(ValueAddress key) {
		String name = key.name().toString();
		return this.config.asked.stream()
			.map(Object::toString)
			.filter((other) -> Math.abs(other.length() - name.length()) <= 2 && distance(name, other) <= 2)
			.min(Comparator.comparingInt((String other) -> distance(name, other))
				.thenComparing(Comparator.naturalOrder()))
			.map((other) -> ". Is it " + other + "?")
			.orElse("");
	}

	/** Levenshtein's. */
	private static int distance(String one, String other) {
		int[] row = IntStream.rangeClosed(0, other.length()).toArray();
		for (int i = 1; i <= one.length(); i++) {
			int diagonal = row[0];
			row[0] = i;
			for (int j = 1; j < row.length; j++) {
				int replaced = diagonal + ((one.charAt(i - 1) == other.charAt(j - 1)) ? 0 : 1);
				diagonal = row[j];
				row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
			}
		}
		return row[other.length()];
	}

}
