package io.roster.locks;

import java.util.AbstractList;
import java.util.Collection;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.BiFunction;

/**
 * A list whose elements are made each time they are read. A queue may have thousands of
 * places, and whoever sends them to a slow reader keeps no copy of them. To be read with
 * an iterator: {@link #get(int)} walks to the element.
 *
 * @param <S> what the elements are made from
 * @param <T> the elements
 */
public final class LazyList<S, T> extends AbstractList<T> {

	private final Collection<S> source;

	private final BiFunction<S, Integer, T> form;

	/**
	 * A list.
	 * @param source what the elements are made from; never changes
	 * @param form makes an element, which has this index; called on any thread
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
