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
	static final EurekaDocument UNKNOWN_CHANGES = new EurekaPages().createDocument(1, null, List.of());

	/**
	 * How long changes are retained, as on a Eureka server.
	 */
	private static final long RETENTION_MILLIS = Duration.ofMinutes(3).toMillis();

	/**
	 * The tolerated difference between two replicas, due to clock skew and replication
	 * lag.
	 */
	private static final long TOLERANCE_MILLIS = Duration.ofSeconds(10).toMillis();

	/**
	 * How far a delta reaches back before the time in the client's cookie. A client may
	 * have lost the responses of this period, but still have stored their cookie.
	 */
	private static final long OVERLAP_MILLIS = Duration.ofSeconds(90).toMillis();

	/**
	 * The length of a time bucket. Clients whose deltas start in the same bucket share a
	 * response.
	 */
	private static final long BUCKET_MILLIS = Duration.ofSeconds(10).toMillis();

	/**
	 * The instances of all applications, by instance id. After a client has registered
	 * again, its old instance may still exist as a suspect. Only the newest is listed,
	 * because clients keep one instance per application and id.
	 */
	private final Map<String, List<EurekaInstance>> byId = new HashMap<>();

	/**
	 * The listed and the recently deleted instances, ordered by {@link #sortKey}.
	 */
	private final NavigableMap<String, Entry> entries = new TreeMap<>();

	private final SetMap<List<String>, String> byAddress = new SetMap<>();

	private final Map<String, Integer> statusCounts = new TreeMap<>();

	private final EurekaPages fullListPages = new EurekaPages();

	/**
	 * The page caches for deltas, by the number of the time bucket in which the delta
	 * starts.
	 */
	private final NavigableMap<Long, EurekaPages> deltaPages = new TreeMap<>();

	/**
	 * The documents that were created since the last change, by query.
	 */
	private final Map<Object, EurekaDocument> documentCache = new HashMap<>();

	private long firstUpdatedAt = Long.MAX_VALUE;

	private long updatedAt;

	/**
	 * Applies changes atomically, and invalidates the cached documents. Once per time
	 * bucket, also discards the deletions that are older than the retention period.
	 * @param removed the removed instances, and the old versions of changed instances
	 * @param added the new instances, and the new versions of changed instances
	 * @param now the time at which the instances were read, or slightly earlier, in
	 * milliseconds
	 */
	synchronized void applyChanges(Collection<EurekaInstance> removed, Collection<EurekaInstance> added, long now) {
		removed.forEach((each) -> withSameId(each).remove(each));
		added.forEach((each) -> withSameId(each).add(each));
		removed.forEach((each) -> updateEntry(each, now));
		added.forEach((each) -> updateEntry(each, now));
		if (now / BUCKET_MILLIS != this.updatedAt / BUCKET_MILLIS) {
			this.entries.values().removeIf((each) -> each.deleted && each.changedAt < now - RETENTION_MILLIS);
		}
		this.firstUpdatedAt = Math.min(this.firstUpdatedAt, now);
		this.updatedAt = now;
		this.documentCache.clear();
	}

	private List<EurekaInstance> withSameId(EurekaInstance instance) {
		return this.byId.computeIfAbsent(instance.id(), (_) -> new ArrayList<>(1));
	}

	private void updateEntry(EurekaInstance changed, long now) {
		String sortKey = sortKey(changed, false);
		Entry before = this.entries.remove(sortKey);
		if (before != null) {
			addressKeys(before.instance).forEach((address) -> this.byAddress.remove(address, sortKey));
			String oldStatus = before.instance.status();
			this.statusCounts.computeIfPresent(oldStatus, (_, count) -> count - 1);
			this.statusCounts.remove(oldStatus, 0);
		}
		EurekaInstance newest = findNewest(changed.app(), changed.id()).orElse(null);
		if (newest != null) {
			this.statusCounts.merge(newest.status(), 1, Integer::sum);
			this.entries.remove(sortKey(newest, true));
			addressKeys(newest).forEach((address) -> this.byAddress.add(address, sortKey));
			this.entries.put(sortKey, new Entry(newest, false, now));
		}
		else {
			this.entries.put(sortKey(changed, true), new Entry(changed, true, now));
		}
		this.byId.remove(changed.id(), List.of());
	}

	/**
	 * Returns the most recently created instance with the given id.
	 * @param app the name of the application, ignoring case, or {@code null} for the
	 * alphabetically first application that has the id
	 */
	synchronized Optional<EurekaInstance> findNewest(@Nullable String app, String id) {
		return this.byId.getOrDefault(id, List.of())
			.stream()
			.filter((each) -> app == null || each.app().equals(app.toUpperCase(Locale.ROOT)))
			.min(Comparator.comparing(EurekaInstance::app).thenComparingLong((each) -> -each.instance().czxid()));
	}

	/**
	 * A client that does not know an application yet adopts all instances that it
	 * receives for it. Deleted instances come last so that the client removes them again.
	 */
	private static String sortKey(EurekaInstance instance, boolean deleted) {
		String separator = deleted ? "\1" : "\0";
		return instance.app() + separator + instance.id();
	}

	private static Stream<List<String>> addressKeys(EurekaInstance instance) {
		return Stream.of("vipAddress", "secureVipAddress").flatMap((field) -> {
			String addresses = instance.json().path(field).asString("");
			return Stream.of(addresses.split(",")).map((address) -> List.of(field, address));
		});
	}

	private static String hash(Map<String, Integer> statuses) {
		return statuses.entrySet()
			.stream()
			.map((each) -> each.getKey() + "_" + each.getValue() + "_")
			.collect(Collectors.joining());
	}

	private EurekaDocument document(EurekaPages pages, Predicate<Entry> filter) {
		return this.documentCache.computeIfAbsent(pages, (_) -> pages.createDocument(this.updatedAt,
				hash(this.statusCounts), this.entries.values().stream().filter(filter).toList()));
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

	/**
	 * Returns the cached document with all instances except the deleted ones.
	 */
	synchronized EurekaDocument all() {
		return document(this.fullListPages, (each) -> !each.deleted);
	}

	/**
	 * Returns the document for one application. The document is cached because it can be
	 * nearly as large as the whole list.
	 * @param name the name of the application, ignoring case
	 * @return the document, or {@code null} if the application has no instances
	 */
	synchronized @Nullable EurekaDocument application(String name) {
		String app = name.toUpperCase(Locale.ROOT);
		return this.documentCache.computeIfAbsent(app, (_) -> {
			List<EurekaInstance> instances = instances(app);
			if (instances.isEmpty()) {
				return null;
			}
			return EurekaDocument.of("application", instances, (access) -> {
				ObjectNode content = JsonNodeFactory.instance.objectNode().put("name", app);
				instances.forEach((each) -> content.withArrayProperty("instance").add(each.json(access)));
				return content;
			});
		});
	}

	/**
	 * Returns the document with the instances that have a virtual address. Its hash code
	 * counts only these instances. The document is cached unless it is empty.
	 * @param field the name of the address field, whose value may be a comma-separated
	 * list
	 * @param address the address, which must match exactly, as in Eureka
	 * @return the document, which is empty if no instance matches
	 */
	synchronized EurekaDocument withAddress(String field, String address) {
		EurekaDocument cached = this.documentCache.computeIfAbsent(List.of(field, address), (_) -> {
			List<Entry> found = this.byAddress.get(List.of(field, address)).sorted().map(this.entries::get).toList();
			if (found.isEmpty()) {
				return null;
			}
			Map<String, Integer> counted = new TreeMap<>();
			for (Entry entry : found) {
				counted.merge(entry.instance.status(), 1, Integer::sum);
			}
			return new EurekaPages().createDocument(this.updatedAt, hash(counted), found);
		});
		if (cached != null) {
			return cached;
		}
		return new EurekaPages().createDocument(this.updatedAt, "", List.of());
	}

	/**
	 * Returns the changes since a client last fetched the list, with some overlap. Also
	 * evicts the cached deltas that have expired.
	 * @param asOf the time at which the client's list was up to date, in milliseconds. If
	 * {@code null}, the client is assumed to poll more often than every three minutes, as
	 * Eureka clients usually do
	 * @param now the current time in milliseconds
	 * @return the changes, or {@link #UNKNOWN_CHANGES} if the client's list may predate
	 * the retention period or the first update of this list
	 */
	synchronized EurekaDocument changes(@Nullable Long asOf, long now) {
		long retainedSince = now - RETENTION_MILLIS;
		long from = (asOf != null) ? asOf - TOLERANCE_MILLIS : retainedSince;
		if (from < Math.max(retainedSince, this.firstUpdatedAt)) {
			return UNKNOWN_CHANGES;
		}
		Map<Long, EurekaPages> old = this.deltaPages.headMap(retainedSince / BUCKET_MILLIS);
		old.values().forEach(this.documentCache::remove);
		old.clear();
		long deltaStart = retainedSince;
		if (asOf != null) {
			deltaStart = Math.max(retainedSince, Math.min(asOf - OVERLAP_MILLIS, now));
		}
		long bucket = deltaStart / BUCKET_MILLIS;
		// The entries of the initial list may be old, so they do not count as changes.
		return document(this.deltaPages.computeIfAbsent(bucket, (_) -> new EurekaPages()),
				(each) -> each.changedAt >= bucket * BUCKET_MILLIS && each.changedAt > this.firstUpdatedAt);
	}

}
