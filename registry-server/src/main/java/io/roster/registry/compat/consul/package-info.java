/**
 * Consul's HTTP API, so that Consul's own clients register here and find each other
 * without a change to the application. What they send and need was recorded: field names,
 * status codes and the rules of the index in here are theirs. Begin with
 * {@code AgentController} and {@code CatalogController}.
 */
@NullMarked
package io.roster.registry.compat.consul;

import org.jspecify.annotations.NullMarked;
