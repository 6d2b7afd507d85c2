package io.roster.discovery.spring.loadbalancer.feign;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.net.URI;
import java.util.Arrays;
import java.util.Objects;

import feign.Request;
import feign.Response;
import io.roster.discovery.spring.lane.AgentBaggage;
import io.roster.discovery.spring.lane.CurrentLane;
import io.roster.discovery.spring.loadbalancer.Attempt;
import io.roster.discovery.spring.loadbalancer.Failover;
import io.roster.discovery.spring.proxy.SubclassProxies;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.http.HttpMethod;

/**
 * The {@link Failover} adapter for a load-balancing Feign client that contains code of
 * the application, and therefore cannot be replaced. Calls the client once for each
 * attempt. Timeouts, redirects and retries after a status remain the client's job.
 */
record FailoverFeignAdvice(Failover failover, CurrentLane lane) implements MethodInterceptor {

	private static final Logger logger = LoggerFactory.getLogger(FailoverFeignAdvice.class);

	private static final Class<?>[] EXECUTE_PARAMETERS = { Request.class, Request.Options.class };

	/**
	 * Returns the client with this advice, or unchanged if no proxy can keep its class.
	 */
	static Object applyTo(Object client, String name, BeanFactory beans) {
		if (client instanceof FailoverFeignClient || client instanceof ScopedObject) {
			// The target of a scoped proxy is a bean, and gets its own failover.
			return client;
		}
		FailoverFeignAdvice advice = new FailoverFeignAdvice(beans.getBean(Failover.class),
				beans.getBean(CurrentLane.class));
		if (client instanceof Advised proxy && !proxy.isFrozen()) {
			if (!hasFailover(proxy)) {
				proxy.addAdvice(advice);
			}
			return client;
		}
		if (SubclassProxies.canExtend(client.getClass()) && !SubclassProxies.canBypassProxy(client.getClass())) {
			return SubclassProxies.create(client, advice);
		}
		logger.warn(
				"The Feign client '{}' cannot be proxied, for example because its class or a method is final, "
						+ "or a field is not private. Its calls have no failover by Roster, and do not forward lanes",
				name);
		return client;
	}

	private static boolean hasFailover(Advised proxy) {
		return proxy.getTargetClass() == FailoverFeignClient.class || Arrays.stream(proxy.getAdvisors())
			.anyMatch((advisor) -> advisor.getAdvice() instanceof FailoverFeignAdvice);
	}

	@Override
	public @Nullable Object invoke(MethodInvocation call) throws Throwable {
		if (!isExecute(call.getMethod()) || !(call.getArguments()[0] instanceof Request request)) {
			return call.proceed();
		}
		Request inLane = FailoverFeignClient.withCurrentLane(request, this.lane);
		Object options = call.getArguments()[1];
		ProxyMethodInvocation repeatable = (ProxyMethodInvocation) call;
		Attempt first = this.failover.firstAttempt(HttpMethod.valueOf(request.httpMethod().name()), null);
		try (var _ = FailoverFeignClient.openAgentBaggage(inLane, this.lane)) {
			return this.failover.send(URI.create(request.url()).getHost(), first,
					(attempt) -> send(attempt, repeatable.invocableClone(inLane, options)), Response::close);
		}
	}

	private static boolean isExecute(Method method) {
		return method.getName().equals("execute") && Arrays.equals(method.getParameterTypes(), EXECUTE_PARAMETERS);
	}

	private static Response send(Attempt attempt, MethodInvocation call) throws IOException {
		attempt.reportOnCompletion();
		try {
			return (Response) Objects.requireNonNull(call.proceed());
		}
		catch (IOException | RuntimeException | Error ex) {
			if (attempt.instance() != null) {
				// The client's own retry may have got further than its first exchange.
				attempt.recordFailure(ex);
			}
			throw ex;
		}
		catch (Throwable ex) {
			throw new UndeclaredThrowableException(ex);
		}
	}

}
