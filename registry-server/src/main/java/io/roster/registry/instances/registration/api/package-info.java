/**
 * Roster's own HTTP API for registering, renewing and deregistering an instance. Begin
 * with {@code RegistrationController}.
 */
@NullMarked
package io.roster.registry.instances.registration.api;

import org.jspecify.annotations.NullMarked;
