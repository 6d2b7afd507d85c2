/**
 * The lock service: locks over REST, with leases and fencing tokens. Begin with
 * {@code LockServiceApplication}.
 */
@NullMarked
package io.roster.lockservice;

import org.jspecify.annotations.NullMarked;
