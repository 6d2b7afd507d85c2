/**
 * The requests of a mirror, and their rules: how many znodes one request reads, which
 * lists are too long to request, and when a failed read is repeated. This package knows
 * neither mirrors nor snapshots. Not intended for use by applications. Begin with
 * {@code WatchRequests}.
 */
@NullMarked
package io.roster.coordination.read;

import org.jspecify.annotations.NullMarked;
