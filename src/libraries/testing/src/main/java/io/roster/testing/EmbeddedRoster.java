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
 * inside the JVM of the test. The test needs no properties for them.
 * <p>
 * The ZooKeeper server starts when the first application context reads its address, and
 * stops with the JVM. Its data is in a temporary folder. The lock service starts only if
 * the application has a {@code LockClient}.
 * <p>
 * Each application context has its own data: its own root znode and its own lock service.
 * So it does not see the instances, the configuration and the locks of other test
 * classes.
 * <p>
 * The addresses replace those in configuration files. Properties that the test itself
 * sets have priority.
 * <p>
 * To start a second application that finds the tested one, copy the property
 * {@code spring.cloud.zookeeper.connect-string} from the environment of the tested one.
 * <p>
 * To replace services that the tested application calls, use {@link TestServices}. To
 * push a value, use {@link TestConfig}.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@TestPropertySource(properties = EmbeddedRosterEnvironmentPostProcessor.ENABLED + "=true")
public @interface EmbeddedRoster {

}
