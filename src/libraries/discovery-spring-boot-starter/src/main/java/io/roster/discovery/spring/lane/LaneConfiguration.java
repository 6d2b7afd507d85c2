package io.roster.discovery.spring.lane;

import java.util.List;

import io.grpc.ServerInterceptor;
import io.roster.coordination.Coordination;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.netty.http.client.HttpClient;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.grpc.server.GlobalServerInterceptor;
import org.springframework.util.ClassUtils;

/**
 * The beans for lanes. Every application passes the lane of a request on, also if it is
 * in no lane itself.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(LaneProperties.class)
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
	LaneEntry rosterLaneEntry(LaneProperties properties, ApplicationContext context, Coordination coordination) {
		Boolean gateway = properties.lanes().gateway();
		return new LaneEntry(properties, (gateway != null) ? gateway : hasGateway(context), coordination);
	}

	private static boolean hasGateway(ApplicationContext context) {
		return GATEWAYS.stream()
			.filter((type) -> ClassUtils.isPresent(type, context.getClassLoader()))
			.map((type) -> ClassUtils.resolveClassName(type, context.getClassLoader()))
			.anyMatch((type) -> context.getBeanNamesForType(type, true, false).length > 0);
	}

	@Bean
	static AsyncLanes rosterAsyncLanes() {
		return new AsyncLanes();
	}

	@Bean
	static BreakerLanes rosterBreakerLanes() {
		return new BreakerLanes();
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
