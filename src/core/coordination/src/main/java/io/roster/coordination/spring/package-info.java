/**
 * The ZooKeeper credentials as properties of a Spring Boot application. Spring is an
 * optional dependency of this module, and only this package may use it. Begin with
 * {@code ZookeeperAccessAutoConfiguration}.
 */
@NullMarked
package io.roster.coordination.spring;

import org.jspecify.annotations.NullMarked;
