package io.roster.registry.shared.findings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What one {@link FindingSource} has found in one inspection.
 */
public final class PartReport {

	private final List<Finding> findings = new ArrayList<>();

	final Map<String, String> summary = new LinkedHashMap<>();

	boolean incomplete;

	public void add(Finding finding) {
		this.findings.add(finding);
	}

	/** Adds a finding about a part that another server may be able to read. */
	public void addUnread(Finding finding) {
		this.incomplete = true;
		add(finding);
	}

	/** Adds all that an earlier inspection has found. */
	public void include(PartReport other) {
		this.findings.addAll(other.findings);
		this.summary.putAll(other.summary);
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
