/**
 * Rejects requests based on their origin, host, path or size, regardless of the caller.
 * Begin with {@code ForeignSiteFilter}.
 */
@NullMarked
package io.roster.http.guard;

import org.jspecify.annotations.NullMarked;
