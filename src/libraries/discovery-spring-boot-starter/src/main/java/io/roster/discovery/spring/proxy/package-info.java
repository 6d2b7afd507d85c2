/**
 * Proxies that keep the class of a bean, for lanes and failover. Not for use by
 * applications. Begin with {@code SubclassProxies}.
 */
@NullMarked
package io.roster.discovery.spring.proxy;

import org.jspecify.annotations.NullMarked;
