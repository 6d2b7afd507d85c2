/**
 * Support for operating ZooKeeper: the state of its members, the embedded member, the
 * znode browser and backups. Begin with the package {@code members}.
 */
@NullMarked
package io.roster.registry.ensemble;

import org.jspecify.annotations.NullMarked;
