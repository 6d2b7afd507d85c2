/**
 * Keeps the instances of this process registered. The entry point is
 * {@link io.roster.discovery.registration.Registrar}.
 * <p>
 * The state of a registrar is only modified by its tasks, which run one at a time.
 */
@NullMarked
package io.roster.discovery.registration;

import org.jspecify.annotations.NullMarked;
