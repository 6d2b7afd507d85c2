/**
 * Shows discovery to operators: health, metrics and the endpoint {@code roster}. Begin
 * with {@code RosterActuatorAutoConfiguration}.
 */
@NullMarked
package io.roster.discovery.spring.actuate;

import org.jspecify.annotations.NullMarked;
