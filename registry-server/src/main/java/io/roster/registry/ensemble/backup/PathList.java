package io.roster.registry.ensemble.backup;

import java.util.ArrayList;
import java.util.List;

import lombok.RequiredArgsConstructor;

/**
 * A list of paths that counts every added path but retains only the first ones, up to a
 * limit.
 */
@RequiredArgsConstructor
final class PathList {

	private final int most;

	private final List<String> first = new ArrayList<>();

	private int count;

	/**
	 * Counts the given path, and retains it unless the limit has been reached.
	 * @return whether the path was retained
	 */
	boolean add(String path) {
		return this.count++ < this.most && this.first.add(path);
	}

	int count() {
		return this.count;
	}

	RestoreView.Some view() {
		return new RestoreView.Some(this.count, this.first);
	}

	@Override
	public String toString() {
		return String.join(", ", this.first)
				+ ((this.count > this.most) ? ", and " + (this.count - this.most) + " more" : "");
	}

}
