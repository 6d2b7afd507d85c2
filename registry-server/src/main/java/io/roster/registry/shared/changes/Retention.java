package io.roster.registry.shared.changes;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Selects recent entries of the change log, so that a step with many entries does not
 * displace the steps before it. A step is a transaction, or the change of a host. An
 * instance is given each entry once, newest first.
 */
public final class Retention {

	/** The number of entries that remain of an older step. */
	static final int ENTRIES_PER_STEP = 10;

	private final int size;

	/** The number of entries so far, for each of the latest steps. */
	private final Map<String, Integer> steps = new HashMap<>();

	/** The number of entries so far, in which the change of a host counts as one. */
	private int entries;

	private int entriesOfHosts;

	/**
	 * Creates a selection of the latest entries, of the latest entries of hosts, and of a
	 * few entries of each of the latest steps.
	 * @param size the number of each of these
	 */
	public Retention(int size) {
		this.size = size;
	}

	/**
	 * Returns whether the next entry is selected.
	 * @param revision the transaction of the entry
	 * @param hostChange the change of a host that the entry belongs to, if any
	 * @return {@code false} if the entry is too old
	 */
	public boolean keeps(long revision, @Nullable String hostChange) {
		String step = (hostChange != null) ? "host " + hostChange : Long.toString(revision);
		if (this.steps.size() == this.size && !this.steps.containsKey(step)) {
			return false;
		}
		int entriesOfStep = this.steps.merge(step, 1, Integer::sum);
		if (hostChange == null || entriesOfStep == 1) {
			this.entries++;
		}
		if (hostChange != null) {
			this.entriesOfHosts++;
		}
		int position = (hostChange != null) ? this.entriesOfHosts : this.entries;
		return position <= this.size || entriesOfStep <= ENTRIES_PER_STEP;
	}

}
