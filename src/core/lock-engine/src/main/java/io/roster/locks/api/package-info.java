/**
 * The format of the calls that acquire, renew and release: their routes, the fields of
 * their bodies, and their answers. The lock service and the embedded lock service of
 * {@code roster-test} both use it, so it depends on no web server. It is not an API for
 * applications. Begin with {@code LeaseRoute}, and then {@code LeaseAnswers}.
 */
@NullMarked
package io.roster.locks.api;

import org.jspecify.annotations.NullMarked;
