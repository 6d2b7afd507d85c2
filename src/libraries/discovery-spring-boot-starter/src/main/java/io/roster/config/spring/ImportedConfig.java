package io.roster.config.spring;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.config.spring.Reasons.Reason;
import io.roster.config.spring.ValueHistory.Version;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * What is stored for an application, what it uses of that, and why it refuses the rest.
 */
public final class ImportedConfig {

	private static final Logger log = LoggerFactory.getLogger(ImportedConfig.class);

	private static final String CIPHER = "{cipher}";

	final ImportedValues values;

	/** Spring Boot may replace the environment before it creates the context. */
	volatile ConfigurableEnvironment environment;

	/** The properties that a binding or an annotation has asked for. */
	final Set<ConfigurationPropertyName> asked = ConcurrentHashMap.newKeySet();

	final InconclusiveTrials inconclusive = new InconclusiveTrials();

	private final UnaryOperator<String> decryptor;

	/** The properties that depend on a value that is stored, or still in use. */
	private volatile Set<ConfigurationPropertyName> pushedNames = Set.of();

	private volatile Choice last = Choice.NONE;

	private volatile StoredValues stored = StoredValues.NONE;

	/** To find the placeholders takes long, and each bean needs them. */
	private volatile @Nullable InUse inUse;

	private volatile boolean logs;

	ImportedConfig(List<String> paths, ConfigurableEnvironment environment, UnaryOperator<String> decryptor) {
		this.values = new ImportedValues(paths);
		this.environment = environment;
		this.decryptor = decryptor;
	}

	StoredValues stored() {
		return this.stored;
	}

	/** Uses all values, until the {@link StartCheck} finds a bad one. */
	void start(StoredValues read) {
		update(read, (key) -> 0, List.of(), () -> false);
	}

	/** Decrypted, and without the deletions. */
	Map<ValueAddress, String> texts(Map<ValueAddress, Version> versions) {
		Map<ValueAddress, String> texts = new HashMap<>();
		versions.forEach((key, version) -> Optional.ofNullable(version.text())
			.ifPresent((text) -> texts.put(key, decrypted(text))));
		return texts;
	}

	String decrypted(String text) {
		try {
			return text.startsWith(CIPHER) ? this.decryptor.apply(text.substring(CIPHER.length())) : text;
		}
		catch (RuntimeException ex) {
			log.debug("A value cannot be decrypted", ex);
			return text;
		}
	}

	/** What Spring Boot and Spring Cloud read before there is a bean. */
	List<PropertyReader> withoutBeans() {
		PropertyReader decryption = new PropertyReader("the decryption", (name) -> true, PropertyReader.Kind.LIVE,
				(changes) -> changes.forEach((change) -> {
					if (change.after() != null && change.after().startsWith(CIPHER)) {
						throw new InvalidConfigurationPropertyValueException(change.key().property(), null,
								Reasons.UNDECRYPTABLE);
					}
				}));
		return List.of(decryption, LogLevels.use(this.environment));
	}

	/** The values in use, each as a change from nothing. */
	List<Change> inUse() {
		Map<ValueAddress, String> used = this.values.used();
		int sources = this.environment.getPropertySources().size();
		InUse known = this.inUse;
		if (known == null || known.sources() != sources || !known.used().equals(used)) {
			known = new InUse(used, sources, changes(Map.of(), used, this.stored.versions()));
			this.inUse = known;
		}
		return known.changes();
	}

	/**
	 * Tries all that differs from the values in use, and uses what is not refused. A step
	 * is what one transaction has written.
	 * @param deletion the transaction that has deleted a value
	 * @return the changes that were taken
	 */
	List<Change> update(StoredValues read, ToLongFunction<ValueAddress> deletion, List<PropertyReader> readers,
			BooleanSupplier stops) {
		this.stored = read;
		Map<ValueAddress, Version> versions = read.versions();
		for (ValueAddress key : this.values.used().keySet()) {
			Refusal earlier = refusals().get(key);
			versions.putIfAbsent(key, new Version(null, (earlier != null && earlier.change().after() == null)
					? earlier.change().step() : deletion.applyAsLong(key)));
		}
		Placeholders placeholders = new Placeholders(this.environment, this.values.contexts(), texts(versions));
		this.pushedNames = versions.keySet()
			.stream()
			.flatMap((key) -> placeholders.leadingTo(key).stream())
			.collect(Collectors.toSet());
		Map<PropertyReader, @Nullable Reason> outcomes = new HashMap<>();
		Choice choice = check(new Choice(this.values.used(), refusals()), versions).run(readers, outcomes::put);
		// While the application stops, any bean may fail, whatever the values are.
		if (stops.getAsBoolean()) {
			return List.of();
		}
		outcomes.forEach(this.inconclusive::record);
		return use(choice, Level.WARN);
	}

	/** Returns whether a pushed value concerns a property below this prefix. */
	boolean hasValuesBelow(ConfigurationPropertyName prefix) {
		return this.pushedNames.stream().anyMatch(prefix::isAncestorOf);
	}

	/** Prepares the check of all versions that differ from an earlier choice. */
	ChangeCheck check(Choice before, Map<ValueAddress, Version> versions) {
		return new ChangeCheck(this.values, before, changes(before.values(), texts(versions), versions));
	}

	/**
	 * Uses the chosen values, and logs the new refusals at the given level.
	 * @return how the values in use have changed
	 */
	List<Change> use(Choice choice, Level level) {
		List<Change> taken = changes(this.values.used(), choice.values(), Map.of());
		this.values.use(taken);
		choice.refusals()
			.values()
			.stream()
			.filter((refusal) -> this.logs && !this.last.refuses(refusal.change()))
			.forEach((refusal) -> refusal.log(level));
		this.last = choice;
		return taken;
	}

	/** The differences, the newest first. */
	List<Change> changes(Map<ValueAddress, String> before, Map<ValueAddress, String> after,
			Map<ValueAddress, Version> versions) {
		Placeholders placeholders = new Placeholders(this.environment, this.values.contexts(), after);
		return Stream.concat(before.keySet().stream(), after.keySet().stream())
			.distinct()
			.filter((key) -> !Objects.equals(before.get(key), after.get(key)))
			.map((key) -> new Change(key, before.get(key), after.get(key),
					versions.containsKey(key) ? versions.get(key).zxid() : 0, placeholders.leadingTo(key),
					isLiteral(key, after.get(key))))
			.sorted(Comparator.comparingLong(Change::step)
				.reversed()
				.thenComparing((change) -> change.key().property()))
			.toList();
	}

	/** {@code ENC(…)} is the mark of jasypt. */
	private boolean isLiteral(ValueAddress key, @Nullable String value) {
		StoredValues.Stored stored = this.stored.values().get(key);
		return value == null || (stored != null && stored.text().equals(value) && !value.contains("ENC("));
	}

	/** Spring Boot drops what is logged before its logging is set up. */
	void beginToLog() {
		this.logs = true;
		refusals().values().forEach((refusal) -> refusal.log(Level.ERROR));
	}

	/** What is stored and not in use. */
	Map<ValueAddress, Refusal> refusals() {
		return this.last.refusals();
	}

	/**
	 * Why a value is refused, in the words of the log. They may contain a password.
	 * @param context the imported znode
	 * @param property the value's path below it
	 * @return the reason; empty if the value is not refused
	 */
	public Optional<String> loggedReason(String context, String property) {
		return Optional.ofNullable(refusals().get(ValueAddress.of(context, property)))
			.map((refusal) -> refusal.reason().logged());
	}

	/** The values to use, and the stored ones that are refused. */
	record Choice(Map<ValueAddress, String> values, Map<ValueAddress, Refusal> refusals) {

		static final Choice NONE = new Choice(Map.of(), Map.of());

		boolean refuses(Change change) {
			Refusal refusal = this.refusals.get(change.key());
			return refusal != null && Objects.equals(refusal.change().after(), change.after());
		}

	}

	record Refusal(Change change, Reason reason) {

		void log(Level level) {
			log.atLevel(level)
				.log("The application refuses {}{}: {}. It uses {}.",
						(this.change.after() != null) ? "" : "the deletion of ", this.change.key(),
						this.reason.logged(),
						(this.change.before() != null) ? "the last good value" : "its other configuration");
		}

	}

	private record InUse(Map<ValueAddress, String> used, int sources, List<Change> changes) {
	}

}
