package io.roster.config.spring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

import org.apache.curator.utils.ZKPaths;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The values that the application uses, as sources of properties. The sources stay the
 * same objects for ever, so that the wrappers of other libraries stay, too.
 */
final class ImportedValues {

	private static final Pattern INDEX = Pattern.compile("(?<=\\[)\\d{1,10}(?=])");

	/** By context. */
	private final Map<String, Source> sources = new LinkedHashMap<>();

	/** What one thread sees in place of the values in use. */
	private final ThreadLocal<@Nullable Map<ValueAddress, String>> tried = ThreadLocal.withInitial(() -> null);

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

	/** Changes the values for all threads. */
	synchronized void use(List<Change> changes) {
		this.used = with(this.used, changes);
		list(this.used.keySet());
	}

	/**
	 * Checks a reader with other values. No other thread sees them, except for their
	 * names: Spring Boot keeps one list of the names for all threads.
	 * @return what the reader fails with
	 */
	@Nullable RuntimeException attempt(Map<ValueAddress, String> before, List<Change> changes, PropertyReader reader) {
		Map<ValueAddress, String> outer = this.tried.get();
		Map<ValueAddress, String> inner = with(before, changes);
		try {
			see(inner.equals(this.used) ? null : inner);
			reader.check().accept(changes);
			return null;
		}
		catch (RuntimeException ex) {
			return ex;
		}
		finally {
			see(outer);
		}
	}

	private synchronized void see(@Nullable Map<ValueAddress, String> values) {
		if (!Objects.equals(values, this.tried.get())) {
			this.tried.set(values);
			list(Objects.requireNonNullElse(values, this.used).keySet());
		}
	}

	static Map<ValueAddress, String> with(Map<ValueAddress, String> values, List<Change> changes) {
		Map<ValueAddress, String> all = new LinkedHashMap<>(values);
		changes.forEach((change) -> all.compute(change.key(), (same, before) -> change.after()));
		return all;
	}

	/**
	 * By name, so that the order of a map does not depend on when an instance started.
	 */
	private void list(Set<ValueAddress> keys) {
		this.sources.forEach((context,
				source) -> source.names = keys.stream()
					.filter((key) -> key.context().equals(context))
					.map(ValueAddress::property)
					.map((name) -> Map.entry(withPaddedIndexes(name), name))
					.sorted(Map.Entry.<String, String>comparingByKey().thenComparing(Map.Entry::getValue))
					.map(Map.Entry::getValue)
					.toArray(String[]::new));
	}

	/** Makes {@code [2]} sort before {@code [10]}. */
	private static String withPaddedIndexes(String name) {
		return INDEX.matcher(name).replaceAll((index) -> "0".repeat(10 - index.group().length()) + index.group());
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
			return Objects.requireNonNullElse(ImportedValues.this.tried.get(), used())
				.get(new ValueAddress(getSource(), name));
		}

	}

}
