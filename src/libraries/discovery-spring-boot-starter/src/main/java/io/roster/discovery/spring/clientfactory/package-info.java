/**
 * Keeps the name of an auto-configuration that applications may exclude.
 */
@NullMarked
package io.roster.discovery.spring.clientfactory;

import org.jspecify.annotations.NullMarked;
