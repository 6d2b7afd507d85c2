package io.roster.config.spring;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * One way in which an application takes properties.
 *
 * @param user who takes them, for a person
 * @param reads whether a property is among them
 * @param kind when a change reaches the user
 * @param check throws an exception if the user cannot take the values that the thread
 * sees, which are those of the given changes
 */
record PropertyReader(String user, Predicate<ConfigurationPropertyName> reads, Kind kind,
		Consumer<List<Change>> check) {

	boolean reads(Collection<ConfigurationPropertyName> names) {
		return names.stream().anyMatch(this.reads);
	}

	/** Each change is tried with them in this order. */
	enum Kind {

		/** A change reaches it while the application runs. */
		LIVE,

		/** A bean of a library, which may read a property once or each time. */
		LIBRARY,

		/** A change reaches it at the next start. */
		RESTART,

		/** Each change makes it anew, and its code may read any property. */
		REFRESHED

	}

}
