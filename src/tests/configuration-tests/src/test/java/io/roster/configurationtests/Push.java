package io.roster.configurationtests;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * A new value, and a probe for its effect. No other push may change what the probe sees.
 *
 * @param key the name of the property
 * @param value the new value
 * @param promised whether the manual promises the state "in use"
 * @param probe observes the behaviour that the property controls
 */
record Push(String key, String value, boolean promised, Function<Instance, @Nullable Object> probe) {

	/** Creates a push that must be reported as "in use". */
	static Push live(String key, String value, Function<Instance, @Nullable Object> probe) {
		return new Push(key, value, true, probe);
	}

	/** Creates a push that may have any state, as long as the state is true. */
	static Push any(String key, String value, Function<Instance, @Nullable Object> probe) {
		return new Push(key, value, false, probe);
	}

	String observe(Instance instance) {
		return String.valueOf(this.probe.apply(instance));
	}

}
