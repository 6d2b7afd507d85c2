package io.roster.testing;

import java.util.Optional;

import io.roster.config.spring.ImportedConfig;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.spring.registration.RosterRegistrationAutoConfiguration;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.utils.ZKPaths;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} for {@link TestServices} and
 * {@link TestConfig}.
 */
@AutoConfiguration(after = RosterRegistrationAutoConfiguration.class)
@ConditionalOnBean(Directory.class)
@ConditionalOnBooleanProperty(EmbeddedRosterEnvironmentPostProcessor.ENABLED)
public final class TestServicesAutoConfiguration {

	@Bean(StubsByService.BEAN_NAME)
	StubsByService rosterTestStubs(Directory directory, Environment environment) {
		return new StubsByService(directory, environment.getProperty("roster.test.restore-stubs", boolean.class, true));
	}

	@Bean
	@ConditionalOnBean(Registrar.class)
	TestServices rosterTestServices(Registrar registrar, StubsByService stubs, Environment environment) {
		return new TestServices(registrar, stubs,
				environment.getProperty("roster.test.replace-stubs", boolean.class, true));
	}

	/**
	 * Creates the {@link TestConfig} for the znode that
	 * {@code spring.cloud.zookeeper.config.root} and {@code .name} specify. The root
	 * defaults to {@code config}, and the name to the application's name or else
	 * {@code application}. The imported configuration only supplies the logged reason for
	 * a rejected value.
	 */
	@Bean
	@Lazy
	TestConfig rosterTestConfig(CuratorFramework client, Environment environment, Optional<ImportedConfig> imported) {
		String name = environment.getProperty("spring.cloud.zookeeper.config.name",
				environment.getProperty("spring.application.name", "application"));
		String root = environment.getProperty("spring.cloud.zookeeper.config.root", "config");
		return new TestConfig(client, ZKPaths.makePath(root, name), imported);
	}

}
