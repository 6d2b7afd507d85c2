/**
 * Adapters for programs that have no Roster client: the Eureka and Consul APIs, DNS, and
 * Prometheus service discovery. Each subpackage implements one protocol.
 */
@NullMarked
package io.roster.registry.compat;

import org.jspecify.annotations.NullMarked;
