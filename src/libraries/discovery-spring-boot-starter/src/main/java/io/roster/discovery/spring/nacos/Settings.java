package io.roster.discovery.spring.nacos;

import java.util.Map;
import java.util.Set;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Reads properties in all spellings that the properties classes of the two starters
 * accept.
 */
record Settings(Environment environment) {

	static final String NACOS = "spring.cloud.nacos.discovery.";

	static final String ZOOKEEPER = "spring.cloud.zookeeper.discovery.";

	/**
	 * Returns the value of a property, or an empty string if the property is not set.
	 */
	String text(String name) {
		return Binder.get(this.environment).bind(name, String.class).orElse("").strip();
	}

	boolean isSet(String name) {
		return !text(name).isEmpty();
	}

	boolean isTrue(String name) {
		return Binder.get(this.environment).bind(name, Boolean.class).orElse(false);
	}

	boolean isFalse(String name) {
		return !Binder.get(this.environment).bind(name, Boolean.class).orElse(true);
	}

	Set<String> keys(String name) {
		return Binder.get(this.environment)
			.bind(name, Bindable.mapOf(String.class, String.class))
			.orElse(Map.of())
			.keySet();
	}

}
