package io.roster.discovery.spring.lane;

import java.util.List;

import io.roster.discovery.lane.Baggage;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.spring.proxy.SubclassProxies;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.gateway.filter.factory.cache.keygenerator.CacheKeyGenerator;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.ClassUtils;
import org.springframework.web.server.ServerWebExchange;

/** Adds the lane to the keys of the WebFlux gateway's response cache. */
final class CacheLanes implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!(bean instanceof CacheKeyGenerator generator)) {
			return bean;
		}
		if (bean.getClass() != CacheKeyGenerator.class && SubclassProxies.canExtend(bean.getClass())) {
			return SubclassProxies.create(bean, CacheLanes::addLane);
		}
		return new CacheKeyGenerator() {
			@Override
			public String generateKey(ServerHttpRequest request, List<String> varyHeaders) {
				return generator.generateKey(request, varyHeaders) + laneSuffix(request);
			}

			@Override
			public String generateKey(ServerWebExchange exchange, List<String> varyHeaders) {
				return generator.generateKey(exchange, varyHeaders) + laneSuffix(exchange.getRequest());
			}
		};
	}

	private static @Nullable Object addLane(MethodInvocation call) throws Throwable {
		Object result = call.proceed();
		if (result instanceof String key && ClassUtils.hasMethod(CacheKeyGenerator.class, call.getMethod())) {
			for (Object argument : call.getArguments()) {
				if (argument instanceof ServerHttpRequest request) {
					return key + laneSuffix(request);
				}
				if (argument instanceof ServerWebExchange exchange) {
					return key + laneSuffix(exchange.getRequest());
				}
			}
		}
		return result;
	}

	private static String laneSuffix(ServerHttpRequest request) {
		return Lanes.registeredName("", Baggage.lane(request.getHeaders().getOrEmpty(Baggage.HEADER)));
	}

}
