package io.roster.discovery.spring.proxy;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.stream.Stream;

import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/** Creates proxies that an application can still inject by the class of the bean. */
public final class SubclassProxies {

	private SubclassProxies() {
	}

	/**
	 * Returns whether a subclass of the type can be generated. The type must be neither
	 * final nor sealed, and must have a non-private constructor. Always returns
	 * {@code false} in a native image.
	 */
	public static boolean canExtend(Class<?> type) {
		if (NativeDetector.inNativeImage() || Modifier.isFinal(type.getModifiers()) || type.isSealed()) {
			return false;
		}
		return Stream.of(type.getDeclaredConstructors())
			.anyMatch((constructor) -> !Modifier.isPrivate(constructor.getModifiers()));
	}

	/**
	 * Returns whether other code can reach the fields of a proxy, which are not
	 * initialized.
	 */
	public static boolean canBypassProxy(Class<?> type) {
		if (type == Object.class) {
			return false;
		}
		return Stream.of(type.getDeclaredFields()).anyMatch(SubclassProxies::isExposed)
				|| Stream.of(type.getDeclaredMethods()).anyMatch(SubclassProxies::runsOnProxy)
				|| canBypassProxy(type.getSuperclass());
	}

	private static boolean isExposed(Field field) {
		int modifiers = field.getModifiers();
		return !field.isSynthetic() && !Modifier.isStatic(modifiers) && !Modifier.isPrivate(modifiers);
	}

	private static boolean runsOnProxy(Method method) {
		int modifiers = method.getModifiers();
		if (Modifier.isStatic(modifiers)) {
			return false;
		}
		if (Modifier.isPrivate(modifiers)) {
			// Spring rejects a private @EventListener or @Scheduled method of a proxy.
			return method.getAnnotations().length > 0;
		}
		return Modifier.isFinal(modifiers);
	}

	/** Creates a proxy that extends the class of the bean, and applies the advice. */
	public static Object create(Object bean, MethodInterceptor advice) {
		ProxyFactory proxy = new ProxyFactory(bean);
		proxy.setProxyTargetClass(true);
		proxy.addAdvice(advice);
		return proxy.getProxy(bean.getClass().getClassLoader());
	}

	/**
	 * Creates a subclass proxy of the target that routes the methods of an interface to a
	 * decorator.
	 * @param contract the interface whose methods are routed to the decorator
	 * @param target the decorated object
	 * @param decorator the decorator
	 * @param otherMethods the interceptor for all other calls to the target
	 * @return the proxy, or the decorator itself if the target's class cannot be extended
	 * or has a public final method
	 */
	public static <T> T decorate(Class<T> contract, T target, T decorator, MethodInterceptor otherMethods) {
		Class<?> type = ClassUtils.getUserClass(target);
		if (!canExtend(type) || hasFinalMethod(type)) {
			return decorator;
		}
		Method[] contractMethods = contract.getMethods();
		Object proxy = create(target, (call) -> {
			for (Method decorated : contractMethods) {
				if (hasSameSignature(decorated, call.getMethod())) {
					return AopUtils.invokeJoinpointUsingReflection(decorator, decorated, call.getArguments());
				}
			}
			return otherMethods.invoke(call);
		});
		return contract.cast(proxy);
	}

	private static boolean hasSameSignature(Method first, Method second) {
		return first.getName().equals(second.getName())
				&& Arrays.equals(first.getParameterTypes(), second.getParameterTypes());
	}

	/** A final method would run on the proxy, whose fields are not initialized. */
	private static boolean hasFinalMethod(Class<?> type) {
		return Stream.of(type.getMethods())
			.filter((method) -> method.getDeclaringClass() != Object.class)
			.anyMatch((method) -> Modifier.isFinal(method.getModifiers()));
	}

}
