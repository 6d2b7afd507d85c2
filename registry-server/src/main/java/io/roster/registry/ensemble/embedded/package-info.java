/**
 * The embedded ZooKeeper member, which runs in this process if no connect string is
 * configured. The member is either standalone or one of several on different machines.
 * Begin with {@code EmbeddedConfiguration}.
 */
@NullMarked
package io.roster.registry.ensemble.embedded;

import org.jspecify.annotations.NullMarked;
