package io.roster.config.spring.report;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.roster.config.spring.beans.BeanUses;
import io.roster.config.spring.beans.PropertyLookups;
import io.roster.config.spring.beans.Verdict;
import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.trial.ConfigState.Refusal;
import io.roster.config.spring.trial.LogLevels;
import io.roster.config.spring.values.ImportedValues;
import io.roster.config.spring.values.PropertyChange;
import io.roster.config.spring.values.StoredValues;
import io.roster.config.spring.values.ValueAddress;
import io.roster.coordination.NearestName;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.report.HiddenList;
import io.roster.discovery.report.OverridingSource;
import io.roster.discovery.report.ReportOnConfig.Kind;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * Finds out for each imported value whether an application context uses it, and why not.
 *
 * @param config the values that the context has taken or refused
 * @param uses the readers of the context
 * @param latest the latest values in ZooKeeper, which may be newer if the context does
 * not refresh
 * @param refreshes whether the context takes changes automatically
 */
public record UsageReport(ConfigState config, BeanUses uses, StoredValues latest, boolean refreshes) {

	private static final int MAX_HINTS = 20;

	/**
	 * The properties whose use cannot be observed, because Spring enumerates them or
	 * reads them before any bean exists.
	 */
	private static final Pattern UNOBSERVABLE_PROPERTIES = Pattern
		.compile("(logging|info|spring\\.(main|profiles|config|output|cloud\\.zookeeper))\\..*");

	ContextReport evaluate() {
		Map<ValueAddress, Refusal> refusals = new LinkedHashMap<>(this.config.refusals());
		Map<ValueAddress, Verdict> verdicts = verdicts();
		Map<ValueAddress, Boolean> untaken = new LinkedHashMap<>();
		for (PropertyChange change : changesSinceLastUpdate()) {
			refusals.remove(change.key());
			if (!Objects.equals(change.after(), this.config.values().used().get(change.key()))) {
				verdicts.remove(change.key());
				untaken.put(change.key(), isRead(change));
			}
		}
		return new ContextReport(describeInstance(this.config.environment()), this.config.values().contexts(),
				this.latest, this.refreshes, refusals, verdicts, untaken, hiddenLists(), Map.of());
	}

	private List<PropertyChange> changesSinceLastUpdate() {
		StoredValues checked = this.config.stored();
		if (checked.values().equals(this.latest.values())) {
			return List.of();
		}
		return this.config.computeChanges(this.config.decryptAll(checked.versions()),
				this.config.decryptAll(this.latest.versions()), this.latest.versions());
	}

	private boolean isRead(PropertyChange change) {
		return this.uses.allReaders().anyMatch((reader) -> reader.reads(change.names()))
				|| !Collections.disjoint(this.uses.lookups().names(), change.names())
				|| change.names().stream().anyMatch(this.uses::isReadByLogging);
	}

	private List<HiddenList> hiddenLists() {
		return new HiddenLists(this.config.environment(), this.config.values()).find()
			.stream()
			.limit(MAX_HINTS)
			.toList();
	}

	private Map<ValueAddress, Verdict> verdicts() {
		Set<ConfigurationPropertyName> lookedUp = this.uses.lookups().names();
		Map<ValueAddress, Verdict> verdicts = new LinkedHashMap<>();
		Map<ConfigurationPropertyName, List<String>> spellings = this.uses.lookups().literalSpellings();
		for (PropertyChange value : this.config.inUse()) {
			ValueAddress key = value.key();
			List<String> literalSpellings = spellings.getOrDefault(key.name(), List.of());
			Verdict verdict = verdictFromPrecedence(key, literalSpellings)
				.or(() -> verdictFromReaders(key, value.names(), lookedUp))
				.orElseGet(() -> {
					String hint = (verdicts.size() < MAX_HINTS) ? suggestName(key, lookedUp) : "";
					return new Verdict(Kind.UNREAD, "nothing has asked for it" + hint);
				});
			verdicts.put(key, verdict);
		}
		for (ValueAddress key : this.uses.heldValues().distinct().toList()) {
			if (!verdicts.containsKey(key)) {
				verdicts.put(key, verdictFromReaders(key, Set.of(key.name()), lookedUp).orElse(Verdict.USED));
			}
		}
		for (ValueAddress key : this.config.stored().lost()) {
			verdicts.put(key, new Verdict(Kind.RESTART, "ZooKeeper has lost it, and the instance keeps it"));
		}
		return verdicts;
	}

	private Optional<Verdict> verdictFromPrecedence(ValueAddress key, List<String> literalSpellings) {
		Optional<String> overriding = findOverride(key);
		boolean winsBinding = overriding.isEmpty();
		boolean lookupDiffersFromBinding = literalSpellings.stream()
			.anyMatch((spelling) -> winsLookup(key, spelling) != winsBinding);
		if (lookupDiffersFromBinding) {
			return Optional
				.of(new Verdict(Kind.UNKNOWN, "its name has several spellings, and a reader sees only one of them"));
		}
		if (winsBinding && new HiddenLists(this.config.environment(), this.config.values()).mayBeHidden(key)) {
			return Optional.of(new Verdict(Kind.UNKNOWN, "another value may replace its whole list"));
		}
		return overriding.map((source) -> new Verdict(Kind.OVERRIDDEN, OverridingSource.reason(source)));
	}

	private boolean winsLookup(ValueAddress key, String spelling) {
		for (PropertySource<?> source : this.config.environment().getPropertySources()) {
			if (source.containsProperty(spelling)) {
				return spelling.equals(key.property()) && ImportedValues.contextOf(source).equals(key.context());
			}
		}
		return false;
	}

	private Optional<Verdict> verdictFromReaders(ValueAddress key, Set<ConfigurationPropertyName> names,
			Set<ConfigurationPropertyName> lookedUp) {
		Optional<Verdict> beanVerdict = verdictFromBeans(key, names);
		if (beanVerdict.isPresent()) {
			return beanVerdict;
		}
		if (names.stream().anyMatch(LogLevels.PREFIX::isAncestorOf)) {
			return Optional.of(Verdict.USED);
		}
		for (ConfigurationPropertyName name : names) {
			boolean isUnobservable = UNOBSERVABLE_PROPERTIES.matcher(name.toString()).matches();
			if (lookedUp.contains(name) || this.uses.isReadByLogging(name) || isUnobservable) {
				return Optional.of(new Verdict(Kind.UNKNOWN, "no bean has it, and code may read it once or each time"));
			}
		}
		return Optional.empty();
	}

	private Optional<Verdict> verdictFromBeans(ValueAddress key, Set<ConfigurationPropertyName> names) {
		return this.uses.verdict(key,
				names.stream().filter(this.config.requestedNames()::contains).collect(Collectors.toSet()));
	}

	/**
	 * Returns whether a bean lacks an accepted change until the next start.
	 */
	public boolean needsRestart(PropertyChange change) {
		boolean isLacking = verdictFromBeans(change.key(), change.names())
			.filter((verdict) -> verdict.kind() == Kind.RESTART)
			.isPresent();
		return isLacking && (change.after() == null || findOverride(change.key()).isEmpty());
	}

	/**
	 * Returns the name under which the application is registered, including its lane.
	 */
	public static String applicationName(Environment environment) {
		return Lanes.registeredName(environment.getProperty("spring.application.name", "application"),
				Lanes.parse(environment.getProperty("roster.lane", "")));
	}

	private static String describeInstance(Environment environment) {
		String host = environment.getProperty("spring.cloud.zookeeper.discovery.instance-host",
				environment.getProperty("spring.cloud.client.ip-address", "localhost"));
		String port = environment.getProperty("local.server.port");
		if (port != null) {
			return host + ":" + port;
		}
		return host + ", process " + ProcessHandle.current().pid();
	}

	private Optional<String> findOverride(ValueAddress key) {
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.config.environment())) {
			if (source.getUnderlyingSource() instanceof PropertyLookups) {
				continue;
			}
			ConfigurationProperty found = source.getConfigurationProperty(key.name());
			if (found != null && source.getUnderlyingSource() instanceof PropertySource<?> first) {
				if (!ImportedValues.contextOf(first).equals(key.context())) {
					return Optional.of(first.getName());
				}
				if (found.getValue().equals(first.getProperty(key.property()))) {
					return Optional.empty();
				}
				return Optional.of("another spelling of its name");
			}
		}
		return Optional.empty();
	}

	private static String suggestName(ValueAddress key, Set<ConfigurationPropertyName> known) {
		String name = key.name().toString();
		List<String> candidates = known.stream()
			.map(Object::toString)
			.filter((other) -> Math.abs(other.length() - name.length()) <= 2)
			.sorted()
			.toList();
		String nearest = NearestName.of(name, candidates);
		return (nearest != null) ? ". Is it " + nearest + "?" : "";
	}

}
