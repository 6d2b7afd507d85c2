/**
 * HTTP access to raw znodes, for people and programs without a ZooKeeper client. Supports
 * every client operation except those that need the caller's own session. Roster's znodes
 * are protected from accidental changes. This package does not interpret the content of
 * znodes. Begin with {@code ZnodeController}.
 */
@NullMarked
package io.roster.registry.ensemble.znode;

import org.jspecify.annotations.NullMarked;
