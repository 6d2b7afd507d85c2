package io.roster.locks.spring;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import io.roster.locks.client.task.RunRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Asks Roster's discovery, if the application has it, how the registry lists this
 * instance. Uses reflection, because neither library depends on the other.
 */
final class InstanceLookup {

	static final String SOURCE_TYPE = "io.roster.discovery.spring.registration.ListedInstance";

	private static final Logger log = LoggerFactory.getLogger(InstanceLookup.class);

	private final SingletonSupplier<Optional<Source>> source;

	InstanceLookup(ApplicationContext context) {
		Supplier<Optional<Source>> search = () -> findSource(context);
		this.source = SingletonSupplier.of(search);
	}

	private static Optional<Source> findSource(ApplicationContext context) {
		if (!ClassUtils.isPresent(SOURCE_TYPE, context.getClassLoader())) {
			return Optional.empty();
		}
		Class<?> type = ClassUtils.resolveClassName(SOURCE_TYPE, context.getClassLoader());
		return Optional.ofNullable(context.getBeanProvider(type).getIfUnique())
			.map((bean) -> new Source(bean, ClassUtils.getMethod(type, "listedAs")));
	}

	RunRecord.@Nullable Instance find() {
		try {
			Source found = this.source.obtain().orElse(null);
			if (found != null && found.method().invoke(found.bean()) instanceof Map<?, ?> names
					&& names.get("service") instanceof String service
					&& names.get("endpoint") instanceof String endpoint) {
				return new RunRecord.Instance(service, endpoint);
			}
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			log.debug("A run of a task names only its owner, and no instance", ex);
		}
		return null;
	}

	private record Source(Object bean, Method method) {
	}

}
