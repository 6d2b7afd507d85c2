package io.roster.locks.spring;

import io.roster.locks.client.LockClientBuilder;

/**
 * Callback interface for beans that customize the auto-configured {@code LockClient}.
 * Customizers run after the configuration properties have been applied, so they can
 * override those values, for example to supply a rotating token. Multiple customizers are
 * sorted by {@code @Order}.
 */
@FunctionalInterface
public interface LockClientBuilderCustomizer {

	/**
	 * Customizes the settings of the client.
	 * @param builder the builder to customize
	 */
	void customize(LockClientBuilder builder);

}
