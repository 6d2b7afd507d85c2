/**
 * The layout of the applications' configuration in ZooKeeper, which the starter and
 * registry-server share. Begin with {@code ConfigZnodes}.
 */
@NullMarked
package io.roster.config;

import org.jspecify.annotations.NullMarked;
