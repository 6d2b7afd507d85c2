package io.roster.config.spring.trial;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.roster.config.spring.trial.Reasons.Reason;
import io.roster.config.spring.values.PropertyReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The readers whose last trial failed both with and without the new values. Such a trial
 * proves nothing about the values, so they are applied unchecked.
 */
public final class InconclusiveTrials {

	private static final Logger log = LoggerFactory.getLogger(InconclusiveTrials.class);

	private final Set<PropertyReader> readers = ConcurrentHashMap.newKeySet();

	private final Set<String> logged = ConcurrentHashMap.newKeySet();

	/**
	 * Adds the reader if its trial was inconclusive, and otherwise removes it. Logs the
	 * first failure of each bean.
	 * @param failure the failure that no value explains, or {@code null} if there is none
	 */
	public void record(PropertyReader reader, @Nullable Reason failure) {
		if (failure == null) {
			this.readers.remove(reader);
			return;
		}
		this.readers.add(reader);
		if (this.logged.add(reader.description())) {
			log.warn("Values for {} are applied unchecked, because the check also fails without them: {}",
					reader.description(), failure.logged());
		}
	}

	public boolean contains(PropertyReader reader) {
		return this.readers.contains(reader);
	}

}
