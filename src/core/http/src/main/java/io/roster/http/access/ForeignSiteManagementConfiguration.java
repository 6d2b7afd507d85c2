package io.roster.http.access;

import java.util.Objects;

import io.roster.http.guard.ForeignSiteFilter;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;

/**
 * Registers the filter of {@link ForeignSiteAutoConfiguration} on a separate management
 * port, which has its own context and filters.
 */
@ManagementContextConfiguration(value = ManagementContextType.CHILD, proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnMissingClass("org.springframework.security.config.annotation.web.builders.HttpSecurity")
final class ForeignSiteManagementConfiguration {

	/**
	 * Registers the main context's filter instance on the management port, with the
	 * highest precedence.
	 */
	@Bean
	FilterRegistrationBean<ForeignSiteFilter> managementForeignSiteFilter(
			ObjectProvider<FilterRegistrationBean<ForeignSiteFilter>> own) {
		return ForeignSiteAutoConfiguration.registration(Objects.requireNonNull(own.getObject().getFilter()));
	}

}
