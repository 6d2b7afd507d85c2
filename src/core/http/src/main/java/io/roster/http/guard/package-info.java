/**
 * Refuses requests for their site, host, path or size, whoever the caller is. Begin with
 * {@code ForeignSiteFilter}.
 */
@NullMarked
package io.roster.http.guard;

import org.jspecify.annotations.NullMarked;
