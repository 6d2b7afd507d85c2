package io.roster.http.access;

import io.roster.http.guard.AllowedHosts;
import io.roster.http.guard.ForeignSiteFilter;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} that registers the
 * {@link ForeignSiteFilter} in an application without Spring Security. Such an
 * application never requires credentials, but must still be protected from pages of other
 * sites.
 */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnMissingClass("org.springframework.security.config.annotation.web.builders.HttpSecurity")
@EnableConfigurationProperties(AccessProperties.class)
public final class ForeignSiteAutoConfiguration {

	/**
	 * Registers a filter for the configured allowed hosts, with the highest precedence.
	 */
	@Bean
	FilterRegistrationBean<ForeignSiteFilter> foreignSiteFilter(AccessProperties properties, Environment environment,
			JsonMapper json) {
		return registration(new ForeignSiteFilter(AllowedHosts.of(properties.allowedHosts(), environment), json));
	}

	/**
	 * Creates a registration that gives the filter the highest precedence.
	 */
	static FilterRegistrationBean<ForeignSiteFilter> registration(ForeignSiteFilter filter) {
		FilterRegistrationBean<ForeignSiteFilter> registration = new FilterRegistrationBean<>(filter);
		registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
		return registration;
	}

}
