package io.roster.http.stream;

import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.http.limit.LimitSource;
import io.roster.http.limit.Limits;
import tools.jackson.core.util.JsonRecyclerPools;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jackson.autoconfigure.JsonFactoryBuilderCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;

/**
 * {@link AutoConfiguration Auto-configuration} for event streams. Requires Spring
 * Security, because a stream ends when the credentials of its client expire.
 */
@AutoConfiguration
@ConditionalOnClass(HttpSecurity.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@EnableConfigurationProperties(StreamProperties.class)
@Import({ WebServerLimits.class, WriterThreads.class, WaitingConnections.class, EventStreams.class })
public final class StreamAutoConfiguration {

	private static final int JSON_BUFFERS = 32;

	/**
	 * Creates the limit of open streams and waiting calls, which is derived from the heap
	 * size unless it is configured. The derived limit allows for the buffers of TLS if
	 * the server uses it.
	 */
	@Bean
	@ConditionalOnMissingBean
	OpenRequestLimit openRequestLimit(StreamProperties properties, ServerProperties server) {
		return properties.toLimit(server);
	}

	@Bean
	LimitSource openRequestUsage(OpenRequestLimit limit, Environment environment) {
		String server = environment.getProperty("spring.application.name", "the server");
		return () -> limit.usage(server);
	}

	/**
	 * Creates the collector of all limits at the start, because it publishes a gauge.
	 */
	@Bean
	@Lazy(false)
	Limits limits(List<LimitSource> sources, MeterRegistry meters) {
		return new Limits(sources, meters);
	}

	/**
	 * Bounds Jackson's buffer pool. Jackson recycles up to 300 KB of buffers for each
	 * parser, and by default retains them for as many parsers as have ever run
	 * concurrently.
	 */
	@Bean
	JsonFactoryBuilderCustomizer jsonBufferLimit() {
		return (json) -> json.recyclerPool(JsonRecyclerPools.newBoundedPool(JSON_BUFFERS));
	}

	/**
	 * Registers {@link AfterFilters} as the outermost filter, so that a stream starts
	 * writing only after all other filters have returned.
	 */
	@Bean
	FilterRegistrationBean<AfterFilters> afterFilters() {
		FilterRegistrationBean<AfterFilters> registration = new FilterRegistrationBean<>(new AfterFilters());
		registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
		return registration;
	}

}
