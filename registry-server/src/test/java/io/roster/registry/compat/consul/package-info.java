/**
 * What clients of Consul write.
 */
@NullMarked
package io.roster.registry.compat.consul;

import org.jspecify.annotations.NullMarked;
