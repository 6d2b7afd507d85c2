package io.roster.discovery.spring.lane;

import java.util.List;
import java.util.Objects;

import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.grpc.ServerInterceptor;
import io.roster.coordination.Coordination;
import io.roster.discovery.lane.Lanes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.netty.http.client.HttpClient;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.grpc.server.GlobalServerInterceptor;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The beans for lanes. Every application passes the lane of a request on, also if it is
 * in no lane itself.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(LaneProperties.class)
@Import({ OtherLanes.class, AsyncLanes.class, BreakerLanes.class })
public final class LaneConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(LaneConfiguration.class);

	/** Spring Cloud Gateway has one of these beans, unless it is turned off. */
	private static final List<String> GATEWAYS = List.of(
			"org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange",
			"org.springframework.cloud.gateway.handler.FilteringWebHandler");

	@Bean
	CurrentLane rosterCurrentLane(LaneProperties properties) {
		String own = properties.ownLane();
		if (own != null) {
			logger.info("This instance is in a lane. It gets only requests with the header 'baggage: lane={}'", own);
		}
		return new CurrentLane(own);
	}

	@Bean
	LaneEntry rosterLaneEntry(LaneProperties properties, ApplicationContext context, Coordination coordination,
			OtherLanes others) {
		boolean isGateway = Objects.requireNonNullElseGet(properties.lanes().gateway(), () -> hasGateway(context));
		boolean isRemoteField = Binder.get(context.getEnvironment())
			.bind("management.tracing.baggage.remote-fields", Bindable.listOf(String.class))
			.orElseGet(List::of)
			.stream()
			.anyMatch(LaneEntry.FIELD::equalsIgnoreCase);
		// A gateway does not know the remote fields of the services behind it.
		return new LaneEntry(properties, isGateway, coordination,
				(value) -> isRemoteField || (isGateway && others.running().contains(Lanes.parse(value))));
	}

	private static boolean hasGateway(ApplicationContext context) {
		return GATEWAYS.stream()
			.filter((type) -> ClassUtils.isPresent(type, context.getClassLoader()))
			.map((type) -> ClassUtils.resolveClassName(type, context.getClassLoader()))
			.anyMatch((type) -> context.getBeanNamesForType(type, true, false).length > 0);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	static class ServletConfiguration {

		@Bean
		LaneFilter rosterLaneFilter(LaneEntry entry) {
			return new LaneFilter(entry);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	static class ReactiveConfiguration {

		@Bean
		LaneHandler rosterLaneHandler(LaneEntry entry) {
			return new LaneHandler(entry);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ GlobalFilter.class, HttpClient.class })
	static class WebFluxGatewayConfiguration {

		@Bean
		GatewayLanes rosterGatewayLanes() {
			return new GatewayLanes();
		}

		@Bean
		static CacheLanes rosterCacheLanes() {
			return new CacheLanes();
		}

		@Bean
		@ConditionalOnProperty("spring.cloud.gateway.server.webflux.discovery.locator.enabled")
		ApplicationListener<HeartbeatEvent> rosterMissingRoutes(OtherLanes lanes) {
			return (event) -> lanes.logMissingRoutes();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(CircuitBreakerRegistry.class)
	static class Resilience4jConfiguration {

		@Bean
		static Resilience4jLanes rosterResilience4jLanes(ObjectProvider<OtherLanes> lanes) {
			return new Resilience4jLanes(SingletonSupplier.of(lanes::getObject));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ GlobalServerInterceptor.class, ServerInterceptor.class })
	static class GrpcConfiguration {

		@Bean
		@GlobalServerInterceptor
		@Order(Ordered.HIGHEST_PRECEDENCE)
		LaneInterceptor rosterLaneInterceptor(LaneEntry entry) {
			return new LaneInterceptor(entry);
		}

	}

}
