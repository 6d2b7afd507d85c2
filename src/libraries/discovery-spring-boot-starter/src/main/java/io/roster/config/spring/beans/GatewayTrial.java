package io.roster.config.spring.beans;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.cloud.client.circuitbreaker.ReactiveCircuitBreakerFactory;
import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.cloud.gateway.config.PropertiesRouteDefinitionLocator;
import org.springframework.cloud.gateway.event.FilterArgsEvent;
import org.springframework.cloud.gateway.filter.factory.GatewayFilterFactory;
import org.springframework.cloud.gateway.filter.factory.RetryGatewayFilterFactory;
import org.springframework.cloud.gateway.filter.factory.SpringCloudCircuitBreakerResilience4JFilterFactory;
import org.springframework.cloud.gateway.filter.factory.cache.LocalResponseCacheGatewayFilterFactory;
import org.springframework.cloud.gateway.filter.factory.cache.LocalResponseCacheProperties;
import org.springframework.cloud.gateway.filter.factory.cache.ResponseCacheManagerFactory;
import org.springframework.cloud.gateway.filter.ratelimit.AbstractRateLimiter;
import org.springframework.cloud.gateway.handler.predicate.RoutePredicateFactory;
import org.springframework.cloud.gateway.route.RouteDefinitionRouteLocator;
import org.springframework.cloud.gateway.support.ConfigurationService;
import org.springframework.core.convert.ConversionService;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.validation.Validator;
import org.springframework.web.reactive.DispatcherHandler;

/**
 * Builds the routes of the WebFlux gateway and discards them. The events for the routes'
 * arguments do not reach the application, because they would change the weights and rate
 * limits in use.
 */
@SuppressWarnings("rawtypes")
final class GatewayTrial {

	private GatewayTrial() {
	}

	/**
	 * Builds all routes, and throws if one is invalid.
	 * @param copy a copy of the {@link GatewayProperties}, which this method modifies
	 */
	static void buildRoutes(Object copy, ListableBeanFactory beans) {
		GatewayProperties properties = (GatewayProperties) copy;
		properties.setFailOnRouteDefinitionError(true);
		List<RoutePredicateFactory> predicates = beans.getBeanProvider(RoutePredicateFactory.class)
			.orderedStream()
			.toList();
		List<GatewayFilterFactory> filters = beans.getBeanProvider(GatewayFilterFactory.class)
			.orderedStream()
			.map((factory) -> withoutSideEffects(factory, beans))
			.toList();
		Collection<AbstractRateLimiter> limiters = beans.getBeansOfType(AbstractRateLimiter.class).values();
		ConfigurationService arguments = new ConfigurationService(beans,
				() -> beans.getBean("webFluxConversionService", ConversionService.class),
				() -> beans.getBean(Validator.class));
		arguments.setApplicationEventPublisher((event) -> {
			if (event instanceof FilterArgsEvent filter) {
				limiters.forEach((limiter) -> bindLimit(limiter, filter.getArgs()));
			}
		});
		RouteDefinitionRouteLocator locator = new RouteDefinitionRouteLocator(
				new PropertiesRouteDefinitionLocator(properties), predicates, filters, properties, arguments);
		locator.getRoutes().blockLast(Duration.ofSeconds(10));
	}

	/**
	 * Replaces the factories that turn on the caching of a route's request bodies, or
	 * register its response cache.
	 */
	@SuppressWarnings("NullAway") // The gateway itself passes a null size of the cache.
	private static GatewayFilterFactory withoutSideEffects(GatewayFilterFactory factory, ListableBeanFactory beans) {
		if (factory.getClass() == RetryGatewayFilterFactory.class) {
			return new RetryGatewayFilterFactory();
		}
		if (factory.getClass() == SpringCloudCircuitBreakerResilience4JFilterFactory.class) {
			ReactiveCircuitBreakerFactory breakers = beans.getBeanProvider(ReactiveCircuitBreakerFactory.class)
				.getIfUnique();
			if (breakers != null) {
				return new SpringCloudCircuitBreakerResilience4JFilterFactory(breakers,
						beans.getBeanProvider(DispatcherHandler.class));
			}
		}
		if (factory.getClass() == LocalResponseCacheGatewayFilterFactory.class) {
			LocalResponseCacheProperties defaults = beans.getBeanProvider(LocalResponseCacheProperties.class)
				.getIfUnique();
			ResponseCacheManagerFactory caches = beans.getBeanProvider(ResponseCacheManagerFactory.class).getIfUnique();
			if (defaults != null && caches != null) {
				return new LocalResponseCacheGatewayFilterFactory(caches, defaults.getTimeToLive(), defaults.getSize(),
						defaults.getRequest());
			}
		}
		return factory;
	}

	/**
	 * Binds the arguments as {@link AbstractRateLimiter#onApplicationEvent} does, without
	 * storing the result. Skips a limiter that overrides that method, because it may
	 * accept other arguments.
	 */
	private static void bindLimit(AbstractRateLimiter<?> limiter, Map<String, Object> arguments) {
		Class<?> listener = ClassUtils.getMethod(limiter.getClass(), "onApplicationEvent", FilterArgsEvent.class)
			.getDeclaringClass();
		if (listener == AbstractRateLimiter.class && read(limiter, "configurationPropertyName") instanceof String prefix
				&& read(limiter, "configurationService") instanceof ConfigurationService service
				&& arguments.keySet().stream().anyMatch((name) -> name.startsWith(prefix + "."))) {
			Object limit = limiter.newConfig();
			service.with(limit).name(prefix).normalizedProperties(arguments).bind();
		}
	}

	private static @Nullable Object read(AbstractRateLimiter<?> limiter, String fieldName) {
		Field field = ReflectionUtils.findField(AbstractRateLimiter.class, fieldName);
		if (field == null) {
			return null;
		}
		ReflectionUtils.makeAccessible(field);
		return ReflectionUtils.getField(field, limiter);
	}

}
