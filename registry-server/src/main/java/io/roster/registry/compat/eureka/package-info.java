/**
 * Implements Eureka's HTTP API, so that applications with a Eureka client can register
 * and discover each other without changes. The field names, status codes and empty bodies
 * follow recorded traffic of these clients. Begin with {@code EurekaController} and
 * {@code EurekaApplications}.
 */
@NullMarked
package io.roster.registry.compat.eureka;

import org.jspecify.annotations.NullMarked;
