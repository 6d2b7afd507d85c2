/**
 * Actuator support for discovery: health, metrics and the {@code roster} endpoint. Begin
 * with {@code RosterActuatorAutoConfiguration}.
 */
@NullMarked
package io.roster.discovery.spring.actuate;

import org.jspecify.annotations.NullMarked;
