/**
 * Implements Consul's HTTP API, so that applications with a Consul client can register
 * and discover each other without changes. The field names, status codes and index rules
 * follow recorded traffic of these clients. Begin with {@code AgentController} and
 * {@code CatalogController}.
 */
@NullMarked
package io.roster.registry.compat.consul;

import org.jspecify.annotations.NullMarked;
