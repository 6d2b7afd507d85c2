/**
 * Immutable values that the APIs and the stored registrations share: what a client
 * submits, and how an instance is shown. Begin with {@link ClientRegistration}.
 */
@NullMarked
package io.roster.registry.instances.model;

import org.jspecify.annotations.NullMarked;
