package io.roster.locks.spring;

import io.roster.locks.client.LockClientBuilder;

/**
 * A bean of this type changes the auto-configured {@code LockClient}. It runs after the
 * properties were applied, so it can replace their values, for example with a token that
 * changes. Several customizers run in the order of {@code @Order}.
 */
@FunctionalInterface
public interface LockClientBuilderCustomizer {

	/**
	 * Changes the settings of the client.
	 * @param builder the builder of the client
	 */
	void customize(LockClientBuilder builder);

}
