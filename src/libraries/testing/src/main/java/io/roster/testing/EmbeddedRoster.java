package io.roster.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.test.context.TestPropertySource;

/**
 * Starts a real ZooKeeper server and a real lock service for a {@code @SpringBootTest},
 * inside the test's JVM. The test does not need to set any properties for them.
 * <p>
 * The ZooKeeper server starts when the first application context reads its address, and
 * stops with the JVM. Its data is stored in a temporary directory. The lock service
 * starts only if the application has a {@code LockClient}, and stops with the application
 * context.
 * <p>
 * Each application context has its own root znode and its own lock service, so it does
 * not see the instances, configuration or locks of other contexts. Fencing tokens rise
 * across all contexts, so they can share a database.
 * <p>
 * The embedded servers replace the addresses, the SSL bundles and the token in
 * configuration files. They are used even if a profile switches Roster off, but ZooKeeper
 * stays off beside a {@code @MockitoBean} of {@code CuratorFramework}. Properties that
 * the test itself sets take precedence. An application without a name is called
 * {@code application}.
 * <p>
 * To start a second application that discovers the application under test, copy the
 * {@code spring.cloud.zookeeper.connect-string} property from the environment of the
 * application under test.
 * <p>
 * Use {@link TestServices} to replace the services that the application calls, and
 * {@link TestConfig} to push configuration values.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@TestPropertySource(properties = EmbeddedRosterEnvironmentPostProcessor.ENABLED + "=true")
public @interface EmbeddedRoster {

}
