package io.roster.discovery.spring.config;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import io.roster.discovery.spring.config.Reasons.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * What is stored for an application, what it uses of that, and why it refuses the rest.
 */
final class ImportedConfig {

	private static final Logger log = LoggerFactory.getLogger(ImportedConfig.class);

	private static final String CIPHER = "{cipher}";

	final ImportedValues values;

	final ConfigurableEnvironment environment;

	/** The properties that a binding or an annotation has asked for. */
	final Set<ConfigurationPropertyName> asked = ConcurrentHashMap.newKeySet();

	private final UnaryOperator<String> decryptor;

	private final Map<ValueAddress, Refusal> refusals = new ConcurrentHashMap<>();

	private volatile StoredValues stored = StoredValues.NONE;

	/** The same, decrypted, and the newest first. */
	private volatile Map<ValueAddress, String> plain = Map.of();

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

	/** Uses all values, until {@link #checkFirst} finds a bad one. */
	void start(StoredValues read) {
		store(read);
		this.values.use(new LinkedHashMap<>(this.plain));
		checkFirst(withoutBeans());
	}

	private void store(StoredValues read) {
		Map<ValueAddress, String> texts = new LinkedHashMap<>();
		read.values()
			.entrySet()
			.stream()
			.sorted(Comparator.comparingLong((value) -> -value.getValue().zxid()))
			.forEach((value) -> texts.put(value.getKey(), decrypted(value.getValue().text())));
		this.plain = texts;
		this.stored = read;
	}

	private String decrypted(String text) {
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

	/**
	 * Leaves out the values that a new user cannot take. There is no last good value to
	 * go back to, so each value, or list, is a step of its own.
	 * @return whether a value was left out
	 */
	boolean checkFirst(List<PropertyReader> uses) {
		List<Change> read = inUse().stream()
			.filter((change) -> uses.stream().anyMatch((use) -> use.reads(change.names())))
			.toList();
		Map<Change, Reason> refused = read.isEmpty() ? Map.of()
				: new ChangeCheck(this.values, read, (change) -> false).run(uses);
		refused.forEach((change, reason) -> {
			this.values.use(Collections.singletonMap(change.key(), null));
			refuse(change, reason);
		});
		return !refused.isEmpty();
	}

	/** The values in use, each as a change from nothing. */
	List<Change> inUse() {
		Map<ValueAddress, String> used = this.values.used();
		int sources = this.environment.getPropertySources().size();
		InUse known = this.inUse;
		if (known == null || known.sources() != sources || !known.used().equals(used)) {
			Set<ValueAddress> keys = new LinkedHashSet<>(this.plain.keySet());
			keys.addAll(used.keySet());
			keys.retainAll(used.keySet());
			known = new InUse(used, sources,
					changes(keys, Map.of(), used, (key) -> List.of(key.context(), ChangeCheck.listOf(key.name()))));
			this.inUse = known;
		}
		return known.changes();
	}

	/**
	 * Tries all that differs from the values in use, and uses what is not refused. A step
	 * is what one transaction has written.
	 * @return the changes that were taken
	 */
	List<Change> update(StoredValues read, List<PropertyReader> uses, BooleanSupplier stops) {
		store(read);
		List<Change> changes = changes(differences(), this.values.used(), this.plain, this::transaction);
		Map<Change, Reason> refused = new ChangeCheck(this.values, changes, this::wasRefused).run(uses);
		if (stops.getAsBoolean()) {
			// Now any bean may fail, whatever the values are.
			return List.of();
		}
		this.refusals.keySet().retainAll(refused.keySet().stream().map(Change::key).collect(Collectors.toSet()));
		refused.forEach(this::refuse);
		List<Change> taken = changes.stream().filter((change) -> !refused.containsKey(change)).toList();
		Map<ValueAddress, @Nullable String> after = new LinkedHashMap<>();
		taken.forEach((change) -> after.put(change.key(), change.after()));
		this.values.use(after);
		return taken;
	}

	private List<Change> changes(Set<ValueAddress> keys, Map<ValueAddress, String> before,
			Map<ValueAddress, String> after, Function<ValueAddress, Object> step) {
		if (keys.isEmpty()) {
			return List.of();
		}
		Placeholders placeholders = new Placeholders(this.environment, this.values.contexts(), after);
		return keys.stream()
			.map((key) -> new Change(key, before.get(key), after.get(key), step.apply(key), placeholders.leadingTo(key),
					isLiteral(key, after.get(key))))
			.toList();
	}

	/** {@code ENC(…)} is the mark of jasypt. */
	private boolean isLiteral(ValueAddress key, @Nullable String value) {
		StoredValues.Stored stored = this.stored.values().get(key);
		return value == null || (stored != null && stored.text().equals(value) && !value.contains("ENC("));
	}

	private Set<ValueAddress> differences() {
		Map<ValueAddress, String> used = this.values.used();
		Set<ValueAddress> keys = new LinkedHashSet<>(this.plain.keySet());
		keys.addAll(used.keySet());
		keys.removeIf((key) -> Objects.equals(used.get(key), this.plain.get(key)));
		return keys;
	}

	/**
	 * A deleted znode leaves its transaction only in its parent. If another one is
	 * created before the next read, both count as one step.
	 */
	private Object transaction(ValueAddress key) {
		StoredValues.Stored value = this.stored.values().get(key);
		Refusal earlier = this.refusals.get(key);
		if (value != null) {
			return value.zxid();
		}
		return (earlier != null && earlier.change().after() == null) ? earlier.change().step()
				: this.stored.lastListing();
	}

	private boolean wasRefused(Change change) {
		Refusal earlier = this.refusals.get(change.key());
		return earlier != null && Objects.equals(earlier.change().after(), change.after());
	}

	private void refuse(Change change, Reason reason) {
		Refusal refusal = new Refusal(change, reason);
		if (this.logs && !wasRefused(change)) {
			refusal.log();
		}
		this.refusals.put(change.key(), refusal);
	}

	/** Spring Boot drops what is logged before its logging is set up. */
	void beginToLog() {
		this.logs = true;
		this.refusals.values().forEach(Refusal::log);
	}

	/** What is stored and not in use, with the reasons. */
	Map<ValueAddress, String> refused() {
		Map<ValueAddress, String> reasons = new LinkedHashMap<>();
		this.refusals.forEach((key, refusal) -> reasons.put(key, refusal.reason().reported()));
		return reasons;
	}

	private record Refusal(Change change, Reason reason) {

		void log() {
			log.warn("The application refuses {}{}: {}. It uses {}.",
					(this.change.after() != null) ? "" : "the deletion of ", this.change.key(), this.reason.logged(),
					(this.change.before() != null) ? "the last good value" : "its other configuration");
		}

	}

	private record InUse(Map<ValueAddress, String> used, int sources, List<Change> changes) {
	}

}
