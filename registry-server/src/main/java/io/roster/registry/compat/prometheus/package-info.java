/**
 * The instances as Prometheus finds its targets. Begin with {@code TargetController}.
 */
@NullMarked
package io.roster.registry.compat.prometheus;

import org.jspecify.annotations.NullMarked;
