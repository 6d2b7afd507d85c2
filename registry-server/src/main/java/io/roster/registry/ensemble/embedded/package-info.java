/**
 * The ZooKeeper member that runs in this process where no ensemble is named: a standalone
 * one, or one of several on different machines. Begin with {@code EmbeddedConfiguration}.
 */
@NullMarked
package io.roster.registry.ensemble.embedded;

import org.jspecify.annotations.NullMarked;
