package io.roster.config.spring.values;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * A part of the application that reads properties, such as a bean or an annotation.
 *
 * @param description a description of the reader, for logs and reports
 * @param reads tests whether the reader reads a property
 * @param kind when a change takes effect for the reader
 * @param check throws an exception if the reader cannot use the values that the current
 * thread sees, which include the given changes
 */
public record PropertyReader(String description, Predicate<ConfigurationPropertyName> reads, Kind kind,
		Consumer<List<PropertyChange>> check) {

	/**
	 * Returns whether this reader reads any of the given properties.
	 */
	public boolean reads(Collection<ConfigurationPropertyName> names) {
		return names.stream().anyMatch(this.reads);
	}

	/**
	 * The ways in which a change takes effect. Readers are checked in this order.
	 */
	public enum Kind {

		/**
		 * A reader that receives changes while the application is running.
		 */
		LIVE,

		/**
		 * A library's bean, which may read a property only once or on each use.
		 */
		LIBRARY,

		/**
		 * A reader that receives changes only at the next start.
		 */
		RESTART,

		/**
		 * A bean that is re-created after each change, and whose code may read any
		 * property.
		 */
		REFRESHED

	}

}
