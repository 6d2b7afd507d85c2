/**
 * The checks of instances, one by one.
 */
@NullMarked
package io.roster.registry.instances.check;

import org.jspecify.annotations.NullMarked;
