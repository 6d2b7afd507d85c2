/**
 * Who may use which znodes. {@code AclConfiguration} keeps the ACLs of the ensemble
 * closed where this server has credentials.
 */
@NullMarked
package io.roster.registry.access.acl;

import org.jspecify.annotations.NullMarked;
