/**
 * The format of the calls that acquire, renew and release leases: their routes, request
 * bodies and responses. Both the lock service and the embedded lock service of
 * {@code roster-test} use this package, so it does not depend on a web server. It is not
 * an API for applications. Begin with {@code LeaseRoute}, and then
 * {@link io.roster.locks.api.LeaseResultMapper}.
 */
@NullMarked
package io.roster.locks.api;

import org.jspecify.annotations.NullMarked;
