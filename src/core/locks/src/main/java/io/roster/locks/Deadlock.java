package io.roster.locks;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Owners who wait for each other, so that none of them goes on before one gives up.
 *
 * @param owners who they are
 * @param locks the locks that they wait for
 * @param waits who waits for whom
 */
public record Deadlock(List<String> owners, List<String> locks, List<Wait> waits) {

	/** What a line of the log has room for. */
	private static final int DESCRIBED = 10;

	private static final int NAME_CHARS = 100;

	public Deadlock {
		owners = List.copyOf(owners);
		locks = List.copyOf(locks);
		waits = List.copyOf(waits);
	}

	/**
	 * Says it in one line without control characters, shortened where it is long.
	 * @return the line
	 */
	public String describe() {
		return abridged(this.waits, Deadlock::clause, ", ", ", and ");
	}

	private static String clause(Wait wait) {
		return name(wait.owner()) + " waits for lock " + name(wait.lock()) + " behind "
				+ abridged(wait.waitsFor(), Deadlock::name, " and ", " and ");
	}

	/** Lists the first items, and counts the rest. */
	private static <T> String abridged(List<T> items, Function<T, String> form, String separator, String beforeRest) {
		String text = items.stream().limit(DESCRIBED).map(form).collect(Collectors.joining(separator));
		int more = items.size() - DESCRIBED;
		return (more > 0) ? text + beforeRest + more + " more" : text;
	}

	private static String name(String text) {
		String line = text.replaceAll("\\p{Cntrl}", "?");
		return (line.length() > NAME_CHARS) ? line.substring(0, NAME_CHARS) + "…" : line;
	}

	/**
	 * One wait in it.
	 *
	 * @param owner who waits
	 * @param lock for which lock
	 * @param waitsFor the owners in front who are part of the deadlock
	 */
	public record Wait(String owner, String lock, @JsonProperty("for") List<String> waitsFor) {

		public Wait {
			waitsFor = List.copyOf(waitsFor);
		}

	}

}
