package io.roster.registry.instances.catalog;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.roster.discovery.directory.Directory;
import org.jspecify.annotations.Nullable;

/**
 * A thread-safe cache of one value that depends on the instances of all services. The
 * value is computed on demand, and again after any instance has changed.
 *
 * @param <T> the type of the value
 */
public final class DirectoryCache<T> {

	private final Directory directory;

	private final Supplier<T> valueFactory;

	/**
	 * A revision returns when a change is undone. The value may have been computed
	 * between the two, so the events count as well.
	 */
	private final AtomicLong eventCount = new AtomicLong();

	private volatile @Nullable Cached<T> cached;

	public DirectoryCache(Directory directory, Supplier<T> valueFactory) {
		this.directory = directory;
		this.valueFactory = valueFactory;
		directory.subscribe((_) -> this.eventCount.incrementAndGet());
	}

	/** Discards the value, because something else that it depends on has changed. */
	public void invalidate() {
		this.eventCount.incrementAndGet();
	}

	public T get() {
		long eventCount = this.eventCount.get();
		String revision = this.directory.revision();
		Cached<T> known = this.cached;
		if (known == null || known.eventCount() != eventCount || !known.revision().equals(revision)) {
			known = new Cached<>(eventCount, revision, this.valueFactory.get());
			this.cached = known;
		}
		return known.value();
	}

	private record Cached<T>(long eventCount, String revision, T value) {
	}

}
