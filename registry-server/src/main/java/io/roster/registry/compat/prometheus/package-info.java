/**
 * Exposes the instances as targets for Prometheus' service discovery. Begin with
 * {@code TargetController}.
 */
@NullMarked
package io.roster.registry.compat.prometheus;

import org.jspecify.annotations.NullMarked;
