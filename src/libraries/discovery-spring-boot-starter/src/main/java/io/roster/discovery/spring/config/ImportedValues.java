package io.roster.discovery.spring.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.apache.curator.utils.ZKPaths;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The values that the application uses, as sources of properties. The sources stay the
 * same objects for ever, so that the wrappers of other libraries stay, too.
 */
final class ImportedValues {

	/** By context. */
	private final Map<String, Source> sources = new LinkedHashMap<>();

	/** What one thread sees in place of the values in use; {@code null} hides a value. */
	private final ThreadLocal<Map<ValueAddress, @Nullable String>> tried = ThreadLocal.withInitial(Map::of);

	private volatile Map<ValueAddress, String> used = Map.of();

	ImportedValues(List<String> paths) {
		paths.forEach((path) -> this.sources.put(context(path), new Source(path)));
	}

	/** Spring Cloud reads a path without its first slash in the same way. */
	static String context(String path) {
		return ZKPaths.makePath(path, "");
	}

	Set<String> contexts() {
		return this.sources.keySet();
	}

	/** An import that was added after the start stays empty. */
	PropertySource<?> source(String path) {
		return Objects.requireNonNullElseGet(this.sources.get(context(path)), () -> new Source(path));
	}

	/** Never changes. */
	Map<ValueAddress, String> used() {
		return this.used;
	}

	/** Changes the values for all threads; {@code null} removes one. */
	synchronized void use(Map<ValueAddress, @Nullable String> values) {
		this.used = with(values);
		list(this.used.keySet());
	}

	/**
	 * Runs a check with other values. No other thread sees them, except for their names:
	 * Spring Boot keeps one list of the names for all threads.
	 */
	void trying(Map<ValueAddress, @Nullable String> values, Runnable check) {
		Map<ValueAddress, @Nullable String> outer = this.tried.get();
		Map<ValueAddress, @Nullable String> inner = new LinkedHashMap<>(values);
		inner.entrySet().removeIf((value) -> Objects.equals(value.getValue(), this.used.get(value.getKey())));
		try {
			see(inner);
			check.run();
		}
		finally {
			see(outer);
		}
	}

	private synchronized void see(Map<ValueAddress, @Nullable String> values) {
		if (!values.equals(this.tried.get())) {
			this.tried.set(values);
			list(with(values).keySet());
		}
	}

	private Map<ValueAddress, String> with(Map<ValueAddress, @Nullable String> values) {
		Map<ValueAddress, String> all = new LinkedHashMap<>(this.used);
		values.forEach((key, value) -> all.compute(key, (same, before) -> value));
		return all;
	}

	private void list(Set<ValueAddress> keys) {
		this.sources.forEach((context,
				source) -> source.names = keys.stream()
					.filter((key) -> key.context().equals(context))
					.map(ValueAddress::property)
					.toArray(String[]::new));
	}

	private final class Source extends EnumerablePropertySource<String> {

		private volatile String[] names = {};

		Source(String path) {
			super(path, context(path));
		}

		@Override
		public String[] getPropertyNames() {
			return this.names;
		}

		@Override
		public @Nullable Object getProperty(String name) {
			ValueAddress key = new ValueAddress(getSource(), name);
			Map<ValueAddress, @Nullable String> tried = ImportedValues.this.tried.get();
			return tried.containsKey(key) ? tried.get(key) : used().get(key);
		}

	}

}
