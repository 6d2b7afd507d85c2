/**
 * Eureka's HTTP API, so that Eureka's own clients register here and find each other
 * without a change to the application. What they send and need was recorded: field names,
 * status codes and empty bodies in here are theirs. Begin with {@code EurekaController}
 * and {@code EurekaApplications}.
 */
@NullMarked
package io.roster.registry.compat.eureka;

import org.jspecify.annotations.NullMarked;
