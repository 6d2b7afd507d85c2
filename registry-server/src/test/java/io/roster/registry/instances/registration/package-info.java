/**
 * Registrations at several replicas.
 */
@NullMarked
package io.roster.registry.instances.registration;

import org.jspecify.annotations.NullMarked;
