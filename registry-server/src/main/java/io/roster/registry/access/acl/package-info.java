/**
 * Access control for znodes. If this server has ZooKeeper credentials,
 * {@code AclConfiguration} keeps the znodes of the ensemble protected by ACLs.
 */
@NullMarked
package io.roster.registry.access.acl;

import org.jspecify.annotations.NullMarked;
