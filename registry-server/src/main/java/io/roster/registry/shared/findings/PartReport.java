package io.roster.registry.shared.findings;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What one {@link FindingSource} has found in one inspection.
 */
public final class PartReport {

	private final List<Finding> findings = new ArrayList<>();

	final Map<String, String> summary = new LinkedHashMap<>();

	final Set<Kind> explained = EnumSet.noneOf(Kind.class);

	boolean incomplete;

	public void add(Finding finding) {
		this.findings.add(finding);
	}

	/** Adds a finding about a part that another server may be able to read. */
	public void addUnread(Finding finding) {
		this.incomplete = true;
		add(finding);
	}

	/** Hides all findings of a kind, because this report names their cause. */
	public void explain(Kind consequence) {
		this.explained.add(consequence);
	}

	/** Adds all that an earlier inspection has found. */
	public void include(PartReport other) {
		this.findings.addAll(other.findings);
		this.summary.putAll(other.summary);
		this.explained.addAll(other.explained);
		this.incomplete |= other.incomplete;
	}

	public List<Finding> findings() {
		return List.copyOf(this.findings);
	}

	/** Sets a line of the summary, such as "3 held, 0 waiting" for the topic "Locks". */
	public void summarize(String topic, String text) {
		this.summary.put(topic, text);
	}

}
