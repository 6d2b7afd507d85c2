/**
 * The failover adapters for OpenFeign. Begin with {@code FailoverFeignClient}. This
 * package is internal.
 */
@NullMarked
package io.roster.discovery.spring.loadbalancer.feign;

import org.jspecify.annotations.NullMarked;
