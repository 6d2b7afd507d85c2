/**
 * The health indicator that the registry server and the lock service both import. Begin
 * with {@code EventThreadHealthIndicator}.
 */
@NullMarked
package io.roster.http.health;

import org.jspecify.annotations.NullMarked;
