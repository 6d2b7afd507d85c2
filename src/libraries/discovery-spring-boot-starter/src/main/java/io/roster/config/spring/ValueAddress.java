package io.roster.config.spring;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Where a value is stored.
 *
 * @param context the imported znode, such as {@code /config/bikesvc}
 * @param property the name of the value below it, with dots
 */
record ValueAddress(String context, String property) {

	/** Of a path below the context. A znode has {@code %2F} for a slash in the name. */
	static ValueAddress of(String context, String path) {
		return new ValueAddress(context, path.replace('/', '.').replace("%2F", "/"));
	}

	ConfigurationPropertyName name() {
		return ConfigurationPropertyName.adapt(this.property, '.');
	}

	@Override
	public String toString() {
		return this.property + " in " + this.context;
	}

}
