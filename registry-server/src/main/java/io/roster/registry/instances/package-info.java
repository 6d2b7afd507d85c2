/**
 * The instances of services: their registration, operators' edits, status, catalog,
 * hosts, health checks, history, findings, imports, lanes and reported calls, and the
 * replicas that share this work. Begin with the package {@code registration}.
 */
@NullMarked
package io.roster.registry.instances;

import org.jspecify.annotations.NullMarked;
