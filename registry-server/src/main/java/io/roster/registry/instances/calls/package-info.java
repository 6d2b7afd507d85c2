/**
 * Evaluates the reports in which applications list the services that they call and the
 * instances that they have ejected. {@code Verdicts} determines which instances are sick.
 * Reports are informational: this package never changes the routing. Begin with
 * {@code Calls}.
 */
@NullMarked
package io.roster.registry.instances.calls;

import org.jspecify.annotations.NullMarked;
