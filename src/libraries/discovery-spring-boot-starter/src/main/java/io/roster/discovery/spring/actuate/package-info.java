/**
 * Shows discovery to operators: health, metrics and the endpoint {@code roster}.
 */
@NullMarked
package io.roster.discovery.spring.actuate;

import org.jspecify.annotations.NullMarked;
