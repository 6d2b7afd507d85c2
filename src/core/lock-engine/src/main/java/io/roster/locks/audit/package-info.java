/**
 * Who held what, and who was thrown out. {@link io.roster.locks.audit.AuditTrail} is the
 * door.
 */
@NullMarked
package io.roster.locks.audit;

import org.jspecify.annotations.NullMarked;
