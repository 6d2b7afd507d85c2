package io.roster.discovery.spring.lane;

import java.lang.reflect.Modifier;
import java.util.stream.Stream;

import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.NativeDetector;

/** Creates proxies that an application can still inject by the class of the bean. */
final class SubclassProxies {

	private SubclassProxies() {
	}

	static boolean canExtend(Class<?> type) {
		return !NativeDetector.inNativeImage() && !Modifier.isFinal(type.getModifiers())
				&& Stream.of(type.getDeclaredConstructors())
					.anyMatch((constructor) -> !Modifier.isPrivate(constructor.getModifiers()));
	}

	static Object create(Object bean, MethodInterceptor advice) {
		ProxyFactory proxy = new ProxyFactory(bean);
		proxy.setProxyTargetClass(true);
		proxy.addAdvice(advice);
		return proxy.getProxy(bean.getClass().getClassLoader());
	}

}
