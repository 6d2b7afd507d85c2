package io.roster.configurationtests;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * A new value, and a probe for its effect. No other push may change what the probe sees.
 *
 * @param key the name of the property
 * @param value the new value
 * @param promised the state that the manual promises, if any
 * @param hasEffect whether the state "in use" comes with an effect
 * @param probe observes the behaviour that the property controls
 */
record Push(String key, String value, @Nullable String promised, boolean hasEffect,
		Function<Instance, @Nullable Object> probe) {

	/** Creates a push that must be reported as "in use". */
	static Push live(String key, String value, Function<Instance, @Nullable Object> probe) {
		return new Push(key, value, "IN_USE", true, probe);
	}

	/** Creates a push of a value that a singleton has copied directly. */
	static Push copied(String key, String value, Function<Instance, @Nullable Object> probe) {
		return new Push(key, value, "RESTART", true, probe);
	}

	/** Creates a push that is "in use", although a singleton has an indirect copy. */
	static Push copiedIndirectly(String key, String value, Function<Instance, @Nullable Object> probe) {
		return new Push(key, value, "IN_USE", false, probe);
	}

	/** Creates a push that may have any state, as long as the state is true. */
	static Push any(String key, String value, Function<Instance, @Nullable Object> probe) {
		return new Push(key, value, null, true, probe);
	}

	String observe(Instance instance) {
		return String.valueOf(this.probe.apply(instance));
	}

}
