/**
 * The audit trail of grants, expiries, revocations and forced releases. Begin with
 * {@link io.roster.locks.audit.AuditTrail}.
 */
@NullMarked
package io.roster.locks.audit;

import org.jspecify.annotations.NullMarked;
