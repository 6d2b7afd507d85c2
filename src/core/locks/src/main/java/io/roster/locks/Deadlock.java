package io.roster.locks;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A group of owners that wait for each other, so that none of them can proceed until one
 * gives up.
 *
 * @param owners the names of the deadlocked owners
 * @param locks the names of the locks that the owners are waiting for
 * @param waits the wait-for relations between the owners
 */
public record Deadlock(List<String> owners, List<String> locks, List<Wait> waits) {

	/**
	 * The maximum number of items per list in a description, which has to fit into a log
	 * line.
	 */
	private static final int MAX_DESCRIBED_ITEMS = 10;

	private static final int MAX_NAME_LENGTH = 100;

	public Deadlock {
		owners = List.copyOf(owners);
		locks = List.copyOf(locks);
		waits = List.copyOf(waits);
	}

	/**
	 * Describes the waits of this deadlock, such as "a waits for lock x behind b", in a
	 * single line without control characters. Long lists and names are truncated.
	 * @return the description
	 */
	public String describe() {
		return joinAbridged(this.waits, Deadlock::describeWait, ", ", ", and ");
	}

	private static String describeWait(Wait wait) {
		return sanitizeName(wait.owner()) + " waits for lock " + sanitizeName(wait.lock()) + " behind "
				+ joinAbridged(wait.waitsFor(), Deadlock::sanitizeName, " and ", " and ");
	}

	private static <T> String joinAbridged(List<T> items, Function<T, String> formatter, String separator,
			String beforeRest) {
		String text = items.stream().limit(MAX_DESCRIBED_ITEMS).map(formatter).collect(Collectors.joining(separator));
		int more = items.size() - MAX_DESCRIBED_ITEMS;
		if (more > 0) {
			return text + beforeRest + more + " more";
		}
		return text;
	}

	private static String sanitizeName(String text) {
		String line = text.replaceAll("\\p{Cntrl}", "?");
		if (line.length() > MAX_NAME_LENGTH) {
			return line.substring(0, MAX_NAME_LENGTH) + "…";
		}
		return line;
	}

	/**
	 * The wait of one deadlocked owner for one lock.
	 *
	 * @param owner the waiting owner
	 * @param lock the name of the lock
	 * @param waitsFor the owners that are ahead in the queue and are part of the deadlock
	 */
	public record Wait(String owner, String lock, @JsonProperty("for") List<String> waitsFor) {

		public Wait {
			waitsFor = List.copyOf(waitsFor);
		}

	}

}
