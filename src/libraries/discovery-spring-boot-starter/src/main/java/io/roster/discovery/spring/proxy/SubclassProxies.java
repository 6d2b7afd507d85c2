package io.roster.discovery.spring.proxy;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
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
		Object proxy = create(target, (call) -> {
			Method called = call.getMethod();
			Method decorated = ClassUtils.getMethodIfAvailable(contract, called.getName(), called.getParameterTypes());
			if (decorated == null) {
				return otherMethods.invoke(call);
			}
			return AopUtils.invokeJoinpointUsingReflection(decorator, decorated, call.getArguments());
		});
		return contract.cast(proxy);
	}

	/**
	 * Returns whether the type has a public final method other than those of
	 * {@code Object}. Such a method would run on the proxy, whose fields are not
	 * initialized.
	 */
	public static boolean hasFinalMethod(Class<?> type) {
		return Stream.of(type.getMethods())
			.filter((method) -> method.getDeclaringClass() != Object.class)
			.anyMatch((method) -> Modifier.isFinal(method.getModifiers()));
	}

}
