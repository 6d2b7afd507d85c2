package io.roster.registry.compat.eureka;

import java.util.List;

import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.web.filter.UrlHandlerFilter;

/**
 * Accepts a trailing slash in the paths of the Eureka API, as a Eureka server does.
 */
@Configuration(proxyBeanMethods = false)
class EurekaPathConfiguration {

	private static final List<String> RESOURCES = List.of("apps", "instances", "vips", "svips");

	/**
	 * Removes the slash early, so that the access rules, the audit log and the controller
	 * all see the same path.
	 */
	@Bean
	FilterRegistrationBean<UrlHandlerFilter> eurekaFinalSlashFilter() {
		UrlHandlerFilter filter = UrlHandlerFilter.trailingSlashHandler("/**").wrapRequest().build();
		FilterRegistrationBean<UrlHandlerFilter> registration = new FilterRegistrationBean<>(filter);
		for (String resource : RESOURCES) {
			registration.addUrlPatterns("/eureka/" + resource + "/*", "/eureka/v2/" + resource + "/*");
		}
		registration.setOrder(Ordered.HIGHEST_PRECEDENCE + 2);
		return registration;
	}

}
