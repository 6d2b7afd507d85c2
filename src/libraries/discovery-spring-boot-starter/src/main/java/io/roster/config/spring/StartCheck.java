package io.roster.config.spring;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;

import io.roster.config.spring.ImportedConfig.Choice;
import io.roster.config.spring.ValueHistory.Version;
import org.apache.curator.utils.ZKPaths;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Ensures that a starting instance uses the same values as the running instances.
 * <p>
 * If a new reader fails, the check goes back in the history to the last transaction after
 * which all stored values were valid. From there it accepts or refuses each transaction,
 * as a running instance did.
 */
final class StartCheck {

	/**
	 * The maximum number of transactions that are replayed individually, because each
	 * runs the code of beans. Older transactions are checked together.
	 */
	private static final int MOST_STEPS = 500;

	private final ImportedConfig config;

	private final ValueHistory history;

	private final List<PropertyReader> passed = new CopyOnWriteArrayList<>();

	StartCheck(ImportedConfig config, ValueHistory history) {
		this.config = config;
		this.history = history;
		listHistory();
	}

	/**
	 * Finds the values that have a history, for each context directly under the
	 * configuration root.
	 */
	private void listHistory() {
		String root = ImportedValues
			.context(this.config.environment.getProperty("spring.cloud.zookeeper.config.root", "config"));
		for (String context : this.config.values.contexts()) {
			if (ZKPaths.getPathAndNode(context).getPath().equals(root)) {
				this.history.list(context);
			}
		}
	}

	/**
	 * Returns whether refusing one value may also revert another, because several values
	 * share a transaction or a value has been deleted.
	 */
	boolean hasSteps() {
		Map<ValueAddress, StoredValues.Stored> stored = this.config.stored().values();
		long transactions = stored.values().stream().map(StoredValues.Stored::zxid).distinct().count();
		return transactions < stored.size() || !stored.keySet().containsAll(this.history.keys());
	}

	/**
	 * Checks the values in use before a reader first reads them. If the reader fails,
	 * reverts to the last valid values, or records an inconclusive trial if there are
	 * none.
	 * @return the resulting changes to the values in use
	 */
	List<Change> check(PropertyReader reader) {
		if (!readsCurrentOrFormerValue(reader)) {
			return List.of();
		}
		RuntimeException failure = this.config.values.attempt(Map.of(), this.config.inUse(), reader);
		if (failure == null) {
			this.passed.add(reader);
			return List.of();
		}
		List<PropertyReader> readers = new ArrayList<>();
		readers.add(reader);
		for (PropertyReader earlierReader : this.passed) {
			if (passes(earlierReader)) {
				readers.add(earlierReader);
			}
		}
		Choice choice = replay(readers);
		if (choice == null) {
			this.config.inconclusive.record(reader, Reasons.of("", this.config.inUse(), failure));
			return List.of();
		}
		this.passed.add(reader);
		return this.config.use(choice, Level.ERROR);
	}

	/** Returns whether a reader reads a value that is in use or has a history. */
	private boolean readsCurrentOrFormerValue(PropertyReader reader) {
		Map<ValueAddress, String> used = this.config.values.used();
		if (this.config.inUse().stream().anyMatch((value) -> reader.reads(value.names()))) {
			return true;
		}
		return this.history.keys()
			.stream()
			.anyMatch((key) -> !used.containsKey(key) && reader.reads().test(key.name()));
	}

	/**
	 * Reads the versions of all values, by transaction id. A value in use that is missing
	 * from the history is inserted just before the latest version.
	 * @param moments receives the transaction ids of all values that have a history
	 */
	private Map<ValueAddress, NavigableMap<Long, Version>> readVersions(Set<Long> moments) {
		listHistory();
		Map<ValueAddress, NavigableMap<Long, Version>> versions = new HashMap<>();
		StoredValues stored = this.config.stored();
		Set<ValueAddress> keys = new LinkedHashSet<>(stored.values().keySet());
		keys.addAll(this.history.keys());
		keys.addAll(this.config.values.used().keySet());
		for (ValueAddress key : keys) {
			versions.computeIfAbsent(key, (absent) -> this.history.read(key, stored));
		}
		versions.forEach((key, known) -> {
			String used = this.config.values.used().get(key);
			if (used != null && !containsText(known.values(), used)) {
				// The check of a lazy bean must not discard a last good value that has no
				// history record.
				known.put(known.lastKey() - 1, new Version(used, known.lastKey() - 1));
			}
			if (known.size() > 1 || this.history.keys().contains(key)) {
				moments.addAll(known.keySet());
			}
		});
		return versions;
	}

	/** Returns whether any of the versions has the given text after decryption. */
	private boolean containsText(Collection<Version> versions, String text) {
		for (Version version : versions) {
			if (version.text() != null && text.equals(this.config.decrypted(version.text()))) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Searches the history backwards for values that all readers accept, and then checks
	 * each later transaction in order.
	 * @param readers the new reader, followed by the readers that have already passed
	 * @return the values to use, or {@code null} if no values satisfy all readers
	 */
	private @Nullable Choice replay(List<PropertyReader> readers) {
		NavigableSet<Long> moments = new TreeSet<>(Set.of(Long.MAX_VALUE));
		Map<ValueAddress, NavigableMap<Long, Version>> versions = readVersions(moments);
		Deque<Long> later = new ArrayDeque<>();
		Choice good = null;
		Iterator<Long> newestFirst = moments.descendingIterator();
		while (good == null && newestFirst.hasNext() && later.size() < MOST_STEPS) {
			long moment = newestFirst.next();
			later.push(moment);
			Choice candidate = new Choice(this.config.texts(at(moment, versions)), Map.of());
			good = ifGood(candidate, readers);
		}
		// Check the new reader last, so that a refusal gives the reason of the earliest
		// reader, such as the decryption.
		List<PropertyReader> inOrder = new ArrayList<>(readers);
		Collections.rotate(inOrder, -1);
		for (long moment : later) {
			Choice base = (good != null) ? good : Choice.NONE;
			ChangeCheck check = this.config.check(base, at(moment, versions));
			Choice next = check.run(inOrder, (reader, pastFailure) -> {
			});
			if (good != null) {
				good = next;
			}
			else {
				good = ifGood(next, readers);
			}
		}
		return good;
	}

	/**
	 * Returns the version that each value had after the given transaction.
	 */
	private static Map<ValueAddress, Version> at(long moment, Map<ValueAddress, NavigableMap<Long, Version>> versions) {
		Map<ValueAddress, Version> values = new HashMap<>();
		versions.forEach((key, known) -> {
			Map.Entry<Long, Version> version = known.floorEntry(moment);
			if (version != null) {
				values.put(key, version.getValue());
			}
		});
		return values;
	}

	/**
	 * Returns the given result if all readers accept its values, and otherwise
	 * {@code null}.
	 */
	private @Nullable Choice ifGood(Choice choice, List<PropertyReader> readers) {
		List<Change> values = this.config.changes(Map.of(), choice.values(), Map.of());
		for (PropertyReader reader : readers) {
			if (!passes(reader, values)) {
				return null;
			}
		}
		return choice;
	}

	/**
	 * Returns whether a reader accepts the values in use.
	 */
	private boolean passes(PropertyReader reader) {
		return passes(reader, this.config.inUse());
	}

	/**
	 * Returns whether a reader accepts the given values as the only imported values.
	 */
	private boolean passes(PropertyReader reader, List<Change> values) {
		return this.config.values.attempt(Map.of(), values, reader) == null;
	}

}
