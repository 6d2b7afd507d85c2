package io.roster.config.spring.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.config.spring.beans.Verdict;
import io.roster.config.spring.trial.ConfigState.Refusal;
import io.roster.config.spring.values.ValueAddress;
import io.roster.discovery.report.HiddenList;
import io.roster.discovery.report.ReportOnConfig;
import io.roster.discovery.report.ReportOnConfig.Kind;
import io.roster.discovery.report.ReportOnConfig.Note;
import io.roster.discovery.report.ReportOnConfig.Refused;

/**
 * Builds the {@link ReportOnConfig} of an instance from the reports of its application
 * contexts. Most instances have one context.
 *
 * @param application the name of the application
 * @param parts the reports of the contexts, in the order of their start; not empty
 */
record CombinedReport(String application, List<ContextReport> parts) {

	/**
	 * The maximum number of refusals, and of notes. A single type error may affect a long
	 * list.
	 */
	private static final int MAX_ENTRIES = ReportOnConfig.MAX_ENTRIES;

	/**
	 * Returns the report as JSON, with the application, instance, revision, contexts,
	 * refusals and hidden lists, and a note for each value that is not known to be used.
	 * If there are more than {@link #MAX_ENTRIES} refusals or notes, the report is
	 * truncated and marked as incomplete, and up to half of that limit goes to notes on
	 * the newest values. These come first and are listed even if they are used, because
	 * the state of an omitted value is then unknown.
	 */
	String toJson() {
		Map<ValueAddress, Refusal> refusals = new LinkedHashMap<>();
		this.parts.forEach((part) -> refusals.putAll(part.refusals()));
		Map<ValueAddress, Verdict> verdicts = verdicts(refusals);
		List<Map.Entry<ValueAddress, Verdict>> unused = verdicts.entrySet()
			.stream()
			.filter((each) -> each.getValue().kind() != Kind.USED)
			.sorted(Comparator.comparing((each) -> each.getValue().kind()))
			.toList();
		List<Note> missed = missedNotes();
		int maxNotes = MAX_ENTRIES - missed.size();
		boolean truncated = refusals.size() > MAX_ENTRIES || unused.size() > maxNotes;
		int newestCount = truncated ? MAX_ENTRIES / 2 : 0;
		List<Note> notes = Stream.concat(verdicts.entrySet().stream().limit(newestCount), unused.stream())
			.distinct()
			.limit(maxNotes)
			.map((each) -> toNote(each.getKey(), each.getValue()))
			.collect(Collectors.toCollection(ArrayList::new));
		notes.addAll(missed);
		List<Refused> refused = refusals.values().stream().limit(MAX_ENTRIES).map(CombinedReport::toRefused).toList();
		List<String> imports = this.parts.stream().flatMap((part) -> part.imports().stream()).distinct().toList();
		List<HiddenList> hidden = this.parts.stream()
			.flatMap((part) -> part.hiddenLists().stream())
			.distinct()
			.toList();
		return new ReportOnConfig(this.application, instance(), revision(), imports, refused, notes, hidden, !truncated)
			.toJson();
	}

	/** These are further notes, because other instances rely on the ordinary reasons. */
	private List<Note> missedNotes() {
		return this.parts.stream()
			.flatMap((part) -> part.missed().entrySet().stream())
			.map((each) -> toNote(each.getKey(), new Verdict(each.getValue(), Note.MISSED_AT_START)))
			.distinct()
			.limit(MAX_ENTRIES / 4)
			.toList();
	}

	/**
	 * Returns a report that says nothing about any value.
	 */
	String toJsonWithoutImports() {
		return new ReportOnConfig(this.application, instance(), revision(), List.of(), List.of(), List.of(), List.of(),
				false)
			.toJson();
	}

	private String instance() {
		return this.parts.getLast().instance();
	}

	/**
	 * The lowest revision counts only while a context lags, because contexts with
	 * different imports never reach the same revision.
	 */
	private long revision() {
		LongSummaryStatistics revisions = this.parts.stream()
			.mapToLong((part) -> part.read().revision())
			.summaryStatistics();
		boolean allAgree = this.parts.stream().allMatch((part) -> this.parts.stream().allMatch(part::isKnownTo));
		return allAgree ? revisions.getMax() : revisions.getMin();
	}

	private Map<ValueAddress, Verdict> verdicts(Map<ValueAddress, Refusal> refusals) {
		Map<ValueAddress, Verdict> verdicts = new LinkedHashMap<>();
		for (ContextReport part : this.parts) {
			part.untaken().forEach((key, isRead) -> {
				if (!isRefreshed(key)) {
					verdicts.put(key, Verdict.NOT_REFRESHED);
				}
				else if (isRead && !refusals.containsKey(key)) {
					verdicts.put(key, new Verdict(Kind.RESTART, "an application context without a refresh reads it"));
				}
			});
		}
		for (ContextReport part : this.parts) {
			part.verdicts().forEach((key, verdict) -> {
				boolean isRefusedElsewhere = refusals.containsKey(key) && !part.refusals().containsKey(key);
				if (!isRefusedElsewhere) {
					verdicts.merge(key, verdict, CombinedReport::combine);
				}
			});
		}
		return verdicts;
	}

	private boolean isRefreshed(ValueAddress key) {
		return this.parts.stream().anyMatch((part) -> part.refreshes() && part.imports().contains(key.context()));
	}

	/** Returns the less favorable verdict among the contexts that read the value. */
	private static Verdict combine(Verdict first, Verdict second) {
		return Stream.of(first, second)
			.filter((verdict) -> verdict.kind() != Kind.UNREAD)
			.min(Comparator.comparing(Verdict::kind))
			.orElse(second);
	}

	/** Uses the wording of the reason that every viewer may read. */
	private static Refused toRefused(Refusal refusal) {
		ValueAddress key = refusal.change().key();
		return new Refused(key.context(), key.property(), refusal.reason().reported(), refusal.reason().quoted());
	}

	private static Note toNote(ValueAddress key, Verdict verdict) {
		return new Note(key.context(), key.property(), verdict.kind(), verdict.reason(), verdict.quoted());
	}

}
