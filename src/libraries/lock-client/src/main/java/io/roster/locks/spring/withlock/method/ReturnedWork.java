package io.roster.locks.spring.withlock.method;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpEntity;
import org.springframework.util.ClassUtils;

/**
 * Warns once if a {@code @WithLock} method returns work that runs after the lock has been
 * released. The declared type is checked at the start. A type such as {@code Object} or
 * {@code ResponseEntity<?>} shows nothing, so the results are checked as well.
 */
public final class ReturnedWork {

	private static final Logger log = LoggerFactory.getLogger(ReturnedWork.class);

	/** Ends the search in a recursive type, such as {@code Enum<E extends Enum<E>>}. */
	private static final int MAX_DEPTH = 6;

	private static final String KOTLIN_FLOW = "kotlinx.coroutines.flow.Flow";

	/**
	 * The types that carry work whatever other methods their subtypes have. Named,
	 * because the application may lack their libraries.
	 */
	private static final Set<String> WORK_TYPES = Set.of("java.lang.Runnable", "java.util.concurrent.Callable",
			"java.util.concurrent.Future", "java.util.concurrent.CompletionStage",
			"java.util.concurrent.Flow$Publisher", "java.util.stream.BaseStream", "org.reactivestreams.Publisher",
			"kotlin.Function", "kotlin.sequences.Sequence", KOTLIN_FLOW, "kotlinx.coroutines.Job",
			"kotlinx.coroutines.channels.ReceiveChannel",
			"org.springframework.web.context.request.async.DeferredResult",
			"org.springframework.web.context.request.async.WebAsyncTask",
			"org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter",
			"org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody",
			"org.springframework.web.servlet.function.AsyncServerResponse");

	private static final boolean HAS_HTTP_ENTITY = LockedMethod.isClassPresent("org.springframework.http.HttpEntity");

	private static final ClassValue<Boolean> CARRIES_WORK = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return isWorkType(type) || ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null
					|| FunctionTypes.isFunction(type);
		}

	};

	private final Method method;

	private final boolean isIntended;

	private final AtomicBoolean hasReturnedWork = new AtomicBoolean();

	/**
	 * Creates the checks of a method.
	 * @param isIntended whether the annotation accepts that work runs without the lock
	 */
	ReturnedWork(Method method, boolean isIntended) {
		this.method = method;
		this.isIntended = isIntended;
	}

	private @Nullable Class<?> findDeclaredWork() {
		ResolvableType result = ResolvableType.forMethodParameter(new MethodParameter(this.method, -1));
		if (lockLastsFor(result.toClass(), this.method)) {
			return findInTypeArguments(result, 0);
		}
		return findInType(result, 0);
	}

	private static boolean lockLastsFor(Class<?> result, Method method) {
		if (KotlinDetector.isSuspendingFunction(method)) {
			return result.getName().equals(KOTLIN_FLOW);
		}
		// Other futures than CompletableFuture need @Async, and are usually complete.
		boolean isFuture = Future.class.isAssignableFrom(result) || result == CompletionStage.class;
		return isFuture || LockedMethod.isReactive(method);
	}

	private static @Nullable Class<?> findInType(ResolvableType type, int depth) {
		if (depth > MAX_DEPTH || type.toClass() == Class.class) {
			return null;
		}
		if (type.isArray()) {
			return findInType(type.getComponentType(), depth + 1);
		}
		if (CARRIES_WORK.get(type.toClass())) {
			return type.toClass();
		}
		return findInTypeArguments(type, depth);
	}

	private static @Nullable Class<?> findInTypeArguments(ResolvableType type, int depth) {
		for (ResolvableType argument : type.getGenerics()) {
			Class<?> work = findInType(argument, depth + 1);
			if (work != null) {
				return work;
			}
		}
		return null;
	}

	private static boolean isWorkType(@Nullable Class<?> type) {
		if (type == null) {
			return false;
		}
		return WORK_TYPES.contains(type.getName()) || isWorkType(type.getSuperclass())
				|| Arrays.stream(type.getInterfaces()).anyMatch(ReturnedWork::isWorkType);
	}

	/**
	 * Warns if the declared return type carries work. Called once, at the start.
	 */
	public void checkDeclaration() {
		Warnings.check(() -> {
			Class<?> work = findDeclaredWork();
			if (work != null && !this.isIntended) {
				warn(work.getSimpleName());
			}
		});
	}

	/**
	 * Warns about the first result that carries work, unless the declaration shows it.
	 * @param result the return value, or a value of the returned future or publisher
	 */
	public void checkResult(@Nullable Object result) {
		Warnings.check(() -> {
			Object content = unwrap(result);
			if (this.isIntended || content == null || !hasWorkLeft(content)) {
				return;
			}
			if (!this.hasReturnedWork.getAndSet(true) && findDeclaredWork() == null) {
				warn(nameOf(content.getClass()));
			}
		});
	}

	private static boolean hasWorkLeft(Object content) {
		if (content instanceof CompletableFuture<?> stage) {
			// A minimal stage does not support isDone().
			return !stage.toCompletableFuture().isDone();
		}
		if (content instanceof Future<?> future) {
			return !future.isDone();
		}
		return CARRIES_WORK.get(content.getClass());
	}

	private static @Nullable Object unwrap(@Nullable Object result) {
		if (result instanceof Optional<?> optional) {
			return unwrap(optional.orElse(null));
		}
		if (HAS_HTTP_ENTITY && result instanceof HttpEntity<?> entity) {
			return unwrap(entity.getBody());
		}
		return result;
	}

	private static String nameOf(Class<?> type) {
		Class<?>[] interfaces = type.getInterfaces();
		if (ClassUtils.isLambdaClass(type) && interfaces.length > 0) {
			return interfaces[0].getSimpleName();
		}
		return ClassUtils.getShortName(type);
	}

	private void warn(String workType) {
		log.warn(
				"{} returns a {}, whose work runs after the lock is released. Put @WithLock on a method of another "
						+ "bean that does this work, and call that method from the {}. If the work needs no lock, set "
						+ "returnsUnlockedWork = true",
				ClassUtils.getQualifiedMethodName(this.method), workType, workType);
	}

}
