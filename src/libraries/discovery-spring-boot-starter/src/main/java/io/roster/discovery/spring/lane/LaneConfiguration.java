package io.roster.discovery.spring.lane;

import java.util.List;
import java.util.Objects;

import io.roster.discovery.spring.support.Warnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.ClassUtils;

/**
 * Configuration for lanes. Unless {@code roster.lanes.enabled} is {@code false}, every
 * application propagates the lane of a request, even if the application itself is not in
 * a lane.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(LaneProperties.class)
@Import(LanePropagationConfiguration.class)
public final class LaneConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(LaneConfiguration.class);

	/**
	 * The bean types that indicate an enabled Spring Cloud Gateway.
	 */
	private static final List<String> GATEWAYS = List.of(
			"org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange",
			"org.springframework.cloud.gateway.handler.FilteringWebHandler");

	/**
	 * Creates the {@link CurrentLane}, and logs the lane of this instance if it has one.
	 * If lanes are disabled, rejects properties that require them, and logs a warning if
	 * the application is a gateway.
	 */
	@Bean
	CurrentLane rosterCurrentLane(LaneProperties properties, ApplicationContext context) {
		if (!properties.lanes().enabled()) {
			properties.requireNoUseOfLanes();
			Warnings.check(() -> {
				if (isGateway(properties, context)) {
					logger.warn("This gateway has roster.lanes.enabled=false, and does not check the header 'baggage'. "
							+ "Its callers can choose any lane of the services behind it");
				}
			});
		}
		String own = properties.ownLane();
		if (own != null) {
			logger.info("This instance is in a lane. It gets only requests with the header 'baggage: lane={}'", own);
		}
		return new CurrentLane(own, AgentBaggage.detect(properties, context));
	}

	/**
	 * Returns the value of {@code roster.lanes.gateway} or, if it is not set, whether the
	 * context contains a Spring Cloud Gateway.
	 */
	static boolean isGateway(LaneProperties properties, ApplicationContext context) {
		return Objects.requireNonNullElseGet(properties.lanes().gateway(), () -> hasGateway(context));
	}

	private static boolean hasGateway(ApplicationContext context) {
		return GATEWAYS.stream()
			.filter((type) -> ClassUtils.isPresent(type, context.getClassLoader()))
			.map((type) -> ClassUtils.resolveClassName(type, context.getClassLoader()))
			.anyMatch((type) -> context.getBeanNamesForType(type, true, false).length > 0);
	}

}
