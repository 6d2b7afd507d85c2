package io.roster.discovery;

import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;

/**
 * Records in which no component has its default value. They are created by reflection, so
 * that a new component gets a value without a change of the tests.
 */
public final class Samples {

	private static final Map<Class<?>, Object> VALUES = Map.of(boolean.class, true, Integer.class, 8443, long.class,
			42L, Instant.class, Instant.ofEpochMilli(1_000), Map.class, Map.of("zone", "a"), InstanceStatus.class,
			InstanceStatus.DRAINING, Layout.class, Layout.CURATOR);

	private Samples() {
	}

	public static <T extends Record> T of(Class<T> type) {
		RecordComponent[] components = type.getRecordComponents();
		Class<?>[] types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
		try {
			return type.getConstructor(types).newInstance(Arrays.stream(components).map(Samples::value).toArray());
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("Cannot create a sample of " + type, ex);
		}
	}

	private static Object value(RecordComponent component) {
		if (component.getName().equals("path")) {
			return "/services/name/id";
		}
		if (component.getType() == String.class) {
			return component.getName();
		}
		Object value = VALUES.get(component.getType());
		if (value == null) {
			throw new IllegalStateException("Add a sample value for " + component);
		}
		return value;
	}

}
