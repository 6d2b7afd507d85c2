package io.roster.http.problem;

import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorMvcAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * {@link AutoConfiguration Auto-configuration} for the error responses of an application
 * that has a {@link ProblemCatalog}.
 */
@AutoConfiguration(before = ErrorMvcAutoConfiguration.class)
@ConditionalOnBean(ProblemCatalog.class)
@Import({ ProblemAdvice.class, ProblemErrorController.class, StrictJson.class, MisplacedFieldAdvice.class })
public final class ProblemAutoConfiguration {

	/**
	 * Adds the {@link ProblemValve} to Tomcat's host, so that requests that Tomcat
	 * rejects get a problem response instead of an HTML page.
	 */
	@Bean
	WebServerFactoryCustomizer<TomcatServletWebServerFactory> problemValve(ProblemCatalog catalog, JsonMapper json) {
		return (factory) -> factory.addContextCustomizers(
				(context) -> context.getParent().getPipeline().addValve(new ProblemValve(catalog, json)));
	}

	/**
	 * Registers the {@link EmptyBodyFilter} for Roster's own API.
	 */
	@Bean
	FilterRegistrationBean<EmptyBodyFilter> emptyBodyFilter() {
		FilterRegistrationBean<EmptyBodyFilter> registration = new FilterRegistrationBean<>(new EmptyBodyFilter());
		registration.addUrlPatterns("/api/*");
		return registration;
	}

}
