package io.roster.discovery.spring.loadbalancer;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;

import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * Gives a decorator the class of the object that it decorates, so that the application's
 * casts and injection points still match.
 */
final class SubclassProxy {

	private SubclassProxy() {
	}

	/**
	 * Creates a proxy that extends the class of the target.
	 * @param contract the interface whose methods go to the decorator
	 * @param target the decorated object
	 * @param decorator the decorator
	 * @param otherMethods intercepts all other calls on their way to the target
	 * @return the proxy, or the decorator if the target's class cannot be extended
	 */
	static <T> T create(Class<T> contract, T target, T decorator, MethodInterceptor otherMethods) {
		if (NativeDetector.inNativeImage() || !isExtensible(ClassUtils.getUserClass(target))) {
			return decorator;
		}
		ProxyFactory factory = new ProxyFactory(target);
		factory.setProxyTargetClass(true);
		factory.addAdvice((MethodInterceptor) (call) -> {
			Method called = call.getMethod();
			Method decorated = ClassUtils.getMethodIfAvailable(contract, called.getName(), called.getParameterTypes());
			if (decorated == null) {
				return otherMethods.invoke(call);
			}
			return AopUtils.invokeJoinpointUsingReflection(decorator, decorated, call.getArguments());
		});
		return contract.cast(factory.getProxy(target.getClass().getClassLoader()));
	}

	/** A final method would run on the proxy, whose fields are not initialized. */
	private static boolean isExtensible(Class<?> type) {
		boolean hasFinalMethod = Arrays.stream(type.getMethods())
			.anyMatch(
					(method) -> method.getDeclaringClass() != Object.class && Modifier.isFinal(method.getModifiers()));
		boolean hasVisibleConstructor = Arrays.stream(type.getDeclaredConstructors())
			.anyMatch((constructor) -> !Modifier.isPrivate(constructor.getModifiers()));
		return !Modifier.isFinal(type.getModifiers()) && !type.isSealed() && !hasFinalMethod && hasVisibleConstructor;
	}

}
