package io.roster.registry.console;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.util.Assert;

/**
 * Where the console finds the manual.
 *
 * @param manual the URL of your copy of the folder src/docs. The console appends the path
 * of a page, such as how-to/secure.md. If empty, it has no links to the manual
 */
@ConfigurationProperties("roster.console")
record ManualProperties(@Nullable String manual) {

	ManualProperties {
		manual = (manual != null) ? manual.strip().replaceAll("/+$", "") : "";
		// The message omits the value, which may contain a password.
		Assert.isTrue(manual.isEmpty() || manual.matches("https?://[^/?#@\\s]+(/[^?#\\s]*)?"),
				"roster.console.manual must be empty, or an http or https URL without credentials, query "
						+ "and fragment, such as https://git.example.org/roster/src/docs");
	}

}
