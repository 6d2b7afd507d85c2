/**
 * Access control: the ACLs of znodes, teams, the review of permissions, and the sign-in
 * to the console. Begin with the package {@code acl}.
 */
@NullMarked
package io.roster.registry.access;

import org.jspecify.annotations.NullMarked;
