package io.roster.config.spring;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.config.spring.ImportedConfig.Refusal;
import io.roster.coordination.NearestName;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.report.HiddenList;
import io.roster.discovery.report.OverridingSource;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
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

	/** Spring reads these before there is a bean, or lists them. */
	private static final Pattern UNSEEN = Pattern
		.compile("(logging|info|spring\\.(main|profiles|config|output|cloud\\.zookeeper))\\..*");

	String toJson() {
		Collection<Refusal> refused = this.config.refusals().values();
		Map<ValueAddress, Verdict> verdicts = verdicts();
		List<Map.Entry<ValueAddress, Verdict>> unused = verdicts.entrySet()
			.stream()
			.filter((each) -> each.getValue().state() != State.USED)
			.sorted(Comparator.comparing((each) -> each.getValue().state()))
			.toList();
		boolean truncated = refused.size() > MOST || unused.size() > MOST;
		// What a truncated report leaves out is unknown, so it lists the newest values.
		List<Map<String, String>> notes = Stream
			.concat(verdicts.entrySet().stream().limit(truncated ? MOST / 2 : 0), unused.stream())
			.distinct()
			.limit(MOST)
			.map((each) -> note(each.getKey(), each.getValue()))
			.toList();
		Map<String, Object> report = new LinkedHashMap<>();
		report.put("application",
				Lanes.registeredName(this.config.environment.getProperty("spring.application.name", "application"),
						Lanes.parse(this.config.environment.getProperty("roster.lane", ""))));
		report.put("instance", instance(this.config.environment));
		report.put("revision", Long.toString(this.config.stored().revision()));
		report.put("contexts", this.config.values.contexts());
		report.put("refused",
				refused.stream()
					.limit(MOST)
					.map((each) -> entry(each.change().key(), each.reason().reported()))
					.toList());
		report.put("notes", notes);
		report.put("hiddenLists", hiddenLists());
		report.put("evidence", true);
		report.put("publicReasons", true);
		report.put("truncated", truncated);
		return JsonWriter.standard().writeToString(report);
	}

	private List<Map<String, Object>> hiddenLists() {
		return new HiddenLists(this.config.environment, this.config.values).find()
			.stream()
			.limit(MOST_HINTS)
			.map(UsageReport::entry)
			.toList();
	}

	private static Map<String, Object> entry(HiddenList hidden) {
		return new TreeMap<>(Map.of("context", hidden.context(), "list", hidden.list(), "elements", hidden.elements()));
	}

	private static Map<String, String> entry(ValueAddress key, String reason) {
		return new TreeMap<>(Map.of("context", key.context(), "property", key.property(), "reason", reason));
	}

	private static Map<String, String> note(ValueAddress key, Verdict verdict) {
		Map<String, String> note = entry(key, verdict.reason());
		note.put("kind", verdict.state().name().toLowerCase(Locale.ROOT));
		return note;
	}

	/** For the values, the newest first, and then for the deleted ones. */
	private Map<ValueAddress, Verdict> verdicts() {
		Set<ConfigurationPropertyName> lookedUp = this.uses.lookups.names();
		Map<ValueAddress, Verdict> verdicts = new LinkedHashMap<>();
		Map<ConfigurationPropertyName, List<String>> spellings = this.uses.lookups.literalSpellings();
		for (Change value : this.config.inUse()) {
			ValueAddress key = value.key();
			verdicts.put(key, ofPriority(key, spellings.getOrDefault(key.name(), List.of()))
				.or(() -> ofReaders(key, value.names(), lookedUp))
				.orElseGet(() -> new Verdict(State.UNREAD,
						"nothing has asked for it" + ((verdicts.size() < MOST_HINTS) ? nearest(key, lookedUp) : ""))));
		}
		this.uses.heldValues()
			.forEach((key) -> verdicts.computeIfAbsent(key,
					(deleted) -> ofReaders(key, Set.of(key.name()), lookedUp).orElse(Verdict.USED)));
		this.config.stored()
			.lost()
			.forEach((key) -> verdicts.put(key,
					new Verdict(State.RESTART, "ZooKeeper has lost it, and the instance keeps it")));
		return verdicts;
	}

	/** Empty if no other value takes priority, for any reader. */
	private Optional<Verdict> ofPriority(ValueAddress key, List<String> literalSpellings) {
		Optional<String> overriding = overriding(key);
		boolean winsBinding = overriding.isEmpty();
		if (literalSpellings.stream().anyMatch((spelling) -> winsLookup(key, spelling) != winsBinding)) {
			return Optional
				.of(new Verdict(State.UNKNOWN, "its name has several spellings, and a reader sees only one of them"));
		}
		if (winsBinding && new HiddenLists(this.config.environment, this.config.values).mayBeHidden(key)) {
			return Optional.of(new Verdict(State.UNKNOWN, "another value may replace its whole list"));
		}
		return overriding.map((source) -> new Verdict(State.OVERRIDDEN, OverridingSource.reason(source)));
	}

	/** Returns whether the literal lookup of a name finds this value. */
	private boolean winsLookup(ValueAddress key, String spelling) {
		for (PropertySource<?> source : this.config.environment.getPropertySources()) {
			if (source.containsProperty(spelling)) {
				return spelling.equals(key.property())
						&& ImportedValues.context(source.getName()).equals(key.context());
			}
		}
		return false;
	}

	/** Empty if nothing reads a value under any of its names. */
	private Optional<Verdict> ofReaders(ValueAddress key, Set<ConfigurationPropertyName> names,
			Set<ConfigurationPropertyName> lookedUp) {
		Set<ConfigurationPropertyName> bound = names.stream()
			.filter(this.config.asked::contains)
			.collect(Collectors.toSet());
		return this.uses.verdict(key, bound).or(() -> {
			if (names.stream().anyMatch(LogLevels.PREFIX::isAncestorOf)) {
				return Optional.of(Verdict.USED);
			}
			return names.stream()
				.filter((name) -> lookedUp.contains(name) || UNSEEN.matcher(name.toString()).matches())
				.findAny()
				.map((name) -> new Verdict(State.UNKNOWN, "no bean has it, and code may read it once or each time"));
		});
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
			ConfigurationProperty found = (source.getUnderlyingSource() instanceof PropertyLookups) ? null
					: source.getConfigurationProperty(key.name());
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

	private static String nearest(ValueAddress key, Set<ConfigurationPropertyName> known) {
		String name = key.name().toString();
		String nearest = NearestName.of(name,
				known.stream()
					.map(Object::toString)
					.filter((other) -> Math.abs(other.length() - name.length()) <= 2)
					.sorted()
					.toList());
		return (nearest != null) ? ". Is it " + nearest + "?" : "";
	}

	/** The kinds of notes, the worst first. */
	enum State {

		RESTART, OVERRIDDEN, UNKNOWN, UNREAD, USED

	}

	/** What the instance does with a value that it has not refused. */
	record Verdict(State state, String reason) {

		static final Verdict USED = new Verdict(State.USED, "");

	}

}
