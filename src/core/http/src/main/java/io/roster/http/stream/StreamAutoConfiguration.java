package io.roster.http.stream;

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
import org.springframework.core.Ordered;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;

/**
 * {@link AutoConfiguration Auto-configuration} of the streams. They need Spring Security,
 * because a stream ends with the credentials of its reader.
 */
@AutoConfiguration
@ConditionalOnClass(HttpSecurity.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@EnableConfigurationProperties(StreamProperties.class)
@Import({ WebServerLimits.class, WriterThreads.class, WaitingConnections.class, EventStreams.class })
public final class StreamAutoConfiguration {

	private static final int JSON_BUFFERS = 32;

	@Bean
	@ConditionalOnMissingBean
	OpenRequestLimit openRequestLimit(StreamProperties properties, ServerProperties server) {
		return properties.toLimit(server);
	}

	/**
	 * Jackson keeps the buffers of each reader for the next one, up to 300 KB. By default
	 * it keeps those of as many readers as ever worked at the same time.
	 */
	@Bean
	JsonFactoryBuilderCustomizer jsonBufferLimit() {
		return (json) -> json.recyclerPool(JsonRecyclerPools.newBoundedPool(JSON_BUFFERS));
	}

	@Bean
	FilterRegistrationBean<AfterFilters> afterFilters() {
		FilterRegistrationBean<AfterFilters> registration = new FilterRegistrationBean<>(new AfterFilters());
		registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
		return registration;
	}

}
