/**
 * Keeps the instances of this process registered.
 * {@link io.roster.discovery.registration.Registrar} is the way in.
 * <p>
 * Only the tasks of a registrar change its state. They run one at a time.
 */
@NullMarked
package io.roster.discovery.registration;

import org.jspecify.annotations.NullMarked;
