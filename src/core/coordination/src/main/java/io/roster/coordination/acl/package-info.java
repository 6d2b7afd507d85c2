/**
 * Keeps the ACLs of existing znodes consistent with the credentials of this process.
 * Begin with {@link io.roster.coordination.acl.AclKeeper}.
 */
@NullMarked
package io.roster.coordination.acl;

import org.jspecify.annotations.NullMarked;
