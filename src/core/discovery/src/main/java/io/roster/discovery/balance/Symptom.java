package io.roster.discovery.balance;

import io.roster.discovery.balance.Ejection.Cause;

/**
 * A summary of the recent failures that a caller has observed for an instance. Has no
 * effect on routing.
 *
 * @param ejected whether the instance is ejected; if not, it still receives requests and
 * fails all of them
 * @param cause the kind of failure
 * @param status the HTTP status code of the last request, or 0 if there was no response
 * @param since the time at which the failures began, in nanoseconds of the balancer's
 * ticker
 */
public record Symptom(boolean ejected, Cause cause, int status, long since) {

}
