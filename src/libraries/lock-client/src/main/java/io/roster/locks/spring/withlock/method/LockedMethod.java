package io.roster.locks.spring.withlock.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.BaseStream;
import java.util.stream.Stream;

import io.roster.locks.AcquireRequest;
import io.roster.locks.Mode;
import io.roster.locks.client.AcquireOptions;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * The parsed {@code @WithLock} settings of one method. The settings are validated on
 * construction, which happens when the method's bean is created.
 */
public final class LockedMethod {

	public static final String WITHOUT_PROXY_MESSAGE = "Spring calls it without the proxy. Use @EventListener(ApplicationReadyEvent.class)";

	public static final String FENCING_TABLE_PROPERTY = "roster.locks.fencing.table";

	public static final String DEFAULT_FENCING_TABLE = "roster_fencing_token";

	private static final boolean HAS_FENCING_GUARD = isClassPresent("io.roster.fencing.FencingGuard")
			&& isClassPresent("org.springframework.jdbc.datasource.ConnectionHolder");

	private final Method method;

	private final AnnotationAttributes annotation;

	private final List<NameTemplate> templates;

	private final boolean isScheduled;

	private final String ifBusy;

	private final @Nullable Duration maxWait;

	private final Duration keepAtLeast;

	private final @Nullable Duration maxHold;

	private final String fencingTable;

	private final ReturnedWork returnedWork;

	private final boolean isRetryable;

	/**
	 * Parses and validates the method's annotation, resolving its placeholders. By
	 * default, {@code keepAtLeast} is zero, and the maximum wait is zero for a scheduled
	 * method and the client's default for any other.
	 */
	LockedMethod(Method method, Class<? extends Annotation> annotationType, Environment environment,
			BeanFactory beans) {
		this.method = method;
		this.annotation = Objects
			.requireNonNull(AnnotatedElementUtils.findMergedAnnotationAttributes(method, annotationType, false, false));
		this.templates = Stream.of(this.annotation.getStringArray("value"))
			.map((template) -> new NameTemplate(environment.resolveRequiredPlaceholders(template), method, beans))
			.toList();
		this.isScheduled = isScheduled(method);
		this.ifBusy = this.annotation.getEnum("ifBusy").name();
		Duration defaultMaxWait = this.isScheduled ? Duration.ZERO : null;
		this.maxWait = parseDuration("maxWait", environment).orElse(defaultMaxWait);
		this.keepAtLeast = parseDuration("keepAtLeast", environment).orElse(Duration.ZERO);
		this.maxHold = parseDuration("maxHold", environment).orElse(null);
		this.fencingTable = environment.getProperty(FENCING_TABLE_PROPERTY, DEFAULT_FENCING_TABLE).strip();
		this.returnedWork = new ReturnedWork(method, this.annotation.getBoolean("returnsUnlockedWork"));
		this.isRetryable = hasRetryable(method) || hasRetryable(method.getDeclaringClass());
		validate(annotationType);
	}

	public static boolean isClassPresent(String className) {
		return ClassUtils.isPresent(className, LockedMethod.class.getClassLoader());
	}

	/** Uses the annotation's name, because Spring Framework 6 lacks the annotation. */
	private static boolean hasRetryable(AnnotatedElement element) {
		return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY)
			.isPresent("org.springframework.resilience.annotation.Retryable");
	}

	private Optional<Duration> parseDuration(String attribute, Environment environment) {
		String text = this.annotation.getString(attribute);
		if (text.isEmpty()) {
			return Optional.empty();
		}
		String resolved = environment.resolveRequiredPlaceholders(text).strip();
		require(!resolved.matches("[1-9]\\d*"), attribute + " needs a unit, such as " + resolved + "s");
		Duration duration = DurationStyle.detectAndParse(resolved);
		require(!duration.isNegative(), attribute + " is negative");
		return Optional.of(duration);
	}

	private void validate(Class<? extends Annotation> annotationType) {
		Class<?> returnType = this.method.getReturnType();
		boolean shared = mode() == Mode.SHARED;
		require(isOverridable(this.method), "a proxy cannot intercept a method that is private, static or final");
		require(!isLifecycleCallback(this.method), WITHOUT_PROXY_MESSAGE);
		require(MergedAnnotations.from(this.method).stream(annotationType).count() <= 1,
				"it has several @WithLock annotations. Name all locks in one annotation");
		require(!this.templates.isEmpty() && this.templates.size() <= AcquireRequest.MAX_LOCKS,
				"it needs 1 to " + AcquireRequest.MAX_LOCKS + " names");
		require(this.maxHold == null || this.maxHold.isPositive(), "maxHold is zero. For no limit, leave it out");
		if (shared) {
			require(this.templates.size() == 1, "several locks at once are always exclusive");
		}
		if (skipsIfBusy(false)) {
			require(!returnsPrimitive(), "a skipped call has no " + returnType + " to return");
		}
		if (Future.class.isAssignableFrom(returnType)) {
			require(returnType == CompletableFuture.class || isAsync(), "the completion of a "
					+ returnType.getSimpleName() + " cannot be observed. Return a CompletableFuture");
		}
		require(!BaseStream.class.isAssignableFrom(returnType),
				"the steps of a stream run after the method, without the lock. Return a List");
		this.returnedWork.checkDeclaration();
		if (isFenced()) {
			require(!shared, "the tokens of shared locks protect nothing, so it cannot be fenced");
			require(!isReactive(), "fenced needs a JDBC or JPA transaction, and the method is reactive");
			require(HAS_FENCING_GUARD, "fenced needs the dependencies roster-fencing-guard and spring-jdbc");
		}
	}

	static boolean isOverridable(Method method) {
		int modifiers = method.getModifiers();
		return !Modifier.isPrivate(modifiers) && !Modifier.isStatic(modifiers) && !Modifier.isFinal(modifiers);
	}

	static boolean isLifecycleCallback(Method method) {
		MergedAnnotations annotations = MergedAnnotations.from(method);
		return annotations.isPresent("jakarta.annotation.PostConstruct")
				|| annotations.isPresent("jakarta.annotation.PreDestroy")
				|| method.getName().equals("afterPropertiesSet");
	}

	public boolean isAsync() {
		return AnnotatedElementUtils.hasAnnotation(this.method, Async.class)
				|| AnnotatedElementUtils.hasAnnotation(this.method.getDeclaringClass(), Async.class);
	}

	/**
	 * Throws an {@link IllegalArgumentException} with the given message if the condition
	 * is {@code false}.
	 */
	static void require(boolean condition, String message) {
		Assert.isTrue(condition, message);
	}

	List<NameTemplate> templates() {
		return this.templates;
	}

	/**
	 * Returns the distinct lock names for a call with the given arguments.
	 */
	public List<String> resolveLockNames(@Nullable Object[] arguments) {
		return this.templates.stream().map((template) -> template.resolve(arguments)).distinct().toList();
	}

	/**
	 * Returns the options for acquiring the locks, combining the annotation with the
	 * given defaults. The lease is always renewed. Its TTL is no shorter than
	 * {@code keepAtLeast}, except for a task, which records that time separately.
	 */
	public AcquireOptions createOptions(AcquireOptions defaults, String owner) {
		Duration ttl = defaults.ttl();
		if (!this.isScheduled && this.keepAtLeast.compareTo(ttl) > 0) {
			ttl = this.keepAtLeast;
		}
		Duration wait = Objects.requireNonNullElse(this.maxWait, defaults.maxWait());
		Duration hold = Objects.requireNonNullElse(this.maxHold, defaults.maxHold());
		return new AcquireOptions(ttl, wait, mode(), true, owner, defaults.metadata(), defaults.onDeadlock(), hold);
	}

	/** Returns the annotation's longest hold, if it has one. */
	public @Nullable Duration maxHold() {
		return this.maxHold;
	}

	public Duration keepAtLeast() {
		return this.keepAtLeast;
	}

	public ReturnedWork returnedWork() {
		return this.returnedWork;
	}

	public boolean isRetryable() {
		return this.isRetryable;
	}

	public boolean isReactive() {
		return isReactive(this.method);
	}

	/**
	 * Returns whether the method returns a publisher or is a Kotlin suspending function.
	 * A {@link CompletionStage} is not considered a publisher.
	 */
	public static boolean isReactive(Method method) {
		if (KotlinDetector.isSuspendingFunction(method)) {
			return true;
		}
		Class<?> returnType = method.getReturnType();
		if (CompletionStage.class.isAssignableFrom(returnType)) {
			return false;
		}
		return ReactiveAdapterRegistry.getSharedInstance().getAdapter(returnType) != null;
	}

	/**
	 * Returns the declared return type of the method, without unwrapping a future or a
	 * publisher.
	 */
	public Class<?> resultType() {
		return this.method.getReturnType();
	}

	/** Returns whether the result is a value that cannot be {@code null}. */
	public boolean returnsPrimitive() {
		return resultType().isPrimitive() && resultType() != void.class;
	}

	public Method method() {
		return this.method;
	}

	public Mode mode() {
		return this.annotation.getEnum("mode");
	}

	public boolean isScheduled() {
		return this.isScheduled;
	}

	/**
	 * Returns whether the method has at least one {@link Scheduled} annotation, directly
	 * or as a meta-annotation.
	 */
	public static boolean isScheduled(Method method) {
		return !AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class).isEmpty();
	}

	/**
	 * Returns whether a call is skipped, rather than failed, when its lock is busy. This
	 * depends on {@code ifBusy}: always for {@code SKIP}, never for {@code FAIL}, and by
	 * default only for the scheduler's first attempt.
	 * @param isFirstTaskAttempt whether the call is the scheduler's first attempt to run
	 * the task, rather than a retry of the same invocation or a direct call
	 */
	public boolean skipsIfBusy(boolean isFirstTaskAttempt) {
		return this.ifBusy.equals("SKIP") || (this.ifBusy.equals("DEFAULT") && isFirstTaskAttempt);
	}

	/**
	 * Returns the annotation's {@code fenced} attribute, which requests a check of the
	 * fencing token in the database.
	 */
	public boolean isFenced() {
		return this.annotation.getBoolean("fenced");
	}

	/** Returns the name of the table of tokens, which is not validated yet. */
	public String fencingTable() {
		return this.fencingTable;
	}

	public boolean callerChoosesDatabase() {
		return this.annotation.getBoolean("callerChoosesDatabase");
	}

	public boolean overwritesEntities() {
		return this.annotation.getBoolean("overwritesEntities");
	}

	/**
	 * Returns whether a claimed occurrence waits for a busy lock until the next is due.
	 */
	public boolean waitsUntilNextOccurrence() {
		return this.annotation.getString("maxWait").isEmpty() && skipsIfBusy(true);
	}

	/**
	 * Returns the unresolved name templates, separated by commas, for use as a
	 * low-cardinality metric tag.
	 */
	public String getMetricTag() {
		return String.join(",", this.annotation.getStringArray("value"));
	}

	@Override
	public String toString() {
		return ClassUtils.getQualifiedMethodName(this.method);
	}

}
