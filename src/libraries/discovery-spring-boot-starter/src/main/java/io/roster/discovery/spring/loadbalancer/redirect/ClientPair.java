package io.roster.discovery.spring.loadbalancer.redirect;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import io.roster.discovery.spring.loadbalancer.Failover;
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
 * Base class that holds the HTTP client that Spring Boot has configured, and a second,
 * lazily created client for load-balanced requests.
 *
 * @param <C> the client type
 */
public abstract class ClientPair<C> implements DisposableBean {

	protected final HttpClientSettings settings;

	protected final C originalClient;

	/**
	 * Whether the application has customized the client. A customized client follows
	 * redirects by itself.
	 */
	protected final boolean customized;

	private final Function<HttpClientSettings, C> builder;

	/**
	 * The calls to replay on the second client: the latest arguments of each setter and
	 * lifecycle method, in call order.
	 */
	private final Map<Method, @Nullable Object[]> recordedCalls = new LinkedHashMap<>();

	private @Nullable C balanced;

	/**
	 * Immediately builds the original client, with default settings if none are given.
	 */
	protected ClientPair(Function<HttpClientSettings, C> builder, @Nullable HttpClientSettings settings,
			boolean customized) {
		this.builder = builder;
		this.settings = (settings != null) ? settings : HttpClientSettings.defaults();
		this.originalClient = builder.apply(this.settings);
		this.customized = customized;
	}

	/**
	 * Returns whether the client's read timeout includes the time to connect.
	 */
	protected abstract boolean readTimeoutIncludesConnect();

	/**
	 * Returns the client for load-balanced requests, creating it on first use. This
	 * client has a default connect timeout and, unless customized, follows no redirects.
	 * The original client is reused if it already has these settings.
	 */
	protected synchronized C loadBalancedClient() {
		if (this.balanced == null) {
			HttpClientSettings balancedSettings = this.settings
				.orElse(HttpClientSettings.defaults().withConnectTimeout(connectTimeout()));
			if (!this.customized) {
				balancedSettings = balancedSettings.withRedirects(HttpRedirects.DONT_FOLLOW);
			}
			if (balancedSettings.equals(this.settings)) {
				this.balanced = this.originalClient;
			}
			else {
				this.balanced = build(balancedSettings);
			}
		}
		return this.balanced;
	}

	private C build(HttpClientSettings settings) {
		C client = this.builder.apply(settings);
		this.recordedCalls.forEach((method, arguments) -> ReflectionUtils.invokeMethod(method, client, arguments));
		return client;
	}

	/**
	 * Returns a proxy for this pair that is an instance of the original client's class.
	 * The proxy's setters and lifecycle methods apply to both clients.
	 * @param contract the client interface, whose methods the proxy routes to this pair
	 * @return the proxy, or this pair itself if that class cannot be proxied
	 */
	public C withOriginalClass(Class<C> contract) {
		return SubclassProxies.decorate(contract, this.originalClient, contract.cast(this), this::applyToBoth);
	}

	private synchronized @Nullable Object applyToBoth(MethodInvocation call) throws Throwable {
		Method method = call.getMethod();
		boolean isStopWithCallback = this.originalClient instanceof SmartLifecycle && method.getName().equals("stop")
				&& method.getParameterCount() == 1;
		if (isStopWithCallback) {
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

	@SuppressWarnings("ReferenceEquality") // the same client
	private void applyToBalanced(Method method, @Nullable Object... arguments) throws Throwable {
		ReflectionUtils.makeAccessible(method);
		if (this.balanced == null) {
			this.recordedCalls.remove(method);
			this.recordedCalls.put(method, arguments);
		}
		else if (this.balanced != this.originalClient) {
			AopUtils.invokeJoinpointUsingReflection(this.balanced, method, arguments);
		}
	}

	/**
	 * The connect timeout must expire before the read timeout, or an unreachable host
	 * would look like a slow response.
	 */
	private Duration connectTimeout() {
		Duration readTimeout = this.settings.readTimeout();
		if (readTimeout != null && readTimeoutIncludesConnect()) {
			Duration limit = readTimeout.multipliedBy(3).dividedBy(4);
			if (limit.toMillis() > 0 && limit.compareTo(Failover.CONNECT_TIMEOUT) < 0) {
				return limit;
			}
		}
		return Failover.CONNECT_TIMEOUT;
	}

	@Override
	public synchronized void destroy() throws Exception {
		for (Object client : Stream.of(this.originalClient, this.balanced).distinct().toList()) {
			if (client instanceof DisposableBean blocking) {
				blocking.destroy();
			}
			else if (client instanceof AutoCloseable reactive) {
				reactive.close();
			}
		}
	}

}
