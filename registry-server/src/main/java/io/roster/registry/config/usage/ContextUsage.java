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
 * Evaluates how the running instances use the values of one configuration context. The
 * cost per value grows with the number of instances whose reports mention the value,
 * rather than with the number of all instances.
 */
@RequiredArgsConstructor(access = AccessLevel.PACKAGE)
public final class ContextUsage {

	/**
	 * The maximum number of instances or reasons that are listed as examples.
	 */
	static final int MAX_EXAMPLES = 10;

	private final ContextReports reports;

	private final SilentInstances silent;

	private final boolean isSharedContext;

	/**
	 * Counts the running instances that import the context, or that may do so without
	 * reporting it.
	 * @return the number of instances
	 */
	public int countInstances() {
		return this.reports.countImporters() + this.silent.count();
	}

	/**
	 * Returns the properties for which an instance keeps an old value, because it refuses
	 * the change or needs a restart.
	 * @return the property names, in alphabetical order
	 */
	public Stream<String> keptKeys() {
		Predicate<Mention> isKept = (each) -> each.isRefusal() || each.entry().state() == UseState.RESTART;
		return this.reports.mentions().keySet().stream().filter((key) -> mentions(key).stream().anyMatch(isKept));
	}

	/**
	 * Returns how many instances refuse a value, with up to ten distinct reasons. Ignores
	 * the refusal of an instance whose report is older than the given version.
	 * @param key the name of the property
	 * @param version the zxid of the value
	 * @return the summary, or {@code null} if no instance refuses the value
	 */
	public @Nullable RefusalView findRefusal(String key, long version) {
		List<Mention> refusals = new ArrayList<>();
		for (Mention mention : mentions(key)) {
			boolean isOutdated = mention.report().revision() < version;
			if (mention.isRefusal() && !isOutdated) {
				refusals.add(mention);
			}
		}
		if (refusals.isEmpty()) {
			return null;
		}
		List<ReportedReason> reasons = refusals.stream()
			.map((each) -> each.entry().reason())
			.filter(Objects::nonNull)
			.distinct()
			.limit(MAX_EXAMPLES)
			.toList();
		return new RefusalView(refusals.size(), countInstances(),
				reasons.stream().map(ReportedReason::text).distinct().toList(), reasons);
	}

	/**
	 * Returns the state of a value, or of its deletion, in the running instances, with a
	 * warning if the value hides elements of a list.
	 * <p>
	 * An instance whose report is older than the version is pending. An instance that
	 * does not mention the value uses it if its report is complete, and is unknown if its
	 * report is incomplete or missing. For a shared value that some instance reads, the
	 * instances that do not read it are omitted.
	 * @param key the name of the property
	 * @param version the zxid of the value or the deletion
	 * @return the instances, grouped by state
	 */
	public UsageView getUsage(String key, long version) {
		Tally tally = new Tally();
		Set<Report> counted = Collections.newSetFromMap(new IdentityHashMap<>());
		for (Mention mention : mentions(key)) {
			Report report = mention.report();
			if (report.revision() >= version) {
				tally.add(mention.entry().state(), 1,
						Stream.of(Example.of(report.instance(), mention.entry().reason())));
				counted.add(report);
			}
		}
		int complete = (int) counted.stream().filter(Report::complete).count();
		addRemainingReports(tally, this.reports.complete(), version, counted, complete, UseState.IN_USE);
		addRemainingReports(tally, this.reports.incomplete(), version, counted, counted.size() - complete,
				UseState.UNKNOWN);
		tally.add(UseState.UNKNOWN, this.silent.count(),
				this.silent.names().stream().map((name) -> Example.of(name, null)));
		if (this.isSharedContext) {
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
		String noun = (elements == 1) ? "element" : "elements";
		return List.of("The stored list %s hides %d %s of the application's own list. Spring does not merge lists."
			.formatted(list, elements, noun));
	}

	private List<Mention> mentions(String key) {
		return this.reports.mentions().getOrDefault(key, List.of());
	}

	/**
	 * The tally already includes the {@code counted} reports, none of which is older than
	 * the version. Of those, {@code countedHere} are in {@code byRevision}.
	 */
	private static void addRemainingReports(Tally tally, List<Report> byRevision, long version, Set<Report> counted,
			int countedHere, UseState state) {
		int behind = countOlderReports(byRevision, version);
		List<Report> current = byRevision.subList(behind, byRevision.size());
		tally.add(UseState.PENDING, behind, byRevision.subList(0, behind).stream().map(ContextUsage::toExample));
		tally.add(state, current.size() - countedHere,
				current.stream().filter((report) -> !counted.contains(report)).map(ContextUsage::toExample));
	}

	private static int countOlderReports(List<Report> byRevision, long version) {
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

	private static Example toExample(Report report) {
		return Example.of(report.instance(), null);
	}

	/**
	 * The number of instances in each state, with the first few instances as examples.
	 */
	private static final class Tally {

		private final Map<UseState, UsageView.Group> groups = new EnumMap<>(UseState.class);

		/**
		 * Adds instances to a state, and keeps their examples up to the limit. Does
		 * nothing unless the count is positive.
		 */
		void add(UseState state, int count, Stream<Example> newExamples) {
			if (count > 0) {
				UsageView.Group before = this.groups.getOrDefault(state, new UsageView.Group(state, 0, List.of()));
				List<Example> examples = new ArrayList<>(before.examples());
				examples.addAll(newExamples.limit(MAX_EXAMPLES - examples.size()).toList());
				this.groups.put(state, new UsageView.Group(state, before.count() + count, examples));
			}
		}

		/**
		 * Removes the {@code UNREAD} group if any instance uses the value, refuses it, or
		 * needs a restart for it. Most applications need only a few of the shared values.
		 */
		void ignoreUnreadIfAnyReads() {
			if (Stream.of(UseState.IN_USE, UseState.RESTART, UseState.REFUSED).anyMatch(this.groups::containsKey)) {
				this.groups.remove(UseState.UNREAD);
			}
		}

		/**
		 * Returns the groups in the order of their states, with the total number of
		 * instances and the given warnings.
		 */
		UsageView view(List<String> warnings) {
			return new UsageView(this.groups.values().stream().mapToInt(UsageView.Group::count).sum(),
					List.copyOf(this.groups.values()), warnings);
		}

	}

}
