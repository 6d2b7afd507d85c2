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
 * All instances, and the changes of the last minutes. Eureka's clients fetch the whole
 * list once, and then the changes. With these comes a hash code, which counts the
 * instances by status: a client that counts something else fetches the whole list again.
 * Thread-safe.
 */
final class EurekaList {

	/** Changes without a hash code: clients then fetch the whole list at once. */
	static final EurekaDocument UNKNOWN_CHANGES = new EurekaPages().document(1, null, List.of());

	/** A Eureka server sends a change for the same time. */
	private static final long KEPT = Duration.ofMinutes(3).toMillis();

	/** By how much two replicas may differ: their clocks, and what they know. */
	private static final long TOLERANCE = Duration.ofSeconds(10).toMillis();

	/** A client may have lost so many answers, and keeps the cookie of a lost one. */
	private static final long LOST = Duration.ofSeconds(90).toMillis();

	/** The clients of so long share an answer. */
	private static final long STEP = Duration.ofSeconds(10).toMillis();

	/**
	 * By id, of all applications. Clients keep one instance for an application and an id,
	 * so only the newest is listed. A client that has registered again may still be there
	 * as a suspect.
	 */
	private final Map<String, List<EurekaInstance>> byId = new HashMap<>();

	/** By {@link #position}, what is listed and what was deleted lately. */
	private final NavigableMap<String, Entry> entries = new TreeMap<>();

	/** By field and virtual address, the positions of the listed instances. */
	private final SetMap<List<String>, String> byAddress = new SetMap<>();

	private final Map<String, Integer> statuses = new TreeMap<>();

	private final EurekaPages whole = new EurekaPages();

	/** The changes since a time, by the number of the {@link #STEP} in which it lies. */
	private final NavigableMap<Long, EurekaPages> steps = new TreeMap<>();

	/** By question, the answers since the last change. */
	private final Map<Object, EurekaDocument> answers = new HashMap<>();

	private long firstMadeAt = Long.MAX_VALUE;

	private long madeAt;

	/**
	 * Changes the list at once.
	 * @param gone what was added before, and is gone or has changed
	 * @param added what is new or has changed
	 * @param now the time in milliseconds, when the instances were read or a little
	 * before
	 */
	synchronized void change(Collection<EurekaInstance> gone, Collection<EurekaInstance> added, long now) {
		gone.forEach((each) -> withSameId(each).remove(each));
		added.forEach((each) -> withSameId(each).add(each));
		Stream.concat(gone.stream(), added.stream()).forEach((each) -> listNewest(each, now));
		if (now / STEP != this.madeAt / STEP) {
			this.entries.values().removeIf((each) -> each.deleted && each.changedAt < now - KEPT);
		}
		this.firstMadeAt = Math.min(this.firstMadeAt, now);
		this.madeAt = now;
		this.answers.clear();
	}

	private List<EurekaInstance> withSameId(EurekaInstance instance) {
		return this.byId.computeIfAbsent(instance.id(), (id) -> new ArrayList<>(1));
	}

	private void listNewest(EurekaInstance changed, long now) {
		String position = position(changed, false);
		Entry before = this.entries.remove(position);
		if (before != null) {
			addresses(before.instance).forEach((address) -> this.byAddress.remove(address, position));
			this.statuses.computeIfPresent(before.instance.status(), (status, count) -> (count > 1) ? count - 1 : null);
		}
		newest(changed.app(), changed.id()).ifPresentOrElse((newest) -> {
			this.statuses.merge(newest.status(), 1, Integer::sum);
			this.entries.remove(position(newest, true));
			addresses(newest).forEach((address) -> this.byAddress.add(address, position));
			this.entries.put(position, new Entry(newest, false, now));
		}, () -> this.entries.put(position(changed, true), new Entry(changed, true, now)));
		this.byId.remove(changed.id(), List.of());
	}

	/**
	 * The instance that is listed with an id.
	 * @param app its application in any case; {@code null} for the first application that
	 * has the id
	 */
	synchronized Optional<EurekaInstance> newest(@Nullable String app, String id) {
		return this.byId.getOrDefault(id, List.of())
			.stream()
			.filter((each) -> app == null || each.app().equals(app.toUpperCase(Locale.ROOT)))
			.min(Comparator.comparing(EurekaInstance::app).thenComparingLong((each) -> -each.instance().czxid()));
	}

	/**
	 * A client that does not know an application yet takes over all that is sent of it.
	 * What is deleted comes last, so that the client removes it again.
	 */
	private static String position(EurekaInstance instance, boolean deleted) {
		return instance.app() + (deleted ? "\1" : "\0") + instance.id();
	}

	private static Stream<List<String>> addresses(EurekaInstance instance) {
		return Stream.of("vipAddress", "secureVipAddress").flatMap((field) -> {
			String addresses = instance.shown().path(field).asString("");
			return Stream.of(addresses.split(",")).map((address) -> List.of(field, address));
		});
	}

	private static String hash(Map<String, Integer> statuses) {
		return statuses.entrySet()
			.stream()
			.map((each) -> each.getKey() + "_" + each.getValue() + "_")
			.collect(Collectors.joining());
	}

	private EurekaDocument document(EurekaPages pages, Predicate<Entry> wanted) {
		return this.answers.computeIfAbsent(pages, (key) -> pages.document(this.madeAt, hash(this.statuses),
				this.entries.values().stream().filter(wanted).toList()));
	}

	/** The instances of an application in any case; of all for {@code null}. */
	synchronized List<EurekaInstance> instances(@Nullable String name) {
		String app = (name != null) ? name.toUpperCase(Locale.ROOT) : null;
		Map<String, Entry> found = (app != null) ? this.entries.subMap(app + "\0", app + "\1") : this.entries;
		return found.values().stream().filter((each) -> !each.deleted).map((each) -> each.instance).toList();
	}

	synchronized EurekaDocument all() {
		return document(this.whole, (each) -> !each.deleted);
	}

	/**
	 * One application, made once for all who ask: it can be nearly as large as the list.
	 * @param name its name in any case
	 * @return the document; {@code null} if there is none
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
	 * The instances with a virtual address.
	 * @param field the field of the address, which may name several with commas
	 * @param address the address, as Eureka in exactly this form
	 * @return the document, also if there is no such instance
	 */
	synchronized EurekaDocument withAddress(String field, String address) {
		EurekaDocument known = this.answers.computeIfAbsent(List.of(field, address), (key) -> {
			List<Entry> found = this.byAddress.get(List.of(field, address)).sorted().map(this.entries::get).toList();
			Map<String, Integer> counted = new TreeMap<>();
			found.forEach((each) -> counted.merge(each.instance.status(), 1, Integer::sum));
			return found.isEmpty() ? null : new EurekaPages().document(this.madeAt, hash(counted), found);
		});
		return (known != null) ? known : new EurekaPages().document(this.madeAt, "", List.of());
	}

	/**
	 * What has changed since a client's list.
	 * @param asOf when the client's list was right, in milliseconds; {@code null} if the
	 * client does not tell this. It then asks more often than every three minutes, as
	 * Eureka's clients usually do
	 * @param now the time in milliseconds
	 * @return the changes; {@link #UNKNOWN_CHANGES} if this replica may not know all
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
		long step = ((asOf != null) ? Math.max(kept, Math.min(asOf - LOST, now)) : kept) / STEP;
		// What stands in the first list may be old.
		return document(this.steps.computeIfAbsent(step, (key) -> new EurekaPages()),
				(each) -> each.changedAt >= step * STEP && each.changedAt > this.firstMadeAt);
	}

}
