/**
 * Supplies the instances from which a load balancer chooses. Begin with
 * {@code DirectoryInstanceListSupplier}. This package is internal.
 */
@NullMarked
package io.roster.discovery.spring.loadbalancer.instances;

import org.jspecify.annotations.NullMarked;
