package io.roster.config.spring.beans;

import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/**
 * Searches the objects that a bean refers to, nearest first. It only reads fields and the
 * JDK's containers.
 */
final class References {

	/** Limits the time of a search. A reference that is further away is not found. */
	private static final int MAX_OBJECTS = 5_000;

	/**
	 * The JDK's collections that are read. Reading others may block, or may change them,
	 * as with a {@code WeakHashMap}.
	 */
	private static final Pattern PLAIN_COLLECTIONS = Pattern.compile(
			"java\\.util\\.((Array|Linked)List|(Hash|LinkedHash|Tree|Enum)(Map|Set)|(Arrays|ImmutableCollections)\\$.*"
					+ "|Collections\\$(Unmodifiable|Singleton).*|concurrent\\.(ConcurrentHashMap|CopyOnWrite.*))");

	private References() {
	}

	/**
	 * Returns whether a chain of references leads from the bean to one of the targets.
	 * @param targets a set that compares by identity
	 */
	static boolean lead(Object bean, Set<Object> targets) {
		Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		Deque<Object> queue = new ArrayDeque<>(List.of(bean));
		while (!queue.isEmpty()) {
			for (Object next : referencesOf(queue.remove())) {
				if (targets.contains(next)) {
					return true;
				}
				if (next != null && seen.size() < MAX_OBJECTS && seen.add(next)) {
					queue.add(next);
				}
			}
		}
		return false;
	}

	private static List<? extends @Nullable Object> referencesOf(Object object) {
		// These lead to all beans.
		if (object instanceof BeanFactory || object instanceof Environment || object instanceof ClassLoader) {
			return List.of();
		}
		try {
			if (Proxy.isProxyClass(object.getClass())) {
				return List.of(Proxy.getInvocationHandler(object));
			}
			if (object instanceof Object[] array) {
				return Arrays.stream(array).limit(MAX_OBJECTS).toList();
			}
			return isJdkClass(object.getClass()) ? contentOf(object) : fieldsOf(object);
		}
		catch (RuntimeException | LinkageError ex) {
			// Another thread has changed a collection, or the class of a field is absent.
			return List.of();
		}
	}

	private static boolean isJdkClass(Class<?> type) {
		return type.getName().startsWith("java.");
	}

	private static List<? extends @Nullable Object> contentOf(Object container) {
		if (PLAIN_COLLECTIONS.matcher(container.getClass().getName()).matches()) {
			if (container instanceof Collection<?> collection) {
				return collection.stream().limit(MAX_OBJECTS).toList();
			}
			if (container instanceof Map<?, ?> map) {
				return map.values().stream().limit(MAX_OBJECTS).toList();
			}
		}
		if (container instanceof Optional<?> optional) {
			return optional.stream().toList();
		}
		if (container instanceof AtomicReference<?> reference) {
			return Collections.singletonList(reference.get());
		}
		return List.of();
	}

	private static List<@Nullable Object> fieldsOf(Object object) {
		List<@Nullable Object> values = new ArrayList<>();
		ReflectionUtils.doWithFields(object.getClass(), (field) -> {
			boolean isReference = !Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive();
			if (isReference && field.trySetAccessible()) {
				values.add(field.get(object));
			}
		});
		return values;
	}

}
