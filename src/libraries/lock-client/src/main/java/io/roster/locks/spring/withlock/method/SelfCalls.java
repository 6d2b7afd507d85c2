package io.roster.locks.spring.withlock.method;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.roster.locks.client.LockClient;
import io.roster.locks.spring.withlock.method.MethodCode.Call;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.support.AopUtils;
import org.springframework.asm.Type;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Rejects a bean that calls its own {@code @WithLock} method on {@code this}, and so
 * bypasses the proxy. The search begins at each method that runs without a lock, and
 * follows the bean through its methods, static methods, lambdas and anonymous classes.
 * <p>
 * Only a certain call counts. A bean in a field may be the proxy, and code that cannot be
 * read is skipped. Intended for internal use by Roster.
 */
public final class SelfCalls {

	private static final Logger log = LoggerFactory.getLogger(SelfCalls.class);

	private static final String LOCK_CLIENT = Type.getInternalName(LockClient.class);

	private static final MethodCode UNREADABLE = new MethodCode(List.of(), MethodCode.UNKNOWN);

	private static final Set<Integer> RECEIVER = Set.of(0);

	private final Map<Class<?>, Map<String, MethodCode>> codeByClass = new HashMap<>();

	private final Class<?> runtimeClass;

	private final Class<?> beanClass;

	private final LockAnnotation annotation;

	private SelfCalls(Class<?> runtimeClass, LockAnnotation annotation) {
		this.runtimeClass = runtimeClass;
		this.beanClass = ClassUtils.getUserClass(runtimeClass);
		this.annotation = annotation;
	}

	/**
	 * Checks the class of a bean that has locked methods. Does nothing in a native image,
	 * which has no class files.
	 * @throws IllegalStateException if the bean calls such a method without its lock
	 */
	public static void reject(Class<?> type, LockAnnotation annotation) {
		if (type.isInterface() || NativeDetector.inNativeImage()) {
			return;
		}
		SelfCalls calls = new SelfCalls(type, annotation);
		for (Executable entry : calls.findEntries()) {
			String problem = calls.findProblem(entry);
			if (problem != null) {
				throw new IllegalStateException(problem);
			}
		}
	}

	private List<Executable> findEntries() {
		List<Executable> entries = new ArrayList<>();
		Stream.of(ReflectionUtils.getAllDeclaredMethods(this.beanClass))
			.map((method) -> AopUtils.getMostSpecificMethod(method, this.beanClass))
			.distinct()
			.filter((method) -> runsOnTarget(method) && !this.annotation.isPresentOn(method))
			.sorted(Comparator.comparing(Method::getName))
			.forEach(entries::add);
		entries.addAll(List.of(this.beanClass.getDeclaredConstructors()));
		return entries;
	}

	/** In a final method, {@code this} is the proxy, which cannot delegate the call. */
	private static boolean runsOnTarget(Method method) {
		return LockedMethod.isLifecycleCallback(method)
				|| (LockedMethod.isOverridable(method) && !method.isSynthetic());
	}

	private @Nullable String findProblem(Executable entry) {
		try {
			return search(entry);
		}
		catch (IOException | ClassNotFoundException | RuntimeException | LinkageError ex) {
			log.debug("{} cannot be searched for calls of locked methods", entry, ex);
			return null;
		}
	}

	private @Nullable String search(Executable entry) throws IOException, ClassNotFoundException {
		Set<Caller> visited = new HashSet<>();
		Deque<Caller> pending = new ArrayDeque<>(List.of(new Caller(entry, RECEIVER)));
		while (!pending.isEmpty()) {
			Caller caller = pending.remove();
			List<Call> calls = read(caller.code()).calls();
			if (!visited.add(caller) || calls.stream().anyMatch(SelfCalls::takesLock)) {
				continue;
			}
			for (Call call : calls) {
				Set<Integer> beanSlots = caller.findBeanSlots(call);
				Executable callee = beanSlots.isEmpty() ? null : resolve(call, beanSlots);
				if (callee instanceof Method method && this.annotation.isPresentOn(method)) {
					if (call.isVirtual() && isUsed(entry, method)) {
						return describe(entry, method, caller, call);
					}
				}
				else if (callee != null) {
					pending.addAll(enter(callee, beanSlots));
				}
			}
		}
		return null;
	}

	/** A caller that uses the client is like a caller with {@code @WithLock}. */
	private static boolean takesLock(Call call) {
		boolean acquires = call.name().startsWith("acquire") || call.name().startsWith("tryAcquire");
		return acquires && call.owner().equals(LOCK_CLIENT);
	}

	/** Returns {@code null} if the code that runs is not known. */
	private @Nullable Executable resolve(Call call, Set<Integer> beanSlots) throws ClassNotFoundException {
		if (call.isVirtual() && !beanSlots.contains(0)) {
			return null;
		}
		Class<?> owner = ClassUtils.forName(Type.getObjectType(call.owner()).getClassName(),
				this.beanClass.getClassLoader());
		Stream<Executable> candidates = Stream.concat(Stream.of(owner.getDeclaredConstructors()),
				Stream.concat(Stream.of(ReflectionUtils.getAllDeclaredMethods(owner)), Stream.of(owner.getMethods())));
		Executable declared = candidates
			.filter((code) -> code instanceof Constructor || code.getName().equals(call.name()))
			.filter((code) -> signatureOf(code).equals(call.name() + call.descriptor()))
			.findFirst()
			.orElse(null);
		if (!call.isVirtual() || !(declared instanceof Method method)) {
			return declared;
		}
		// Spring's subclass of a configuration asks the bean factory for a @Bean.
		Class<?> implementor = ClassUtils.getMostSpecificMethod(method, this.runtimeClass).getDeclaringClass();
		boolean isIntercepted = ClassUtils.getUserClass(implementor) != implementor;
		return isIntercepted ? null : AopUtils.getMostSpecificMethod(method, this.beanClass);
	}

	/** Returns the code that runs with the bean because of a call. */
	private List<Caller> enter(Executable callee, Set<Integer> beanSlots) throws IOException {
		if (beanSlots.contains(0) || Modifier.isStatic(callee.getModifiers())) {
			return List.of(new Caller(callee, beanSlots));
		}
		Class<?> type = callee.getDeclaringClass();
		if (callee instanceof Method || !type.isAnonymousClass() || !beanSlots.contains(read(callee).outerOrigin())) {
			return List.of();
		}
		return Stream.of(type.getDeclaredMethods())
			.filter((method) -> !this.annotation.isPresentOn(method))
			.map((method) -> new Caller(method, Set.of(MethodCode.OUTER)))
			.toList();
	}

	/**
	 * A library's type may offer methods that the application never calls, such as
	 * {@code Converter.andThen}. But a method that is not public exists for its calls.
	 */
	private boolean isUsed(Executable entry, Method locked) {
		if (!Modifier.isPublic(locked.getModifiers())) {
			return true;
		}
		List<String> ownPackages = new ArrayList<>(
				List.of(this.beanClass.getPackageName(), locked.getDeclaringClass().getPackageName()));
		if (AutoConfigurationPackages.has(this.annotation.beans())) {
			ownPackages.addAll(AutoConfigurationPackages.get(this.annotation.beans()));
		}
		String entryPackage = entry.getDeclaringClass().getPackageName() + ".";
		return ownPackages.stream().anyMatch((name) -> entryPackage.startsWith(name + "."));
	}

	private MethodCode read(Executable code) throws IOException {
		Class<?> type = code.getDeclaringClass();
		if (type.getName().startsWith("java.")) {
			return UNREADABLE;
		}
		Map<String, MethodCode> methods = this.codeByClass.get(type);
		if (methods == null) {
			methods = MethodCode.readAll(type);
			this.codeByClass.put(type, methods);
		}
		return methods.getOrDefault(signatureOf(code), UNREADABLE);
	}

	private static String signatureOf(Executable code) {
		if (code instanceof Method method) {
			return method.getName() + Type.getMethodDescriptor(method);
		}
		return "<init>" + Type.getConstructorDescriptor((Constructor<?>) code);
	}

	private static String describe(Executable entry, Method locked, Caller caller, Call call) {
		String place = nameOf(caller.code()) + ((call.line() > 0) ? ", line " + call.line() : "");
		String remedy = "Call it from another bean, or through a field with the bean's own proxy (@Autowired @Lazy)";
		if (!(entry instanceof Method method) || LockedMethod.isLifecycleCallback(method)) {
			remedy = "Call it from another bean, in an @EventListener(ApplicationReadyEvent.class)";
		}
		else if (!Modifier.isPublic(method.getModifiers())) {
			remedy += ". If %s runs only under that lock, make it private, or give it @WithLock"
				.formatted(nameOf(entry));
		}
		return ("@WithLock on %s cannot work: %s calls it on 'this', which takes no lock (in %s). %s. "
				+ "If this call needs no lock, move the work into a private method, and call that")
			.formatted(ClassUtils.getQualifiedMethodName(locked), nameOf(entry), place, remedy);
	}

	private static String nameOf(Executable code) {
		String type = ClassUtils.getShortName(code.getDeclaringClass());
		return (code instanceof Method) ? type + "." + code.getName() : "the constructor of " + type;
	}

	/**
	 * Code that runs with the bean.
	 *
	 * @param code the method or constructor
	 * @param beanOrigins the origins, as in {@link MethodCode}, that are the bean
	 */
	private record Caller(Executable code, Set<Integer> beanOrigins) {

		Set<Integer> findBeanSlots(Call call) {
			Set<Integer> slots = new HashSet<>();
			for (int slot = 0; slot < call.origins().size(); slot++) {
				if (this.beanOrigins.contains(call.origins().get(slot))) {
					slots.add(slot);
				}
			}
			return slots;
		}

	}

}
