package io.roster.registry.ensemble.backup;

import java.util.ArrayList;
import java.util.List;

import lombok.RequiredArgsConstructor;

/** Counts paths, and keeps the first ones. */
@RequiredArgsConstructor
final class PathList {

	private final int most;

	private final List<String> first = new ArrayList<>();

	private int count;

	/** Returns whether the path is kept. */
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
