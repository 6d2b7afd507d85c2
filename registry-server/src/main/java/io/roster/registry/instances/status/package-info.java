/**
 * Explains why an instance is not {@code UP}. Begin with {@link StatusReason}.
 * {@link InstanceFaults} tells a failure from a planned absence.
 */
@NullMarked
package io.roster.registry.instances.status;

import org.jspecify.annotations.NullMarked;
