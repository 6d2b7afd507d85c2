/**
 * The interfaces for programs that do not know Roster: the APIs of Eureka and Consul,
 * DNS, and targets for Prometheus. Each package translates one protocol.
 */
@NullMarked
package io.roster.registry.compat;

import org.jspecify.annotations.NullMarked;
