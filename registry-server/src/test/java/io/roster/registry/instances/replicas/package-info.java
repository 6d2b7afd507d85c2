/**
 * The replicas, and their shares of the work.
 */
@NullMarked
package io.roster.registry.instances.replicas;

import org.jspecify.annotations.NullMarked;
