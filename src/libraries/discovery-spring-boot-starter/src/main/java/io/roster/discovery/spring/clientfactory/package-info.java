/**
 * Subclasses of Spring Cloud LoadBalancer's beans that give the same results with less
 * work for each call. Begin with {@code CachingClientFactory}.
 */
@NullMarked
package io.roster.discovery.spring.clientfactory;

import org.jspecify.annotations.NullMarked;
