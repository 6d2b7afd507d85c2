package io.roster.locks;

import java.util.AbstractList;
import java.util.Collection;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.BiFunction;

/**
 * A read-only list that computes its elements from a source collection each time they are
 * read. This allows a queue with thousands of places to be sent to a slow client without
 * keeping a copy of the places.
 * <p>
 * Use an iterator to read the list, because {@link #get(int)} iterates from the start.
 *
 * @param <S> the type of the source elements
 * @param <T> the type of the list elements
 */
public final class LazyList<S, T> extends AbstractList<T> {

	private final Collection<S> source;

	private final BiFunction<S, Integer, T> form;

	/**
	 * Creates a list that is backed by the given collection.
	 * @param source the source elements, which must never change
	 * @param form the function that maps a source element and its index to a list
	 * element; may be called on any thread
	 */
	public LazyList(Collection<S> source, BiFunction<S, Integer, T> form) {
		this.source = source;
		this.form = form;
	}

	@Override
	public Iterator<T> iterator() {
		Iterator<S> rest = this.source.iterator();
		return new Iterator<>() {

			private int index;

			@Override
			public boolean hasNext() {
				return rest.hasNext();
			}

			@Override
			public T next() {
				return LazyList.this.form.apply(rest.next(), this.index++);
			}

		};
	}

	@Override
	public T get(int index) {
		return stream().skip(Objects.checkIndex(index, size())).findFirst().orElseThrow();
	}

	@Override
	public int size() {
		return this.source.size();
	}

}
