package io.roster.discovery.spring.loadbalancer;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import io.roster.discovery.spring.proxy.SubclassProxies;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.http.client.HttpRedirects;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ReflectionUtils;

/**
 * The HTTP client that Spring Boot has configured, and a second one for load-balanced
 * requests, which is built at the first of them.
 *
 * @param <C> the kind of client
 */
abstract class ClientPair<C> implements DisposableBean {

	final HttpClientSettings settings;

	final C usual;

	/**
	 * Whether the application has customized the client, which then follows redirects.
	 */
	final boolean customized;

	private final Function<HttpClientSettings, C> builder;

	/**
	 * The last arguments of each setter and lifecycle method, in the order of the calls.
	 */
	private final Map<Method, @Nullable Object[]> changes = new LinkedHashMap<>();

	private @Nullable C balanced;

	ClientPair(Function<HttpClientSettings, C> builder, @Nullable HttpClientSettings settings, boolean customized) {
		this.builder = builder;
		this.settings = (settings != null) ? settings : HttpClientSettings.defaults();
		this.usual = builder.apply(this.settings);
		this.customized = customized;
	}

	/** Whether the read timeout also runs while the client connects. */
	abstract boolean timesWholeExchange();

	synchronized C balanced() {
		if (this.balanced == null) {
			HttpClientSettings own = this.settings
				.orElse(HttpClientSettings.defaults().withConnectTimeout(connectTimeout()));
			own = this.customized ? own : own.withRedirects(HttpRedirects.DONT_FOLLOW);
			this.balanced = own.equals(this.settings) ? this.usual : build(own);
		}
		return this.balanced;
	}

	private C build(HttpClientSettings settings) {
		C client = this.builder.apply(settings);
		this.changes.forEach((method, arguments) -> ReflectionUtils.invokeMethod(method, client, arguments));
		return client;
	}

	/**
	 * Returns this pair as an instance of the class that Spring Boot has built. Its
	 * setters and lifecycle methods apply to both clients.
	 */
	C withOriginalClass(Class<C> contract) {
		return SubclassProxies.decorate(contract, this.usual, contract.cast(this), this::applyToBoth);
	}

	private synchronized @Nullable Object applyToBoth(MethodInvocation call) throws Throwable {
		Method method = call.getMethod();
		if (this.usual instanceof SmartLifecycle && method.getName().equals("stop")
				&& method.getParameterCount() == 1) {
			// The callback must run only once.
			applyToBalanced(Lifecycle.class.getMethod("stop"));
			return call.proceed();
		}
		Object result = call.proceed();
		if (method.getReturnType() == void.class) {
			applyToBalanced(method, call.getArguments());
		}
		return result;
	}

	private void applyToBalanced(Method method, @Nullable Object... arguments) throws Throwable {
		ReflectionUtils.makeAccessible(method);
		if (this.balanced == null) {
			this.changes.remove(method);
			this.changes.put(method, arguments);
		}
		else if (this.balanced != this.usual) {
			AopUtils.invokeJoinpointUsingReflection(this.balanced, method, arguments);
		}
	}

	/** It must expire first, or a silent host looks like a slow answer. */
	private Duration connectTimeout() {
		Duration read = this.settings.readTimeout();
		Duration most = (read != null && timesWholeExchange()) ? read.multipliedBy(3).dividedBy(4) : Duration.ZERO;
		return (most.toMillis() > 0 && most.compareTo(Failover.CONNECT_TIMEOUT) < 0) ? most : Failover.CONNECT_TIMEOUT;
	}

	@Override
	public synchronized void destroy() throws Exception {
		for (Object client : Stream.of(this.usual, this.balanced).distinct().toList()) {
			if (client instanceof DisposableBean blocking) {
				blocking.destroy();
			}
			else if (client instanceof AutoCloseable reactive) {
				reactive.close();
			}
		}
	}

}
