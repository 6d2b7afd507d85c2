package io.roster.registry.ensemble.backup;

import java.util.ArrayList;
import java.util.List;

import io.roster.registry.shared.Fingerprint;
import lombok.RequiredArgsConstructor;

/**
 * A list of paths that counts every added path but retains only the first ones, up to a
 * limit.
 */
@RequiredArgsConstructor
final class PathList {

	private final int limit;

	private final List<String> retained = new ArrayList<>();

	private final Fingerprint fingerprint = new Fingerprint();

	private int count;

	/**
	 * Counts the given path, and retains it unless the limit has been reached.
	 * @return whether the path was retained
	 */
	boolean add(String path) {
		this.count++;
		this.fingerprint.add(path);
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

	/** Returns a hash of all added paths. */
	String fingerprint() {
		return this.fingerprint.text();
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
