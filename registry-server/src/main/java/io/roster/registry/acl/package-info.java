/**
 * Who may use which znodes. {@code AclConfiguration} keeps the ACLs of the ensemble
 * closed where this server has credentials. {@code Teams} gives teams a znode of their
 * own, below which this server reads nothing until it removes the team.
 */
@NullMarked
package io.roster.registry.acl;

import org.jspecify.annotations.NullMarked;
