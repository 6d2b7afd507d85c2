package io.roster.registry.instances.check;

import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

import lombok.RequiredArgsConstructor;

/**
 * Knows whether too many checks fail at once. Each failing check asks, so an answer does
 * not visit the other checks. Not thread-safe.
 *
 * @param <C> a check
 */
@RequiredArgsConstructor
final class MassFailure<C> {

	/** As long as lost instances stay suspects, by default. */
	private static final Duration GRACE = Duration.ofSeconds(30);

	/** So many may fail at once, and such a part of the healthy ones. */
	private static final int MOST_FAILURES = 2;

	private static final int MOST_PART = 4;

	private final LongSupplier ticker;

	private final Set<C> passing = new HashSet<>();

	/** When the checks began to fail, the earliest first. */
	private final Map<C, Long> failing = new LinkedHashMap<>();

	void passes(C check) {
		forget(check);
		this.passing.add(check);
	}

	void beginsToFail(C check) {
		forget(check);
		this.failing.put(check, this.ticker.getAsLong());
	}

	void forget(C check) {
		this.passing.remove(check);
		this.failing.remove(check);
	}

	/** Whether a check is one of too many that began to fail within the grace period. */
	boolean includes(C check) {
		Iterator<Long> begins = this.failing.values().iterator();
		while (begins.hasNext() && this.ticker.getAsLong() - begins.next() >= GRACE.toNanos()) {
			begins.remove();
		}
		int tolerated = Math.max(MOST_FAILURES, (this.passing.size() + this.failing.size()) / MOST_PART);
		return this.failing.containsKey(check) && this.failing.size() > tolerated;
	}

}
