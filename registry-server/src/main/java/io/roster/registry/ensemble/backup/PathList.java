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
		this.count++;
		if (this.count > this.most) {
			return false;
		}
		this.first.add(path);
		return true;
	}

	int count() {
		return this.count;
	}

	RestoreView.Some view() {
		return new RestoreView.Some(this.count, this.first);
	}

	@Override
	public String toString() {
		String paths = String.join(", ", this.first);
		if (this.count > this.most) {
			return paths + ", and " + (this.count - this.most) + " more";
		}
		return paths;
	}

}
