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

	private final int limit;

	private final List<String> retained = new ArrayList<>();

	private int count;

	/**
	 * Counts the given path, and retains it unless the limit has been reached.
	 * @return whether the path was retained
	 */
	boolean add(String path) {
		this.count++;
		if (this.count > this.limit) {
			return false;
		}
		this.retained.add(path);
		return true;
	}

	/**
	 * Returns the number of added paths, including those that were not retained.
	 */
	int count() {
		return this.count;
	}

	RestoreView.Some toView() {
		return new RestoreView.Some(this.count, this.retained);
	}

	@Override
	public String toString() {
		String paths = String.join(", ", this.retained);
		if (this.count > this.limit) {
			return paths + ", and " + (this.count - this.limit) + " more";
		}
		return paths;
	}

}
