package io.roster.http.installation;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

/**
 * {@link AutoConfiguration Auto-configuration} that adds the installation's name to the
 * responses of Roster's own API, so that a client learns it without a further request.
 */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public final class InstallationAutoConfiguration {

	/**
	 * Registers the filter if there is a name. It runs after the check of the
	 * credentials.
	 */
	@Bean
	FilterRegistrationBean<Filter> installationHeaderFilter(Environment environment) {
		String name = readName(environment);
		FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>((request, response, chain) -> {
			((HttpServletResponse) response).setHeader("Roster-Installation", name);
			chain.doFilter(request, response);
		});
		registration.addUrlPatterns("/api/*");
		registration.setEnabled(!name.isEmpty());
		return registration;
	}

	/**
	 * Returns the name, which is empty if there is none. A properties class cannot hold
	 * it: Spring would fail to bind its prefix where the command's variable
	 * {@code ROSTER_INSTALLATION} is set.
	 */
	static String readName(Environment environment) {
		String name = environment.getProperty("roster.installation.name", "").strip();
		Assert.isTrue(name.isEmpty() || name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,39}"),
				"roster.installation.name is '" + name + "'. A name has up to 40 ASCII letters, digits, dots, "
						+ "hyphens and underscores, and begins with a letter or a digit, such as prod or staging-eu");
		return name;
	}

}
