package io.roster.registry.config.file;

import io.roster.http.problem.InvalidRequestException;

/**
 * Limits what the files of one application expand to. Aliases, nested names, lists and
 * profiles let a small text mean more than the heap holds, so each value is counted
 * before it is created.
 */
public final class Expansion {

	/** The limit in characters, which is several times what one step can write. */
	public static final int MAX_SIZE = 4 * 1024 * 1024;

	/** Stands for the objects that hold a value, in characters. */
	static final int ENTRY_SIZE = 100;

	private long size;

	/**
	 * Returns what a value counts. Each list in its name is indexed separately.
	 */
	public static long sizeOf(String name, int valueLength) {
		long lists = name.chars().filter((character) -> character == '[').count();
		return Math.max(1, lists) * (ENTRY_SIZE + name.length()) + valueLength;
	}

	/** Returns what has been counted, in characters. */
	public long size() {
		return this.size;
	}

	void add(long characters) {
		this.size += characters;
		requireWithinLimit();
	}

	void requireWithinLimit() {
		if (this.size > MAX_SIZE) {
			throw exceeded();
		}
	}

	static InvalidRequestException exceeded() {
		return new InvalidRequestException("text",
				("There are too many values: with their full names, aliases and profiles, they expand to more than %d MB. "
						+ "Each value counts %d bytes more than its name and text.")
					.formatted(MAX_SIZE / 1024 / 1024, ENTRY_SIZE));
	}

}
