/**
 * Lists the machines, finds the instances of one, and drains them together. Begin with
 * {@code HostController}.
 */
@NullMarked
package io.roster.registry.instances.hosts;

import org.jspecify.annotations.NullMarked;
