package io.roster.discovery.spring;

import java.util.function.Consumer;
import java.util.function.Predicate;

import io.roster.discovery.directory.Directory;
import io.roster.discovery.lane.Lanes;

/**
 * Triggers the cleanup of lanes without instances. Lanes can be short-lived, for example
 * one for each pull request, so their meters and state must not accumulate.
 */
public final class EmptyLanes {

	private EmptyLanes() {
	}

	/**
	 * Runs a cleanup whenever the last instance of a service leaves a lane, until the
	 * directory is closed. Each run covers all empty lanes, because a late response can
	 * recreate what an earlier run has removed.
	 * @param directory the directory to follow
	 * @param cleanup receives a test of whether a name such as {@code bikes@blue} belongs
	 * to an empty lane; runs on ZooKeeper's event thread, and must not block
	 */
	public static void subscribe(Directory directory, Consumer<Predicate<String>> cleanup) {
		directory.subscribe((event) -> {
			if (isEmptyLane(directory, event.service())) {
				cleanup.accept((name) -> isEmptyLane(directory, name));
			}
		});
	}

	private static boolean isEmptyLane(Directory directory, String name) {
		String lane = Lanes.laneOf(name);
		if (lane == null || lane.equals(Lanes.RESERVE)) {
			return false;
		}
		return directory.isLoaded(name) && directory.instances(name).instances().isEmpty();
	}

}
