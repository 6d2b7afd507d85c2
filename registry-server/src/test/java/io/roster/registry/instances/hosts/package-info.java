/**
 * Finding and draining hosts.
 */
@NullMarked
package io.roster.registry.instances.hosts;

import org.jspecify.annotations.NullMarked;
