package io.roster.registry.compat.eureka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.registry.compat.eureka.EurekaPages.Entry;
import io.roster.registry.shared.SetMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The list of all instances, with the changes of the last few minutes. Thread-safe.
 * <p>
 * Eureka clients fetch the whole list once, and then only the changes. The changes
 * include a hash code that counts the instances by status. A client whose own counts
 * differ fetches the whole list again.
 */
final class EurekaList {

	/**
	 * An empty delta without a hash code, which makes clients fetch the whole list
	 * immediately.
	 */
	static final EurekaDocument UNKNOWN_CHANGES = new EurekaPages().document(1, null, List.of());

	/**
	 * How long changes are retained, as on a Eureka server.
	 */
	private static final long KEPT = Duration.ofMinutes(3).toMillis();

	/**
	 * The tolerated difference between two replicas, due to clock skew and replication
	 * lag.
	 */
	private static final long TOLERANCE = Duration.ofSeconds(10).toMillis();

	/**
	 * How far a delta reaches back before the time in the client's cookie. A client may
	 * have lost the responses of this period, but still have stored their cookie.
	 */
	private static final long LOST = Duration.ofSeconds(90).toMillis();

	/**
	 * The length of a time bucket. Clients whose deltas start in the same bucket share a
	 * response.
	 */
	private static final long STEP = Duration.ofSeconds(10).toMillis();

	/**
	 * The instances of all applications, by instance id. After a client has registered
	 * again, its old instance may still exist as a suspect. Only the newest is listed,
	 * because clients keep one instance per application and id.
	 */
	private final Map<String, List<EurekaInstance>> byId = new HashMap<>();

	/**
	 * The listed and the recently deleted instances, ordered by {@link #position}.
	 */
	private final NavigableMap<String, Entry> entries = new TreeMap<>();

	/**
	 * Map from field name and virtual address to the sort keys of the listed instances.
	 */
	private final SetMap<List<String>, String> byAddress = new SetMap<>();

	private final Map<String, Integer> statuses = new TreeMap<>();

	private final EurekaPages whole = new EurekaPages();

	/**
	 * The page caches for deltas, by the number of the time bucket in which the delta
	 * starts.
	 */
	private final NavigableMap<Long, EurekaPages> steps = new TreeMap<>();

	/**
	 * The documents that were created since the last change, by query.
	 */
	private final Map<Object, EurekaDocument> answers = new HashMap<>();

	private long firstMadeAt = Long.MAX_VALUE;

	private long madeAt;

	/**
	 * Applies changes atomically, and invalidates the cached documents.
	 * @param gone the removed instances, and the old versions of changed instances
	 * @param added the new instances, and the new versions of changed instances
	 * @param now the time at which the instances were read, or slightly earlier, in
	 * milliseconds
	 */
	synchronized void change(Collection<EurekaInstance> gone, Collection<EurekaInstance> added, long now) {
		gone.forEach((each) -> withSameId(each).remove(each));
		added.forEach((each) -> withSameId(each).add(each));
		gone.forEach((each) -> listNewest(each, now));
		added.forEach((each) -> listNewest(each, now));
		if (now / STEP != this.madeAt / STEP) {
			this.entries.values().removeIf((each) -> each.deleted && each.changedAt < now - KEPT);
		}
		this.firstMadeAt = Math.min(this.firstMadeAt, now);
		this.madeAt = now;
		this.answers.clear();
	}

	/**
	 * Returns the mutable list of the instances with the same id, creating the list if
	 * necessary.
	 */
	private List<EurekaInstance> withSameId(EurekaInstance instance) {
		return this.byId.computeIfAbsent(instance.id(), (id) -> new ArrayList<>(1));
	}

	/**
	 * Updates the entry for the application and id of a changed instance: lists the
	 * newest such instance, or records a deletion if none is left. Also updates the
	 * status counts and the address index.
	 */
	private void listNewest(EurekaInstance changed, long now) {
		String position = position(changed, false);
		Entry before = this.entries.remove(position);
		if (before != null) {
			addresses(before.instance).forEach((address) -> this.byAddress.remove(address, position));
			String oldStatus = before.instance.status();
			this.statuses.computeIfPresent(oldStatus, (status, count) -> count - 1);
			this.statuses.remove(oldStatus, 0);
		}
		EurekaInstance newest = newest(changed.app(), changed.id()).orElse(null);
		if (newest != null) {
			this.statuses.merge(newest.status(), 1, Integer::sum);
			this.entries.remove(position(newest, true));
			addresses(newest).forEach((address) -> this.byAddress.add(address, position));
			this.entries.put(position, new Entry(newest, false, now));
		}
		else {
			this.entries.put(position(changed, true), new Entry(changed, true, now));
		}
		this.byId.remove(changed.id(), List.of());
	}

	/**
	 * Returns the most recently created instance with the given id.
	 * @param app the name of the application, ignoring case, or {@code null} for the
	 * alphabetically first application that has the id
	 */
	synchronized Optional<EurekaInstance> newest(@Nullable String app, String id) {
		return this.byId.getOrDefault(id, List.of())
			.stream()
			.filter((each) -> app == null || each.app().equals(app.toUpperCase(Locale.ROOT)))
			.min(Comparator.comparing(EurekaInstance::app).thenComparingLong((each) -> -each.instance().czxid()));
	}

	/**
	 * Returns a key that sorts by application, then listed before deleted instances, then
	 * by id. A client that does not know an application yet adopts all instances that it
	 * receives for it. Deleted instances come last so that the client removes them again.
	 */
	private static String position(EurekaInstance instance, boolean deleted) {
		String separator = deleted ? "\1" : "\0";
		return instance.app() + separator + instance.id();
	}

	/**
	 * Returns a pair of field name and address for each plain and secure virtual address
	 * of an instance.
	 */
	private static Stream<List<String>> addresses(EurekaInstance instance) {
		return Stream.of("vipAddress", "secureVipAddress").flatMap((field) -> {
			String addresses = instance.shown().path(field).asString("");
			return Stream.of(addresses.split(",")).map((address) -> List.of(field, address));
		});
	}

	/**
	 * Formats the instance counts by status as Eureka's hash code, such as
	 * {@code DOWN_1_UP_3_}.
	 */
	private static String hash(Map<String, Integer> statuses) {
		return statuses.entrySet()
			.stream()
			.map((each) -> each.getKey() + "_" + each.getValue() + "_")
			.collect(Collectors.joining());
	}

	/**
	 * Returns the document that is cached for the given pages, or creates it from the
	 * entries that match the filter.
	 */
	private EurekaDocument document(EurekaPages pages, Predicate<Entry> wanted) {
		return this.answers.computeIfAbsent(pages, (key) -> pages.document(this.madeAt, hash(this.statuses),
				this.entries.values().stream().filter(wanted).toList()));
	}

	/**
	 * Returns the listed instances of an application, ignoring case, or of all
	 * applications if the name is {@code null}.
	 */
	synchronized List<EurekaInstance> instances(@Nullable String name) {
		Map<String, Entry> found = this.entries;
		if (name != null) {
			String app = name.toUpperCase(Locale.ROOT);
			found = this.entries.subMap(app + "\0", app + "\1");
		}
		return found.values().stream().filter((each) -> !each.deleted).map((each) -> each.instance).toList();
	}

	synchronized EurekaDocument all() {
		return document(this.whole, (each) -> !each.deleted);
	}

	/**
	 * Returns the document for one application. The document is cached because it can be
	 * nearly as large as the whole list.
	 * @param name the name of the application, ignoring case
	 * @return the document, or {@code null} if the application has no instances
	 */
	synchronized @Nullable EurekaDocument application(String name) {
		String app = name.toUpperCase(Locale.ROOT);
		return this.answers.computeIfAbsent(app, (key) -> {
			ObjectNode content = JsonNodeFactory.instance.objectNode().put("name", app);
			instances(app).forEach((each) -> content.withArrayProperty("instance").add(each.shown()));
			return content.has("instance") ? EurekaDocument.of("application", content) : null;
		});
	}

	/**
	 * Returns the document with the instances that have a virtual address.
	 * @param field the name of the address field, whose value may be a comma-separated
	 * list
	 * @param address the address, which must match exactly, as in Eureka
	 * @return the document, which is empty if no instance matches
	 */
	synchronized EurekaDocument withAddress(String field, String address) {
		EurekaDocument known = this.answers.computeIfAbsent(List.of(field, address), (key) -> {
			List<Entry> found = this.byAddress.get(List.of(field, address)).sorted().map(this.entries::get).toList();
			if (found.isEmpty()) {
				return null;
			}
			Map<String, Integer> counted = new TreeMap<>();
			for (Entry entry : found) {
				counted.merge(entry.instance.status(), 1, Integer::sum);
			}
			return new EurekaPages().document(this.madeAt, hash(counted), found);
		});
		if (known != null) {
			return known;
		}
		return new EurekaPages().document(this.madeAt, "", List.of());
	}

	/**
	 * Returns the changes since a client last fetched the list.
	 * @param asOf the time at which the client's list was up to date, in milliseconds. If
	 * {@code null}, the client is assumed to poll more often than every three minutes, as
	 * Eureka clients usually do
	 * @param now the current time in milliseconds
	 * @return the changes, or {@link #UNKNOWN_CHANGES} if this replica may not know all
	 * of them
	 */
	synchronized EurekaDocument changes(@Nullable Long asOf, long now) {
		long kept = now - KEPT;
		long from = (asOf != null) ? asOf - TOLERANCE : kept;
		if (from < Math.max(kept, this.firstMadeAt)) {
			return UNKNOWN_CHANGES;
		}
		Map<Long, EurekaPages> old = this.steps.headMap(kept / STEP);
		old.values().forEach(this.answers::remove);
		old.clear();
		long deltaStart = kept;
		if (asOf != null) {
			deltaStart = Math.max(kept, Math.min(asOf - LOST, now));
		}
		long step = deltaStart / STEP;
		// The entries of the initial list may be old, so they do not count as changes.
		return document(this.steps.computeIfAbsent(step, (key) -> new EurekaPages()),
				(each) -> each.changedAt >= step * STEP && each.changedAt > this.firstMadeAt);
	}

}
