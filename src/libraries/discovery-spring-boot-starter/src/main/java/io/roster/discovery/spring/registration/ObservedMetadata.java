package io.roster.discovery.spring.registration;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * A view of an instance's metadata that reports each change made through it. The listener
 * runs on the thread that made the change.
 */
final class ObservedMetadata extends AbstractMap<String, String> {

	private final Map<String, String> metadata;

	private volatile Runnable listener = () -> {
	};

	ObservedMetadata(Map<String, String> metadata) {
		this.metadata = metadata;
	}

	void setListener(Runnable listener) {
		this.listener = listener;
	}

	@Override
	public @Nullable String get(Object key) {
		return this.metadata.get(key);
	}

	@Override
	public @Nullable String put(String key, String value) {
		String previous = this.metadata.put(key, value);
		if (!Objects.equals(previous, value)) {
			this.listener.run();
		}
		return previous;
	}

	@Override
	public Set<Entry<String, String>> entrySet() {
		return new AbstractSet<>() {

			@Override
			public Iterator<Entry<String, String>> iterator() {
				return new ObservedIterator();
			}

			@Override
			public int size() {
				return ObservedMetadata.this.metadata.size();
			}

		};
	}

	private final class ObservedIterator implements Iterator<Entry<String, String>> {

		private final Iterator<Entry<String, String>> entries = ObservedMetadata.this.metadata.entrySet().iterator();

		@Override
		public boolean hasNext() {
			return this.entries.hasNext();
		}

		@Override
		public Entry<String, String> next() {
			return new SimpleEntry<>(this.entries.next()) {

				@Override
				public String setValue(String value) {
					put(getKey(), value);
					return super.setValue(value);
				}

			};
		}

		@Override
		public void remove() {
			this.entries.remove();
			ObservedMetadata.this.listener.run();
		}

	}

}
