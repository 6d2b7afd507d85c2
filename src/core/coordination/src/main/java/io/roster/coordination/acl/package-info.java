/**
 * Keeps the ACLs of existing znodes as the credentials of this process ask for.
 * {@link io.roster.coordination.acl.AclKeeper} is the way in.
 */
@NullMarked
package io.roster.coordination.acl;

import org.jspecify.annotations.NullMarked;
