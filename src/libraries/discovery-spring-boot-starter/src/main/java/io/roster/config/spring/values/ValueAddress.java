package io.roster.config.spring.values;

import io.roster.config.ConfigZnodes;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The location of a configuration value in ZooKeeper.
 *
 * @param context the imported znode, such as {@code /config/bikesvc}
 * @param property the dot-separated name of the value within the context
 */
public record ValueAddress(String context, String property) {

	/**
	 * Returns the address of a znode, given its path relative to the context. Slashes in
	 * the path become dots, and escaped slashes are restored.
	 */
	public static ValueAddress of(String context, String path) {
		return new ValueAddress(context, ConfigZnodes.keyOf(path));
	}

	/**
	 * Returns the property, without its context, as a name for relaxed binding.
	 */
	public ConfigurationPropertyName name() {
		return ConfigurationPropertyName.adapt(this.property, '.');
	}

	@Override
	public String toString() {
		return this.property + " in " + this.context;
	}

}
