package io.roster.registry.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Groups repeated events into the lines of the activity feed. The result depends only on
 * the events, so all replicas show the same lines.
 */
public final class ActivityFold {

	/**
	 * The maximum gap between two events of the same line.
	 */
	private static final Duration PAUSE = Duration.ofMinutes(10);

	private static final int MOST_LINES = 500;

	/**
	 * The period for which the console needs all lines, to show which instances are
	 * missing or flapping.
	 */
	private static final Duration RECENT = Duration.ofHours(1);

	private static final int MOST_RECENT_LINES = 5_000;

	private static final int MOST_PLACES = 50;

	private static final int MINUTES = 60;

	private ActivityFold() {
	}

	/**
	 * Groups similar events that occurred in close succession into lines.
	 * @param events the events, in any order
	 * @return the lines, newest first: the newest 500, or up to 5,000 if they belong to
	 * the hour before the newest event
	 */
	public static List<Activity> fold(Collection<ActivityEvent> events) {
		List<ActivityEvent> latest = events.stream()
			.sorted(Comparator.comparing(ActivityEvent::at).reversed())
			.toList();
		List<Line> lines = new ArrayList<>();
		Map<List<String>, Line> open = new HashMap<>();
		latest.forEach((event) -> {
			boolean isRecent = event.at().isAfter(latest.get(0).at().minus(RECENT));
			Line line = open.get(event.key());
			if (line != null && !event.at().isBefore(line.oldest.at().minus(PAUSE))) {
				line.add(event);
			}
			else if (lines.size() < (isRecent ? MOST_RECENT_LINES : MOST_LINES)) {
				Line next = new Line(event);
				lines.add(next);
				open.put(event.key(), next);
			}
		});
		return lines.stream().map(Line::activity).toList();
	}

	/**
	 * Accumulates the events of one line, which must be added from newest to oldest.
	 */
	private static final class Line {

		private final ActivityEvent newest;

		private ActivityEvent oldest;

		private int count;

		private final Map<String, Integer> places = new HashMap<>();

		private final TreeMap<Long, Integer> minutes = new TreeMap<>();

		Line(ActivityEvent newest) {
			this.newest = newest;
			this.oldest = newest;
			add(newest);
		}

		/**
		 * Adds an event as the oldest so far, and updates the counts in total, per place
		 * and per minute.
		 */
		void add(ActivityEvent event) {
			this.oldest = event;
			this.count++;
			if (event.place() != null) {
				this.places.merge(event.place(), 1, Integer::sum);
			}
			long minute = event.at().getEpochSecond() / MINUTES;
			if (minute > this.newest.at().getEpochSecond() / MINUTES - MINUTES) {
				this.minutes.merge(minute, 1, Integer::sum);
			}
		}

		Activity activity() {
			Map<String, Integer> most = new LinkedHashMap<>();
			this.places.entrySet()
				.stream()
				.sorted(Map.Entry.<String, Integer>comparingByValue(Comparator.reverseOrder())
					.thenComparing(Map.Entry.comparingByKey()))
				.limit(MOST_PLACES)
				.forEach((place) -> most.put(place.getKey(), place.getValue()));
			return new Activity(String.join(" ", this.newest.key()) + " " + this.oldest.at(), this.newest.kind(),
					this.newest.subject(), this.newest.change(), this.newest.cause(), this.newest.principal(),
					this.newest.reason(), this.oldest.before(), this.newest.value(), this.count, this.oldest.at(),
					this.newest.at(), most, this.places.size(), this.minutes);
		}

	}

}
