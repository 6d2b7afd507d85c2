package io.roster.testing;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Skips the auto-configuration of TLS for ZooKeeper if {@link ReplacedSettings} hides the
 * SSL bundle. That auto-configuration rejects an empty name.
 */
final class PlainZooKeeperFilter implements AutoConfigurationImportFilter, EnvironmentAware {

	private static final String TLS = "io.roster.coordination.spring.ZookeeperTlsAutoConfiguration";

	private boolean isPlain;

	@Override
	public void setEnvironment(Environment environment) {
		this.isPlain = environment.getProperty(EmbeddedRosterEnvironmentPostProcessor.ENABLED, boolean.class, false)
				&& !StringUtils.hasText(environment.getProperty(ReplacedSettings.ZOOKEEPER_BUNDLE));
	}

	@Override
	public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
		boolean[] matches = new boolean[classes.length];
		for (int i = 0; i < classes.length; i++) {
			matches[i] = !this.isPlain || !TLS.equals(classes[i]);
		}
		return matches;
	}

}
