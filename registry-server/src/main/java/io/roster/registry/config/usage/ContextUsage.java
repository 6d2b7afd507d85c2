package io.roster.registry.config.usage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.roster.discovery.report.HiddenList;
import io.roster.registry.config.usage.ContextReports.Mention;
import io.roster.registry.config.usage.UsageView.Example;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * What the running instances do with the values of one context. The cost for a value
 * grows with the instances that list the value, and not with all instances.
 */
@RequiredArgsConstructor(access = AccessLevel.PACKAGE)
public final class ContextUsage {

	static final int EXAMPLES = 10;

	private final ContextReports reports;

	private final SilentInstances silent;

	private final boolean isForAll;

	/**
	 * Counts the running instances that import the context, or may do so.
	 * @return their number
	 */
	public int instances() {
		return this.reports.importers() + this.silent.count();
	}

	/**
	 * The properties of which an instance keeps an old value.
	 * @return their names, in alphabetical order
	 */
	public Stream<String> keptKeys() {
		Predicate<Mention> isKept = (each) -> each.isRefusal() || each.entry().state() == UseState.RESTART;
		return this.reports.mentions().keySet().stream().filter((key) -> mentions(key).stream().anyMatch(isKept));
	}

	/**
	 * Who refuses a value.
	 * @param key the name of the property
	 * @param version the zxid of the value
	 * @return {@code null} if no instance refuses it
	 */
	public @Nullable RefusalView refusal(String key, long version) {
		List<Mention> refusals = mentions(key).stream()
			.filter((each) -> each.isRefusal() && (!each.isOfImporter() || each.report().revision() >= version))
			.toList();
		List<String> reasons = refusals.stream()
			.map((each) -> each.entry().reason())
			.filter(Objects::nonNull)
			.distinct()
			.limit(EXAMPLES)
			.toList();
		return refusals.isEmpty() ? null
				: new RefusalView(refusals.size(), (instances() >= refusals.size()) ? instances() : null, reasons);
	}

	/**
	 * What each instance does with a value, or with its deletion.
	 * @param key the name of the property
	 * @param version the zxid of the value or the deletion
	 * @return the instances by their states
	 */
	public UsageView of(String key, long version) {
		Tally tally = new Tally();
		Set<Report> counted = Collections.newSetFromMap(new IdentityHashMap<>());
		int earlierVersions = 0;
		for (Mention mention : mentions(key)) {
			Report report = mention.report();
			boolean hasRead = report.revision() >= version;
			earlierVersions += (report.application() == null) ? 1 : 0;
			if (hasRead || !mention.isOfImporter()) {
				tally.add(hasRead ? mention.entry().state() : UseState.PENDING, 1,
						Stream.of(new Example(report.instance(), hasRead ? mention.entry().reason() : null)));
			}
			if (hasRead && mention.isOfImporter()) {
				counted.add(report);
			}
		}
		int complete = (int) counted.stream().filter(Report::complete).count();
		addOthers(tally, this.reports.complete(), version, counted, complete, UseState.IN_USE);
		addOthers(tally, this.reports.incomplete(), version, counted, counted.size() - complete, UseState.UNKNOWN);
		// An instance of an earlier version is one of the silent ones, but which one?
		tally.add(UseState.UNKNOWN, this.silent.count() - earlierVersions, (earlierVersions > 0) ? Stream.empty()
				: this.silent.names().stream().map((name) -> new Example(name, null)));
		if (this.isForAll) {
			tally.ignoreUnreadIfAnyReads();
		}
		return tally.view(warnings(key));
	}

	private List<String> warnings(String key) {
		String list = HiddenList.listOf(key);
		Integer elements = (list != null) ? this.reports.hiddenElements().get(list) : null;
		if (elements == null) {
			return List.of();
		}
		return List.of("The stored list %s hides %d %s of the application's own list. Spring does not merge lists."
			.formatted(list, elements, (elements == 1) ? "element" : "elements"));
	}

	private List<Mention> mentions(String key) {
		return this.reports.mentions().getOrDefault(key, List.of());
	}

	private static void addOthers(Tally tally, List<Report> byRevision, long version, Set<Report> counted,
			int countedHere, UseState state) {
		int behind = behind(byRevision, version);
		List<Report> current = byRevision.subList(behind, byRevision.size());
		tally.add(UseState.PENDING, behind, byRevision.subList(0, behind).stream().map(ContextUsage::example));
		tally.add(state, current.size() - countedHere,
				current.stream().filter((report) -> !counted.contains(report)).map(ContextUsage::example));
	}

	/** How many reports are older than a version. */
	private static int behind(List<Report> byRevision, long version) {
		int from = 0;
		int to = byRevision.size();
		while (from < to) {
			int middle = (from + to) >>> 1;
			if (byRevision.get(middle).revision() < version) {
				from = middle + 1;
			}
			else {
				to = middle;
			}
		}
		return from;
	}

	private static Example example(Report report) {
		return new Example(report.instance(), null);
	}

	/** Counts instances by their state, and keeps the first ones. */
	private static final class Tally {

		private final Map<UseState, UsageView.Group> groups = new EnumMap<>(UseState.class);

		void add(UseState state, int count, Stream<Example> more) {
			if (count > 0) {
				UsageView.Group before = this.groups.getOrDefault(state, new UsageView.Group(state, 0, List.of()));
				List<Example> examples = new ArrayList<>(before.examples());
				more.limit(EXAMPLES - examples.size()).forEach(examples::add);
				this.groups.put(state, new UsageView.Group(state, before.count() + count, examples));
			}
		}

		/** Most applications do not need most of the values for all applications. */
		void ignoreUnreadIfAnyReads() {
			if (Stream.of(UseState.IN_USE, UseState.RESTART, UseState.REFUSED).anyMatch(this.groups::containsKey)) {
				this.groups.remove(UseState.UNREAD);
			}
		}

		UsageView view(List<String> warnings) {
			return new UsageView(this.groups.values().stream().mapToInt(UsageView.Group::count).sum(),
					List.copyOf(this.groups.values()), warnings);
		}

	}

}
